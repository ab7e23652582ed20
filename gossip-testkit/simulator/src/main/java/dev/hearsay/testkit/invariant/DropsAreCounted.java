// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.invariant;

import dev.hearsay.application.node.Input;
import dev.hearsay.application.node.Output;
import dev.hearsay.application.node.Reply;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.BlockDelivered;
import dev.hearsay.domain.event.GossipEvent.BlockRoute;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.limit.BoundedCollections;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.PullType;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.message.TagRules;
import dev.hearsay.domain.parts.BlockParts;
import dev.hearsay.testkit.simulation.SimulatedNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks that whenever a node drops something, it counts the drop and records a reason.
 *
 * <p>Anything dropped from a queue must be reported as a rejection in the same step. Each copy of a
 * block that a node receives must be delivered, be handed to the application that fetched it, be
 * rejected with a reason, or still be awaiting verification. Once the network is idle, no copy may
 * be awaiting verification. The first message on a link is never counted as a block, because the
 * node treats that message as a handshake regardless of its content and rejects it if it is not a
 * valid handshake. The parts of a large block do not count as blocks either, but the parts listed
 * in one manifest may be assembled into one block.
 */
final class DropsAreCounted extends Invariant {

  /**
   * The reasons for which a node rejects a whole message, including all of its blocks, but reports
   * only one rejection.
   */
  private static final Set<Rejection> WHOLE_MESSAGE_REJECTIONS =
      Collections.unmodifiableSet(
          EnumSet.of(
              Rejection.LINK_ENDED,
              Rejection.UNSOLICITED,
              Rejection.TOO_MANY_ELEMENTS,
              Rejection.UNKNOWN_CHANNEL,
              Rejection.CHANNEL_LEFT,
              Rejection.NOT_IN_CHANNEL,
              Rejection.NOT_ELIGIBLE,
              Rejection.NOT_OWN_ORGANIZATION));

  /** The source of a rejection that withdraws blocks which were already counted as delivered. */
  private static final String WITHDRAWAL = "earlier deliveries";

  private static final int MAX_MANIFESTS = 1_024;

  private final Map<String, Account> accounts = new LinkedHashMap<>();

  /** The events that a node emitted in the current step, and the blocks that it is verifying. */
  private static final class Account {
    private final List<Rejection> rejected = new ArrayList<>();
    private final List<Rejection> dropped = new ArrayList<>();
    private int delivered;

    /** The blocks that were passed unverified to the application, which had requested them. */
    private int fetched;

    /** The links on which nothing has been received yet. */
    private final Set<LinkId> fresh = new HashSet<>();

    /** The number of received block copies that have been neither delivered nor rejected yet. */
    private long pending;

    /**
     * The manifests for which parts have been received. {@code mayAssemble} counts the manifests
     * whose parts may still be assembled into a block.
     */
    private final Set<Envelope> manifests = BoundedCollections.set(MAX_MANIFESTS);

    private long mayAssemble;

    /**
     * Returns the number of blocks that were delivered or rejected. Drops are excluded: although
     * they are reported as rejections, they do not refer to a received block.
     */
    int decided() {
      return delivered + fetched + rejected.size() - dropped.size();
    }

    void endStep() {
      rejected.clear();
      dropped.clear();
      delivered = 0;
      fetched = 0;
    }
  }

  DropsAreCounted(ViolationReporter reporter) {
    super("every drop is counted with a reason", reporter);
  }

  @Override
  public void started(SimulatedNode node) {
    accounts.put(node.name(), new Account());
  }

  private Account account(SimulatedNode node) {
    return accounts.computeIfAbsent(node.name(), _ -> new Account());
  }

  @Override
  public void emitted(SimulatedNode node, GossipEvent event) {
    if (event instanceof GossipEvent.Rejected rejected
        && !isFromTransport(event)
        && !rejected.source().equals(WITHDRAWAL)) {
      account(node).rejected.add(rejected.reason());
    } else if (event instanceof GossipEvent.Dropped dropped) {
      account(node).dropped.add(dropped.reason());
    } else if (event instanceof BlockDelivered delivered
        && delivered.route() != BlockRoute.PUBLISHED) {
      account(node).delivered++;
    }
  }

  @Override
  public void told(SimulatedNode node, Output output) {
    if (output instanceof Output.Replied(long _, Reply.Fetched(var blocks))) {
      account(node).fetched += blocks.size();
    }
  }

  /**
   * Returns whether an event comes from the transport. For as long as the transport is open, it can
   * emit events between the node's steps.
   */
  static boolean isFromTransport(GossipEvent event) {
    return event instanceof GossipEvent.Rejected rejected
        && (rejected.reason() == Rejection.TLS_HANDSHAKE_FAILED
            || rejected.reason() == Rejection.NO_TLS_CERTIFICATE);
  }

  @Override
  public void stepped(SimulatedNode node, Input input) {
    Account account = account(node);
    if (!account.dropped.isEmpty()) {
      checkDrops(node.name(), account);
    }
    int received = receivedBlocks(input, account);
    account.pending += received;
    if (received > 0
        || input instanceof Input.BlockVerified
        || input instanceof Input.CompressionDone) {
      account.pending -= isWholeMessageRejected(input, account) ? received : account.decided();
      long assembled = Math.clamp(-account.pending, 0, account.mayAssemble);
      account.mayAssemble -= assembled;
      account.pending += assembled;
      if (account.pending < 0) {
        report(node.name() + " decided more blocks than it received", node.name());
        account.pending = 0;
      }
    }
    account.endStep();
  }

  private void checkDrops(String node, Account account) {
    for (Rejection reason : new TreeSet<>(account.dropped)) {
      int count = Collections.frequency(account.dropped, reason);
      if (Collections.frequency(account.rejected, reason) < count) {
        report(node + " dropped " + count + " for " + reason + " silently", node);
      }
    }
  }

  /**
   * Returns whether the whole message was rejected. An illegal tag may belong to the message or to
   * just one of its blocks.
   */
  private static boolean isWholeMessageRejected(Input input, Account account) {
    return input instanceof Input.Received received
        && (account.rejected.stream().anyMatch(WHOLE_MESSAGE_REJECTIONS::contains)
            || (account.rejected.contains(Rejection.ILLEGAL_TAG) && hasIllegalTag(received)));
  }

  private static boolean hasIllegalTag(Input.Received received) {
    return received.message() instanceof Decoded.Value<SignedMessage>(SignedMessage message)
        && !TagRules.isLegal(message.message());
  }

  /** Returns the number of block copies in an input. */
  private static int receivedBlocks(Input input, Account account) {
    return switch (input) {
      case Input.LinkUp up -> {
        account.fresh.add(up.link());
        yield 0;
      }
      case Input.LinkDown down -> {
        account.fresh.remove(down.link());
        yield 0;
      }
      case Input.Received received ->
          account.fresh.remove(received.link()) ? 0 : blocksIn(received, account);
      default -> 0;
    };
  }

  private static int blocksIn(Input.Received received, Account account) {
    if (received.message() instanceof Decoded.Value<SignedMessage>(SignedMessage message)) {
      return switch (message.content()) {
        case Content.DataMessage _ -> 1;
        case Content.DataUpdate part when BlockParts.isPartMessage(message.message()) -> {
          account.mayAssemble +=
              part.data().stream()
                  .limit(1)
                  .map(Envelope::compact)
                  .filter(account.manifests::add)
                  .count();
          yield 0;
        }
        case Content.DataUpdate update when update.type() == PullType.BLOCK -> update.data().size();
        case Content.RemoteStateResponse response -> response.payloads().size();
        case Content _ -> 0;
      };
    }
    return 0;
  }

  /** Checks that no node is still verifying a block. */
  void checkAtRest() {
    accounts.forEach((node, account) -> {
      if (account.pending > 0) {
        report(node + " lost " + account.pending + " blocks silently", node);
      }
    });
  }
}
