// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.routing;

import dev.hearsay.domain.emitter.EmitterSettings;
import dev.hearsay.domain.limit.Require;
import java.util.List;

/**
 * Settings that control how messages are pushed.
 *
 * <p>For blocks, the meaning of {@code propagatePeerNum} depends on the strategy:
 *
 * <ul>
 *   <li>{@code prefix-tree}, {@code prefix-tree-whole}: the tree determines how many peers receive
 *       a block. The setting acts as an upper limit only while many members publish the same
 *       blocks. A value of 0 disables pushing blocks.
 *   <li>{@code fabric-push}: each block is pushed to that many peers.
 *   <li>{@code flood}: the setting is ignored, because each block is pushed to all peers.
 * </ul>
 *
 * @param strategy the strategy for pushing blocks, which must be one of {@link #strategies()}. It
 *     is ignored if the node is given a {@link StrategyProvider}
 * @param propagatePeerNum the number of peers to which a heartbeat or a StateInfo is pushed; for
 *     blocks, see above
 * @param emitter how messages are batched before they are pushed
 */
public record PushSettings(String strategy, int propagatePeerNum, EmitterSettings emitter) {

  private static final int FABRIC_PEER_NUM = 3;

  /**
   * Validates the settings.
   *
   * @throws IllegalArgumentException if a value is invalid; the message identifies the value and
   *     the permitted values
   */
  public PushSettings {
    var _ = Strategies.named(strategy);
    Require.notNegative("propagatePeerNum", propagatePeerNum);
  }

  /**
   * Returns the default settings. Blocks are sent along the prefix tree. Other messages are pushed
   * as in Fabric, to 3 peers in batches of up to 10 messages or 10 ms.
   */
  public static PushSettings defaults() {
    return new PushSettings(PrefixTreePush.NAME, FABRIC_PEER_NUM, EmitterSettings.defaults());
  }

  /** Returns the names of the built-in strategies, starting with the default. */
  public static List<String> strategies() {
    return Strategies.names();
  }

  /** Returns a copy of these settings with a different built-in strategy. */
  public PushSettings withStrategy(String name) {
    return new PushSettings(name, propagatePeerNum, emitter);
  }

  /** Returns the provider for the strategy that these settings specify. */
  public StrategyProvider strategyProvider() {
    return Strategies.named(strategy);
  }
}
