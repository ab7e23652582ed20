// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.testing;

import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.domain.port.OrdererListener;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** An orderer client that sends only what a test tells it to send. */
public final class FakeOrderer implements OrdererClient {
  /** The number of the first block in each request. */
  public final List<Long> requests = new ArrayList<>();

  public boolean isOpen;

  /** The number of blocks that the last request may still report. */
  public int permitted;

  /** The block with which the orderer answers every request immediately, if any. */
  public @Nullable Bytes answer;

  public boolean isUnreachable;
  public @Nullable RuntimeException failure;

  public boolean lacksBlocks;

  /** Whether the orderer refuses every request because of its limit on streams. */
  public boolean isFull;

  private @Nullable OrdererListener listener;
  private long current;

  /** Sends a block in response to the last request. */
  public void send(Bytes block) {
    permitted--;
    Objects.requireNonNull(listener).received(current, block);
  }

  /** Reports the progress of a large block in response to the last request. */
  public void sendPart(int bytes) {
    Objects.requireNonNull(listener).receiving(current, bytes);
  }

  /** Ends the last request. */
  public void end(DeliveryEnd cause) {
    Objects.requireNonNull(listener).ended(current, cause, "no route");
  }

  /** Returns one of several clients. The test talks to the client that made the last request. */
  public OrdererClient newClient() {
    return new OrdererClient() {
      private @Nullable OrdererListener own;

      @Override
      public void start(OrdererListener events) {
        own = events;
      }

      @Override
      public void deliver(long delivery, OrderingService.Orderer orderer, DeliverRequest request) {
        FakeOrderer.this.start(Objects.requireNonNull(own));
        FakeOrderer.this.deliver(delivery, orderer, request);
      }

      @Override
      public void request(long delivery, int blocks) {
        FakeOrderer.this.request(delivery, blocks);
      }

      @Override
      public void cancel(long delivery) {}

      @Override
      public void close() {
        isOpen &= !Objects.equals(own, listener);
      }
    };
  }

  @Override
  public void start(OrdererListener next) {
    listener = next;
    isOpen = true;
  }

  @Override
  public void deliver(long delivery, OrderingService.Orderer orderer, DeliverRequest request) {
    current = delivery;
    permitted = 0;
    requests.add(((DeliverRequest.Range) request).first());
    if (isUnreachable) {
      end(DeliveryEnd.UNREACHABLE);
    } else if (isFull) {
      end(DeliveryEnd.SERVICE_UNAVAILABLE);
    } else if (lacksBlocks) {
      end(DeliveryEnd.NOT_FOUND);
    } else if (answer != null) {
      send(answer);
    }
  }

  @Override
  public void request(long delivery, int blocks) {

    if (failure != null) {
      throw failure;
    }

    permitted += delivery == current ? blocks : 0;
  }

  @Override
  public void cancel(long delivery) {}

  @Override
  public void close() {
    isOpen = false;
  }
}
