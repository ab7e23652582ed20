// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.invariant;

import dev.hearsay.application.node.Input;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.limit.BoundedCollections;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.testkit.simulation.SentMessage;
import dev.hearsay.testkit.simulation.SimulatedNode;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Checks that a node accepts a membership or state response only once, and only in reply to one of
 * the node's own requests. The response must carry the nonce of an unanswered request that the node
 * has sent since it started. Any other response must be rejected in the same step in which it
 * arrives.
 *
 * <p>The invariant remembers each node's last {@value #MAX_OPEN} outstanding requests.
 */
final class ResponsesAreSolicited extends Invariant {

  private static final int MAX_OPEN = 1_024;

  private final Map<String, Set<Long>> open = new HashMap<>();

  /**
   * Whether the node received a message in the current step and did not reject the message as a
   * whole.
   */
  private boolean accepted;

  ResponsesAreSolicited(ViolationReporter reporter) {
    super("responses are accepted once, and only to requests", reporter);
  }

  @Override
  public void started(SimulatedNode node) {
    open.remove(node.name());
  }

  @Override
  public void sent(SentMessage sent) {
    if (sent.content() instanceof Content.MembershipRequest
        || sent.content() instanceof Content.RemoteStateRequest) {
      openRequests(sent.sender()).add(sent.message().message().nonce());
    }
  }

  private Set<Long> openRequests(SimulatedNode node) {
    return open.computeIfAbsent(node.name(), _ -> BoundedCollections.set(MAX_OPEN));
  }

  @Override
  public void emitted(SimulatedNode node, GossipEvent event) {
    if (event instanceof GossipEvent.MessageReceived) {
      accepted = true;
    } else if (event instanceof GossipEvent.Rejected rejected) {
      accepted &= concernsOneElement(rejected.reason());
    }
  }

  /** Returns whether a rejection applies to a single element rather than to the whole response. */
  private static boolean concernsOneElement(Rejection reason) {
    return reason == Rejection.STALE_ALIVE
        || reason == Rejection.KNOWN_BLOCK
        || reason == Rejection.OLD_BLOCK;
  }

  @Override
  public void stepped(SimulatedNode node, Input input) {
    if (accepted
        && input instanceof Input.Received received
        && received.message() instanceof Decoded.Value<SignedMessage>(SignedMessage message)
        && isResponse(message.content())
        && !openRequests(node).remove(message.message().nonce())) {
      String kind = message.content().getClass().getSimpleName();
      report(node.name() + " accepted an unsolicited " + kind, node.name());
    }
    accepted = false;
  }

  private static boolean isResponse(Content content) {
    return content instanceof Content.MembershipResponse
        || content instanceof Content.RemoteStateResponse;
  }
}
