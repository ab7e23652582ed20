// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.InternalApi;
import java.util.List;
import java.util.function.Consumer;

/** The result of {@link GossipMetrics#all}, which a node takes apart to isolate each listener. */
@InternalApi
public final class ListenerGroup extends ForwardingMetrics {

  private final List<GossipMetrics> members;

  ListenerGroup(List<? extends GossipMetrics> listeners) {
    this.members = listeners.stream().flatMap(each -> membersOf(each).stream()).toList();
  }

  /** Returns the members of a group and its nested groups, or else the listener itself. */
  public static List<GossipMetrics> membersOf(GossipMetrics listener) {
    return listener instanceof ListenerGroup group ? group.members : List.of(listener);
  }

  @Override
  protected void forward(Consumer<GossipMetrics> report) {
    members.forEach(report);
  }

  @Override
  public boolean replacesLog() {
    return members.stream().anyMatch(GossipMetrics::replacesLog);
  }
}
