// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.map;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Rejection;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * An event observed in a network.
 *
 * @param number the sequence number, which increases by one with each observation
 * @param millis the time since observation began
 * @param node the affected node, or {@link PkiId#NONE} if several nodes are affected
 */
public record Observation(long number, long millis, PkiId node, Subject subject) {

  /** The content of an observation. */
  public sealed interface Subject {}

  /** The node has started. */
  public record Started(String name, OrgId org, Endpoint endpoint) implements Subject {}

  /** The node has stopped. */
  public record Stopped() implements Subject {}

  /** The node has been paused, or has resumed. */
  public record Paused(boolean isPaused) implements Subject {}

  /** The node has reported an event. */
  public record Reported(GossipEvent event) implements Subject {}

  /**
   * The node has switched to a different orderer for a channel's blocks.
   *
   * @param orderer the new orderer, or {@link Endpoint#NONE} if the node is not connected to one
   */
  public record OrdererChanged(ChannelId channel, Endpoint orderer) implements Subject {}

  /**
   * The node has sent its own heartbeat, or received the first copy of another peer's heartbeat.
   *
   * @param author the peer that created the heartbeat
   * @param number the sequence number, which increases by one with each of the author's heartbeats
   * @param from the peer that sent this copy, or {@link PkiId#NONE} if the node is the author
   */
  public record Heartbeat(PkiId author, long number, PkiId from) implements Subject {}

  /**
   * The node has accepted a newer heartbeat from a peer, which restarts the peer's expiration
   * timeout.
   */
  public record Heard(PkiId peer) implements Subject {}

  /**
   * The node has written a message, which now waits for the node's limited uplink. A {@link Sent}
   * with the same ID follows, unless the link closes first.
   */
  public record Queued(long id, PkiId to, String kind, Map<String, String> content)
      implements Subject {}

  /**
   * The node has sent a message.
   *
   * @param id the ID by which {@link Refused} refers to the message
   * @param to the recipient
   * @param arrival the arrival time, in milliseconds since observation began
   * @param lost whether the message is lost in transit
   * @param kind the message type, such as {@code heartbeat}
   * @param content the message's fields, by name
   */
  public record Sent(
      long id, PkiId to, double arrival, boolean lost, String kind, Map<String, String> content)
      implements Subject {}

  /** The node has rejected a message. */
  public record Refused(long message, Rejection reason, String detail) implements Subject {}

  /**
   * The node has reported a rejection.
   *
   * @param time the time of the last rejection
   * @param count the number of its rejections with the same reason and source so far
   */
  public record Rejections(GossipEvent.Rejected last, Instant time, long count) implements Subject {

    /** Returns whether to show this rejection. A routine one is shown only the first time. */
    public boolean isNews() {
      return count == 1 || !last.reason().isRoutine();
    }
  }

  /** Names a member that is not observed, because it is a simulation's adversary. */
  public record Adversary(PkiId peer, String name, OrgId org) implements Subject {}

  /** An event received from another process, represented by the fields of its JSON object. */
  public record Forwarded(Map<String, Object> fields) implements Subject {}

  /**
   * A simulated fault has begun.
   *
   * @param name a description of the fault
   * @param until the end time, in milliseconds since observation began
   * @param nodes the affected nodes
   */
  public record Fault(String name, long until, List<PkiId> nodes) implements Subject {
    /** Makes an unmodifiable copy of the nodes. */
    public Fault {
      nodes = List.copyOf(nodes);
    }
  }
}
