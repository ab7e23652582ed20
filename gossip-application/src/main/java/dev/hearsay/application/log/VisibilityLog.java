// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.log;

import dev.hearsay.domain.channel.ChannelView;
import dev.hearsay.domain.channel.Visibility;
import dev.hearsay.domain.id.ChannelId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the operator when a node starts or stops hiding from Fabric's service discovery, and what
 * the consequences are. Not thread-safe.
 */
public final class VisibilityLog {

  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  private final Map<ChannelId, Visibility> logged = new HashMap<>();

  /** Creates a log that has not reported anything yet. */
  public VisibilityLog() {}

  /** Logs the changes since the previous call. */
  public void update(List<ChannelView> channels) {
    for (ChannelView channel : channels) {
      if (channel.left()) {
        logged.remove(channel.channel());
      } else {
        update(channel.channel(), channel.visibility());
      }
    }
  }

  void update(ChannelId channel, Visibility visibility) {
    if (logged.put(channel, visibility) == visibility) {
      return;
    }
    switch (visibility) {
      case LISTED, INTERNAL, HIDDEN -> {}
      case HIDDEN_FROM_FABRIC ->
          LOG.info(
              "channel {}: hidden from service discovery: Fabric peers send this node no private"
                  + " data and do not count it toward a collection's requiredPeerCount (see"
                  + " hearsay.listInServiceDiscovery)",
              channel);
      case LISTED_FOR_CATCH_UP ->
          LOG.warn(
              "channel {}: temporarily listed in service discovery so that stuck Fabric peers can"
                  + " fetch blocks: reconnect SDK applications that run discovery before this"
                  + " node hides again",
              channel);
      case HIDDEN_AFTER_FAILED_CATCH_UP ->
          LOG.warn(
              "channel {}: hidden from service discovery again, although Fabric peers are still"
                  + " stuck: check their logs, their connection to the orderers, and their"
                  + " peer.gossip.state.enabled setting",
              channel);
      case LISTED_FOR_EARLIER_VERSIONS ->
          LOG.info(
              "channel {}: listed in service discovery until a Fabric peer appears: another node"
                  + " is listed or runs an earlier version",
              channel);
    }
  }
}
