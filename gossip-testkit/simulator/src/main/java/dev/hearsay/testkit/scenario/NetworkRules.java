// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.scenario;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.routing.PushSettings;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The settings that a user can change in an {@link InteractiveNetwork}.
 *
 * @param nodes the number of nodes per organization
 * @param orgs the number of organizations
 * @param hidden the number of the organization whose nodes have no external endpoint, or 0 for none
 * @param heartbeats the heartbeat interval and expiration timeout
 * @param push the strategy for pushing blocks, and the fan-out
 * @param lossPercent the percentage of messages that are lost
 * @param delay the latency that is added to all links
 * @param megabitsPerSecond each node's outgoing bandwidth, or 0 for no limit
 * @param blockKibibytes the size of new blocks
 */
record NetworkRules(
    int nodes,
    int orgs,
    int hidden,
    Heartbeats heartbeats,
    PushSettings push,
    int lossPercent,
    Duration delay,
    int megabitsPerSecond,
    int blockKibibytes) {

  static final NetworkRules DEFAULT =
      new NetworkRules(
          8, 1, 0, Heartbeats.faster(1), PushSettings.defaults(), 0, Duration.ZERO, 0, 1);

  static final int MAX_ORGS = 3;

  private static final int MAX_NODES = 32;
  private static final int MAX_MEGABITS_PER_SECOND = 10_000;
  private static final int MAX_BLOCK_KIBIBYTES = 2_048;
  private static final Duration SHORTEST_INTERVAL = Duration.ofMillis(500);
  private static final Duration LONGEST_DELAY = Duration.ofSeconds(10);

  /** Returns the names and values of all settings. */
  Map<String, String> values() {
    Map<String, String> values = new LinkedHashMap<>();
    values.put("nodes", String.valueOf(nodes));
    values.put("orgs", String.valueOf(orgs));
    values.put("hidden", String.valueOf(hidden));
    values.put("heartbeat", Script.text(heartbeats.aliveTimeInterval()));
    values.put("timeout", Script.text(heartbeats.aliveExpirationTimeout()));
    values.put("strategy", push.strategy());
    values.put("fanout", String.valueOf(push.propagatePeerNum()));
    values.put("loss", String.valueOf(lossPercent));
    values.put("delay", Script.text(delay));
    values.put("bandwidth", String.valueOf(megabitsPerSecond));
    values.put("size", String.valueOf(blockKibibytes));
    return values;
  }

  /**
   * Returns a copy with one setting changed. Changing the heartbeat interval also resets the
   * timeout to Fabric's default for that interval.
   *
   * @throws IllegalArgumentException with a one-line message that identifies the setting
   */
  NetworkRules with(String name, String value) {
    if (!values().containsKey(name)) {
      throw new IllegalArgumentException(
          "'%s' is not one of publish, stop, start, pause, resume, cut, heal, forge, %s"
              .formatted(name, String.join(", ", values().keySet())));
    }
    return new NetworkRules(
        name.equals("nodes") ? number(name, value, 2, MAX_NODES) : nodes,
        name.equals("orgs") ? number(name, value, 1, MAX_ORGS) : orgs,
        name.equals("hidden") ? number(name, value, 0, MAX_ORGS) : hidden,
        heartbeatsWith(name, value),
        pushWith(name, value),
        name.equals("loss") ? number(name, value, 0, 100) : lossPercent,
        name.equals("delay") ? time(name, value, Duration.ZERO, LONGEST_DELAY) : delay,
        name.equals("bandwidth")
            ? number(name, value, 0, MAX_MEGABITS_PER_SECOND)
            : megabitsPerSecond,
        name.equals("size") ? number(name, value, 1, MAX_BLOCK_KIBIBYTES) : blockKibibytes);
  }

  private Heartbeats heartbeatsWith(String name, String value) {
    return switch (name) {
      case "heartbeat" -> Heartbeats.every(interval(name, value));
      case "timeout" -> new Heartbeats(heartbeats.aliveTimeInterval(), interval(name, value));
      default -> heartbeats;
    };
  }

  private PushSettings pushWith(String name, String value) {
    return switch (name) {
      case "strategy" -> push.withStrategy(value);
      case "fanout" ->
          new PushSettings(push.strategy(), number(name, value, 1, MAX_NODES), push.emitter());
      default -> push;
    };
  }

  private static int number(String name, String value, int least, int most) {
    try {
      int number = Integer.parseInt(value);
      if (number >= least && number <= most) {
        return number;
      }
    } catch (NumberFormatException e) {
      // Reported below in the same way as an out-of-range number.
    }
    throw new IllegalArgumentException(
        "%s: '%s' is not a number from %s to %s".formatted(name, value, least, most));
  }

  private static Duration interval(String name, String value) {
    return time(name, value, SHORTEST_INTERVAL, Duration.ofMinutes(10));
  }

  private static Duration time(String name, String value, Duration shortest, Duration longest) {
    Duration time = Script.time(value);
    if (time.compareTo(shortest) < 0 || time.compareTo(longest) > 0) {
      throw new IllegalArgumentException(
          "%s: %s must be between %s and %s"
              .formatted(name, value, Script.text(shortest), Script.text(longest)));
    }
    return time;
  }

  /** Returns whether both rule sets give nodes the same settings. */
  boolean hasSameNodeSettings(NetworkRules other) {
    return heartbeats.equals(other.heartbeats) && push.equals(other.push);
  }

  /** Returns the settings that every node uses. */
  NodeSettings node() {
    return heartbeats.in(NodeSettings.defaults()).with(push);
  }
}
