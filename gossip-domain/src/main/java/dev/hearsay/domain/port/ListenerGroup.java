// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.event.GossipEvent;
import java.util.List;

/** The result of {@link GossipMetrics#all}, which a node takes apart to isolate each listener. */
@InternalApi
public final class ListenerGroup implements GossipMetrics {

  private final List<GossipMetrics> members;

  ListenerGroup(List<? extends GossipMetrics> listeners) {
    this.members = listeners.stream().flatMap(each -> membersOf(each).stream()).toList();
  }

  /** Returns the members of a group and its nested groups, or else the listener itself. */
  public static List<GossipMetrics> membersOf(GossipMetrics listener) {
    return listener instanceof ListenerGroup group ? group.members : List.of(listener);
  }

  @Override
  public void on(GossipEvent event) {
    members.forEach(member -> member.on(event));
  }
}
