// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.testing;

import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.domain.port.OrdererListener;
import dev.hearsay.domain.time.Now;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Answers the questions of {@code OrdererHeight}, and passes all other requests to another client.
 * Its watch is the only client that asks for a header as soon as it has been created.
 */
public final class NewestBlocks {
  /** The height of an orderer that never answers. */
  public static final long HUNG = 0;

  /** The height of an orderer that refuses the request. */
  public static final long REFUSES = Long.MIN_VALUE;

  /** The height of an orderer that cannot be reached. */
  public static final long DOWN = Long.MIN_VALUE + 1;

  /** The hosts that have been asked, in order. */
  public final List<String> asked = new ArrayList<>();

  /** Returns the height that a host reports. */
  public Function<String, Long> heights = host -> REFUSES;

  /** The number of watches whose client has not been closed. */
  public int openWatches;

  private Runnable sendPart = () -> {};

  /** Reports the progress of a large block in response to the last request. */
  public void sendPart() {
    sendPart.run();
  }

  OrdererClient before(OrdererClient other, Supplier<Now> clock) {
    Now created = clock.get();
    return new OrdererClient() {
      private @Nullable OrdererListener listener;
      private boolean usesOther;
      private boolean isWatch;

      @Override
      public void start(OrdererListener events) {
        listener = events;
      }

      @Override
      public void deliver(long delivery, Orderer orderer, DeliverRequest request) {
        if (!isWatch
            && !usesOther
            && request.content() == Content.HEADERS
            && clock.get().equals(created)) {
          isWatch = true;
          openWatches++;
        }
        if (!(request instanceof DeliverRequest.Range range)) {
          answer(delivery, orderer.endpoint().host(), Objects.requireNonNull(listener));
        } else if (isWatch) {
          watch(
              delivery, orderer.endpoint().host(), range.first(), Objects.requireNonNull(listener));
        } else {
          other().deliver(delivery, orderer, request);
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
        if (isWatch) {
          openWatches--;
        }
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
    if (height == DOWN) {
      to.ended(delivery, DeliveryEnd.UNREACHABLE, "connection refused");
    } else if (height == REFUSES) {
      to.ended(delivery, DeliveryEnd.NOT_FOUND, "no such block");
    } else if (height != HUNG) {
      to.received(delivery, Bytes.utf8("main " + (height - 1) + " . 0 0 0"));
      to.ended(delivery, DeliveryEnd.SUCCESS, "");
    }
  }

  private void watch(long delivery, String host, long block, OrdererListener to) {
    long height = heights.apply(host);
    if (height == REFUSES || (height != HUNG && height < block)) {
      to.ended(delivery, DeliveryEnd.NOT_FOUND, "no such block");
    } else if (height > block) {
      to.received(delivery, Bytes.utf8("main " + block + " . 0 0 0"));
    }
  }
}
