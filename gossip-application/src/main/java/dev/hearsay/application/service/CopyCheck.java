// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.follower.ChannelGossip;
import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.Reply;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.block.serve.BlockDigests;
import dev.hearsay.domain.channel.ChannelPeer;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content.Payload;
import dev.hearsay.domain.message.Content.RemoteStateRequest;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.platform.Deadline;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Counts the peers that have one particular block in their stores. A peer counts if it sends the
 * block's digest. A peer that sends no digests counts if it reports a height above the block, and
 * then returns the block. A peer with another digest must return its block too, because only a
 * verified block proves a fork.
 *
 * <p>Only {@link #await} needs a thread and a clock, so the simulator runs the rest. Thread-safe.
 */
@InternalApi
public final class CopyCheck {

  /** How often to call {@link #poll}. An answer takes effect without waiting for the next call. */
  public static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  /** The polls after which a question is first repeated. Each repetition doubles the wait. */
  private static final int PATIENCE = 10;

  private final ChannelGossip node;
  private final MessageCryptoService crypto;
  private final long number;
  private final Bytes digest;
  private final int needed;
  private final CompletableFuture<Void> confirmed = new CompletableFuture<>();

  /** The peers that have a block with this number, and those among them that have this one. */
  private final Set<PkiId> settled = new HashSet<>();

  private final Set<PkiId> holders = new HashSet<>();
  private final Map<PkiId, Unanswered> unanswered = new HashMap<>();
  private @Nullable NetworkMember forked;
  private long polls;

  private record Unanswered(long sincePoll, long patience) {}

  /**
   * Creates a check that has not asked any peer yet.
   *
   * @param digest the block's {@linkplain BlockDigests#of digest}
   * @throws IllegalArgumentException if {@code peers} is negative
   */
  public CopyCheck(
      ChannelGossip node, MessageCryptoService crypto, long number, Bytes digest, int peers) {
    if (peers < 0) {
      throw new IllegalArgumentException("peers must not be negative, but is " + peers);
    }
    this.node = node;
    this.crypto = crypto;
    this.number = number;
    this.digest = digest;
    this.needed = peers;
  }

  /**
   * Polls until enough peers have confirmed the block. A fork is reported only after the timeout,
   * because further peers may still appear.
   *
   * @param requireOpen throws if the caller must stop waiting
   */
  public void await(Duration timeout, Runnable requireOpen)
      throws InterruptedException, TimeoutException {
    Deadline deadline = Deadline.after(timeout);
    while (true) {
      requireOpen.run();
      poll();
      long wait = Math.min(deadline.remainingNanos(), POLL_INTERVAL.toNanos());
      try {
        Await.result(confirmed, Duration.ofNanos(wait));
        return;
      } catch (TimeoutException notYet) {
        if (deadline.remainingNanos() <= 0) {
          fail();
        }
      }
    }
  }

  /**
   * Asks the peers that are due. Other organizations must fetch the block first, so the first poll
   * leaves them out if the local peers can suffice.
   */
  public synchronized void poll() {
    List<ChannelPeer> peers =
        node.view()
            .channel(node.channel())
            .orElseThrow(() -> new UnknownChannelException(node.channel()))
            .peers();
    List<ChannelPeer> local =
        peers.stream().filter(peer -> node.isLocal(peer.member().pkiId())).toList();
    completeIfEnough();
    if (!confirmed.isDone()) {
      (polls == 0 && local.size() >= needed ? local : peers).forEach(this::askIfDue);
    }
    polls++;
  }

  private void askIfDue(ChannelPeer peer) {
    PkiId id = peer.member().pkiId();
    Unanswered earlier = unanswered.get(id);
    if (settled.contains(id) || (earlier != null && polls - earlier.sincePoll < earlier.patience)) {
      return;
    }
    Unanswered question = new Unanswered(polls, earlier == null ? PATIENCE : 2 * earlier.patience);
    unanswered.put(id, question);
    var _ =
        ask(peer)
            .thenCompose(answer -> examine(peer, answer))
            .whenComplete((_, _) -> ended(id, question));
  }

  private CompletionStage<Reply.Stored> ask(ChannelPeer peer) {
    return node.request(new Command.AskForCopy(node.channel(), peer, number))
        .thenApply(Reply.Stored.class::cast);
  }

  private CompletionStage<Void> examine(ChannelPeer peer, Reply.Stored answer) {
    if (answer.digest().equals(digest)) {
      settle(peer.member(), /* isHolder= */ true);
    } else if (answer.hasBlock()) {
      return readBack(peer, answer).thenAccept(blocks -> examine(peer.member(), answer, blocks));
    }
    return CompletableFuture.completedStage(null);
  }

  /** Asks again afterward, because a later run of the peer may have returned the block. */
  private CompletionStage<List<Payload>> readBack(ChannelPeer peer, Reply.Stored answer) {
    return node.fetch(peer.member().address(), new RemoteStateRequest(number, number))
        .thenCompose(
            blocks -> ask(peer).thenApply(again -> again.equals(answer) ? blocks : List.of()));
  }

  /** The block may come from the peer's memory, so it never overrules a digest from its store. */
  private void examine(NetworkMember peer, Reply.Stored answer, List<Payload> returned) {
    Optional<Bytes> block =
        returned.stream().filter(each -> each.number() == number).map(Payload::block).findFirst();
    if (block.isEmpty()) {
      return;
    }
    boolean isSame = BlockDigests.of(block.get(), crypto).equals(digest);
    if (!isSame
        && crypto.verifyBlock(node.channel(), number, block.get()) instanceof BlockVerdict.Valid) {
      recordFork(peer);
    }
    settle(peer, isSame && answer.digest().isEmpty());
  }

  private synchronized void recordFork(NetworkMember peer) {
    forked = peer;
  }

  private synchronized void settle(NetworkMember peer, boolean isHolder) {
    if (settled.add(peer.pkiId()) && isHolder) {
      holders.add(peer.pkiId());
      completeIfEnough();
    }
  }

  private synchronized void ended(PkiId peer, Unanswered question) {
    unanswered.remove(peer, question);
  }

  private void completeIfEnough() {
    if (holders.size() >= needed) {
      confirmed.complete(null);
    }
  }

  /** Returns whether enough peers have confirmed the block. */
  public boolean isConfirmed() {
    return confirmed.isDone();
  }

  /**
   * Throws the reason why the block is not confirmed.
   *
   * @throws ForkedBlockException if a peer has shown another valid block with this number
   */
  public synchronized void fail() throws TimeoutException {
    String count = "only %s of %s peers".formatted(holders.size(), needed);
    if (forked != null) {
      throw new ForkedBlockException(
          node.channel(),
          number,
          "confirmed",
          "%s have it, and peer %s has another block with this number"
              .formatted(count, forked.preferredEndpoint()));
    }
    throw new TimeoutException(
        "%s in channel %s have stored block %s"
            .formatted(count, node.channel(), Long.toUnsignedString(number)));
  }
}
