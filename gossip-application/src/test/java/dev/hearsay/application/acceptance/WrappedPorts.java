// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.acceptance;

import dev.hearsay.application.node.NodePorts;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.ChannelConfigurations;
import dev.hearsay.domain.port.Comm;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Wraps one of a node's ports, for {@link RunningNodes.Builder#ports}. */
final class WrappedPorts {

  private WrappedPorts() {}

  static UnaryOperator<NodePorts> comm(UnaryOperator<Comm> wrapper) {
    return ports -> with(ports, wrapper.apply(ports.comm()), ports.channels());
  }

  /** Runs an action before the crypto adapter accepts a configuration. */
  static UnaryOperator<NodePorts> beforeAccepting(Consumer<ChannelConfig> action) {
    return ports ->
        with(
            ports,
            ports.comm(),
            new ChannelConfigurations() {
              @Override
              public void accept(ChannelConfig configuration) {
                action.accept(configuration);
                ports.channels().accept(configuration);
              }

              @Override
              public void forget(ChannelId channel) {
                ports.channels().forget(channel);
              }
            });
  }

  private static NodePorts with(NodePorts ports, Comm comm, ChannelConfigurations channels) {
    return new NodePorts(
        comm,
        ports.codec(),
        ports.crypto(),
        ports.advisor(),
        channels,
        ports.tls(),
        ports.metrics());
  }
}
