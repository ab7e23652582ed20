// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.application.base.Deflate;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.InternalSettings;
import dev.hearsay.domain.discovery.SelfDescription;
import dev.hearsay.domain.port.Compressor;
import dev.hearsay.domain.routing.StrategyProvider;
import dev.hearsay.domain.time.Now;
import java.util.function.Function;

/**
 * One of Hearsay's own node factories. Unlike an application's factory, it accepts a compressor and
 * internal settings.
 */
@InternalApi
public interface BuiltInMaker extends NodeMaker {

  /** Creates nodes with the block push strategy from their settings. */
  BuiltInMaker STANDARD =
      of(settings -> settings.push().strategyProvider(), InternalSettings.defaults());

  /** Returns a factory that chooses each node's block push strategy with the given function. */
  static BuiltInMaker of(
      Function<NodeSettings, StrategyProvider> strategies, InternalSettings internal) {
    return compressor ->
        (settings, self, ports, environment, created) ->
            new GossipNode(
                settings,
                internal,
                strategies.apply(settings),
                self,
                ports,
                environment,
                compressor,
                created);
  }

  /** Gives a compressor to a built-in factory. An application's factory is returned unchanged. */
  static NodeMaker withCompressor(NodeMaker maker, Compressor compressor) {
    return maker instanceof BuiltInMaker builtIn ? builtIn.with(compressor) : maker;
  }

  /** Returns a factory for nodes that use the given compressor. */
  NodeMaker with(Compressor compressor);

  @Override
  default DrivenNode make(
      NodeSettings settings,
      SelfDescription self,
      NodePorts ports,
      NodeEnvironment environment,
      Now created) {
    return with(new Deflate()).make(settings, self, ports, environment, created);
  }
}
