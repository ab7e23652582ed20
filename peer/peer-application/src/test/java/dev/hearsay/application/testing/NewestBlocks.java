// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.testing;

import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.DeliveryEnd;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.domain.port.OrdererListener;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Answers the requests for a channel's newest block, and passes all others to another client. */
public final class NewestBlocks {
  /** The height of an orderer that never answers. */
  public static final long HUNG = 0;

  /** The height of an orderer that refuses the request. */
  public static final long REFUSES = Long.MIN_VALUE;

  /** The hosts that have been asked, in order. */
  public final List<String> asked = new ArrayList<>();

  /** Returns the height that a host reports. */
  public Function<String, Long> heights = host -> REFUSES;

  private Runnable sendPart = () -> {};

  /** Reports the progress of a large block in response to the last request. */
  public void sendPart() {
    sendPart.run();
  }

  OrdererClient before(OrdererClient other) {
    return new OrdererClient() {
      private @Nullable OrdererListener listener;
      private boolean usesOther;

      @Override
      public void start(OrdererListener events) {
        listener = events;
      }

      @Override
      public void deliver(long delivery, Orderer orderer, DeliverRequest request) {
        if (request.asksForNewest()) {
          answer(delivery, orderer.endpoint().host(), Objects.requireNonNull(listener));
        } else {
          other().deliver(delivery, orderer, request);
        }
      }

      @Override
      public void deliverThrough(
          long delivery, Orderer orderer, DeliverRequest request, long last) {
        if (request.asksForNewest()) {
          deliver(delivery, orderer, request);
        } else {
          other().deliverThrough(delivery, orderer, request, last);
        }
      }

      private OrdererClient other() {
        if (!usesOther) {
          usesOther = true;
          other.start(Objects.requireNonNull(listener));
        }
        return other;
      }

      @Override
      public void request(long delivery, int blocks) {
        if (usesOther) {
          other.request(delivery, blocks);
        }
      }

      @Override
      public void cancel(long delivery) {
        if (usesOther) {
          other.cancel(delivery);
        }
      }

      @Override
      public void close() {
        if (usesOther) {
          other.close();
        }
      }
    };
  }

  private void answer(long delivery, String host, OrdererListener to) {
    asked.add(host);
    sendPart = () -> to.receiving(delivery, 100_000);
    long height = heights.apply(host);
    if (height == REFUSES) {
      to.ended(delivery, DeliveryEnd.NOT_FOUND, "no such block");
    } else if (height != HUNG) {
      to.received(delivery, Bytes.utf8("main " + (height - 1) + " . 0 0 0"));
      to.ended(delivery, DeliveryEnd.SUCCESS, "");
    }
  }
}
