// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers.relay;

import java.time.Duration;

/** A fault that the relay injects into the traffic on one {@link RelayRoute}. */
sealed interface Impairment {

  /** Returns an impairment that forwards data immediately. */
  static Impairment none() {
    return new Delay(Duration.ZERO, 0);
  }

  /**
   * An impairment that holds data back until the impairment is lifted. This mimics the way TCP
   * retransmits data after an outage.
   */
  record Interruption() implements Impairment {}

  /**
   * An impairment that forwards data after a delay.
   *
   * @param latency the delay applied to all data
   * @param loss the fraction of packets that are lost, from 0 to 1; a lost packet is delayed by an
   *     additional {@link Pipe#RETRANSMISSION_DELAY}
   */
  record Delay(Duration latency, double loss) implements Impairment {

    /** Validates the latency and the loss rate. */
    public Delay {
      if (latency.isNegative()) {
        throw new IllegalArgumentException("latency is " + latency + ": it must not be negative");
      }
      if (!(loss >= 0 && loss <= 1)) {
        throw new IllegalArgumentException("loss is " + loss + ": it must be between 0 and 1");
      }
    }
  }

  /** Encodes this impairment for sending to the relay. */
  default String text() {
    return switch (this) {
      case Interruption _ -> "interruption";
      case Delay(var latency, var loss) -> latency.toNanos() + " " + loss;
    };
  }

  /** Decodes an impairment that was encoded by {@link #text}. */
  static Impairment parse(String text) {
    if (text.equals("interruption")) {
      return new Interruption();
    }
    String[] parts = text.split(" ", 2);
    return new Delay(Duration.ofNanos(Long.parseLong(parts[0])), Double.parseDouble(parts[1]));
  }
}
