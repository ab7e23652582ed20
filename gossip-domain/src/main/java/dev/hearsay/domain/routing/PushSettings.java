// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.routing;

import dev.hearsay.domain.emitter.EmitterSettings;
import dev.hearsay.domain.limit.Require;
import java.util.List;

/**
 * How messages are pushed.
 *
 * <p>What {@code propagatePeerNum} means for blocks depends on the strategy:
 *
 * <ul>
 *   <li>{@code prefix-tree}, {@code prefix-tree-whole}: the tree determines how many peers get a
 *       block. The number is an upper limit only while many members publish the same blocks; 0
 *       turns the pushing of blocks off.
 *   <li>{@code fabric-push}: each block is pushed to that many peers.
 *   <li>{@code flood}: nothing, since each block is pushed to all peers.
 * </ul>
 *
 * @param strategy how blocks are pushed: one of {@link #strategies()}. It does not count for a node
 *     that is given a {@link StrategyProvider}
 * @param propagatePeerNum how many peers a heartbeat or a StateInfo is pushed to; for blocks, see
 *     above
 * @param emitter how messages are collected before they are pushed
 */
public record PushSettings(String strategy, int propagatePeerNum, EmitterSettings emitter) {

  private static final int FABRIC_PEER_NUM = 3;

  /**
   * Checks the values.
   *
   * @throws IllegalArgumentException naming the invalid value and the permitted ones
   */
  public PushSettings {
    var ignored = Strategies.named(strategy);
    Require.notNegative("propagatePeerNum", propagatePeerNum);
  }

  /** Blocks along the prefix tree; other messages as in Fabric: 3 peers, batches of 10 or 10 ms. */
  public static PushSettings defaults() {
    return new PushSettings(PrefixTreePush.NAME, FABRIC_PEER_NUM, EmitterSettings.defaults());
  }

  /** The names of the built-in strategies, the default first. */
  public static List<String> strategies() {
    return Strategies.names();
  }

  /** These settings with another built-in strategy. */
  public PushSettings withStrategy(String name) {
    return new PushSettings(name, propagatePeerNum, emitter);
  }

  /** Creates the strategy that these settings name. */
  public StrategyProvider strategyProvider() {
    return Strategies.named(strategy);
  }
}
