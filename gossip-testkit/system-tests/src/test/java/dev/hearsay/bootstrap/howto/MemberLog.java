// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.howto;

import com.google.inject.Inject;
import com.google.inject.Provider;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.port.GossipMetrics;
import org.slf4j.LoggerFactory;

/** The injected listener in {@code docs/howto/use-the-service.md}. */
class MemberLog implements GossipMetrics {
  private final Provider<GossipService> node;

  @Inject
  MemberLog(Provider<GossipService> node) {
    this.node = node;
  }

  @Override
  public void on(GossipEvent event) {
    if (event instanceof GossipEvent.MemberAlive || event instanceof GossipEvent.MemberDead) {
      LoggerFactory.getLogger("members").info("live peers: {}", node.get().peers().size());
    }
  }
}
