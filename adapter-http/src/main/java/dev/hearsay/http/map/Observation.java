// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.map;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Rejection;
import java.util.List;
import java.util.Map;

/**
 * Something that was observed.
 *
 * @param number grows by one with each observation
 * @param millis the time since the observation began
 * @param node the node that it concerns; {@link PkiId#NONE} if it concerns several
 */
public record Observation(long number, long millis, PkiId node, Subject subject) {

  /** What was observed. */
  public sealed interface Subject {}

  /** The node has started. */
  public record Started(String name, OrgId org, Endpoint endpoint) implements Subject {}

  /** The node has stopped. */
  public record Stopped() implements Subject {}

  /** The node has reported an event. */
  public record Reported(GossipEvent event) implements Subject {}

  /**
   * The node gets the blocks of a channel from another orderer than before.
   *
   * @param orderer {@link Endpoint#NONE} if from none
   */
  public record OrdererChanged(ChannelId channel, Endpoint orderer) implements Subject {}

  /**
   * The node has sent a heartbeat of its own, or got the first copy of one.
   *
   * @param author whose heartbeat it is
   * @param number grows by one with each heartbeat of the author
   * @param from which peer sent the copy; {@link PkiId#NONE} at the author
   */
  public record Heartbeat(PkiId author, long number, PkiId from) implements Subject {}

  /**
   * The node has sent a message.
   *
   * @param id by which {@link Refused} names it
   * @param to the receiver
   * @param arrival when it arrives, in milliseconds since the observation began
   * @param lost whether it is lost on its way
   * @param kind such as {@code heartbeat}
   * @param content what it says, by the names of its fields
   */
  public record Sent(
      long id, PkiId to, double arrival, boolean lost, String kind, Map<String, String> content)
      implements Subject {}

  /** The node has refused a message. */
  public record Refused(long message, Rejection reason, String detail) implements Subject {}

  /** An event that another process has sent, with the fields of its JSON object. */
  public record Forwarded(Map<String, Object> fields) implements Subject {}

  /**
   * A simulated fault has begun.
   *
   * @param name what it does
   * @param until when it ends, in milliseconds since the observation began
   * @param nodes the nodes that it concerns
   */
  public record Fault(String name, long until, List<PkiId> nodes) implements Subject {
    /** Keeps an unmodifiable copy. */
    public Fault {
      nodes = List.copyOf(nodes);
    }
  }
}
