// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.embed;

import dev.hearsay.application.commit.ChannelManager;
import dev.hearsay.application.service.CommitService;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.GossipMessage;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forwards the application's calls to the gossip service, and warns once if a call bypasses one of
 * the node's own ledgers. Gossip never delivers a block that was gossiped locally or is below a
 * reported height, so the ledger stalls until it fetches that block itself.
 *
 * <p>The ledgers call the service directly, so they never cause the warning. Thread-safe.
 */
final class LedgerBypassWarning implements InvocationHandler {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  /** The methods that make gossip treat blocks as delivered. */
  private static final Set<String> LEDGER_METHODS =
      Set.of("gossip", "gossipBlock", "updateLedgerHeight", "ledgerGrew");

  private final GossipService service;
  private final ChannelManager channels;
  private final AtomicBoolean hasWarned = new AtomicBoolean();

  private LedgerBypassWarning(GossipService service, ChannelManager channels) {
    this.service = service;
    this.channels = channels;
  }

  /**
   * Returns the service for the application. A proxy forwards every method, including the default
   * methods that a handwritten wrapper could miss.
   *
   * @param service a node, which is also a {@link CommitService}
   */
  static GossipService around(GossipService service, ChannelManager channels) {
    return (GossipService)
        Proxy.newProxyInstance(
            GossipService.class.getClassLoader(),
            new Class<?>[] {GossipService.class, CommitService.class},
            new LedgerBypassWarning(service, channels));
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // The proxy's equals method would call this method again.
  public @Nullable Object invoke(Object proxy, Method method, @Nullable Object[] arguments)
      throws Throwable {
    if (method.getName().equals("equals")) {
      return proxy == arguments[0];
    }
    Object result;
    try {
      result = method.invoke(service, arguments);
    } catch (InvocationTargetException thrown) {
      throw thrown.getTargetException();
    }
    if (LEDGER_METHODS.contains(method.getName())) {
      for (Object argument : arguments) {
        if (argument instanceof ChannelId channel) {
          warn(channel, method);
        } else if (argument instanceof GossipMessage message
            && message.content() instanceof Content.DataMessage) {
          warn(message.channel(), method);
        }
      }
    }
    return result;
  }

  /** An application that has joined a channel through the service keeps that channel's ledger. */
  private void warn(ChannelId channel, Method method) {
    if (channels.find(channel).isPresent() && !hasWarned.getAndSet(true)) {
      LOG.warn(
          "channel '{}': service().{} bypasses the node's ledger, which can stall the ledger and"
              + " the block consumer; pass blocks to EmbeddedNode.publish, which also reports the"
              + " height",
          channel,
          method.getName());
    }
  }
}
