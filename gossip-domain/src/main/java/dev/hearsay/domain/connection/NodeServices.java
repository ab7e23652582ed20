// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.port.Scheduler;
import java.util.function.Function;

/**
 * What a node gives to each component that talks to other nodes.
 *
 * @param messenger sends messages to other nodes
 * @param codec encodes and decodes messages
 * @param timers brings the timers of the component back to it
 * @param randomness a stream of its own
 * @param metrics gets the events
 * @param <T> the timers of the component
 */
@InternalApi
public record NodeServices<T>(
    Messenger messenger,
    MessageCodec codec,
    Scheduler<T> timers,
    Randomness randomness,
    GossipMetrics metrics) {

  /**
   * The services for a part of the component that has timers of its own.
   *
   * @param wrap the timer of the component that brings one of the part back
   */
  public <P> NodeServices<P> withTimers(Function<? super P, ? extends T> wrap) {
    return new NodeServices<>(messenger, codec, timers.mapping(wrap), randomness, metrics);
  }

  /** The same services with an independent stream of random numbers. */
  public NodeServices<T> fork(String label) {
    return new NodeServices<>(messenger, codec, timers, randomness.fork(label), metrics);
  }

  /** Counts what the component rejects. */
  public Rejections rejections() {
    return new Rejections(metrics);
  }
}
