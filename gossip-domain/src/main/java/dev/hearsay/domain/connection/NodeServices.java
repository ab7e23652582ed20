// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import dev.hearsay.domain.FeatureSettings;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.port.Scheduler;
import java.util.function.Function;

/**
 * The services that a node provides to each component that communicates with other nodes.
 *
 * @param messenger the messenger for sending to other nodes
 * @param codec the codec for encoding and decoding messages
 * @param timers the scheduler that delivers the component's timers back to it
 * @param randomness the component's own random stream
 * @param metrics the listener that receives events
 * @param settings the node's internal settings
 * @param <T> the type of the component's timers
 */
@InternalApi
public record NodeServices<T>(
    Messenger messenger,
    MessageCodec codec,
    Scheduler<T> timers,
    Randomness randomness,
    GossipMetrics metrics,
    FeatureSettings settings) {

  /**
   * Returns the services for a subcomponent that has its own timer type.
   *
   * @param wrap a function that wraps one of the subcomponent's timers in a timer of the parent
   *     component
   */
  public <P> NodeServices<P> withTimers(Function<? super P, ? extends T> wrap) {
    return new NodeServices<>(
        messenger, codec, timers.mapping(wrap), randomness, metrics, settings);
  }

  /** Returns the same services with an independent random stream. */
  public NodeServices<T> fork(String label) {
    return new NodeServices<>(messenger, codec, timers, randomness.fork(label), metrics, settings);
  }

  /** Returns a reporter for the component's rejections. */
  public Rejections rejections() {
    return new Rejections(metrics);
  }
}
