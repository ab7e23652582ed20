// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.fetch;

import dev.hearsay.application.eventloop.LoopScope;
import dev.hearsay.application.fetch.BatchResult.Outcome;
import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.block.transfer.TransferPeer;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content.Payload;
import dev.hearsay.domain.message.Content.RemoteStateRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.Collectors;

/**
 * Fetches batches with state transfer requests. The source stays with one peer for as long as that
 * peer supplies complete batches. A Fabric peer serves only eleven blocks per request, so a batch
 * consists of several requests that are sent together.
 *
 * <p>A response ends early if its blocks are large. The omitted blocks are then requested one by
 * one, so that the large blocks do not have to be fetched again. A request does not time out while
 * the peer may be sending the response.
 */
public final class PeerSource implements BlockSource {

  /**
   * The size limit of a batch. New blocks from the same peer share a connection with the batch, so
   * they may have to wait for this many bytes.
   */
  private static final long MAX_BYTES = 1 << 20;

  private static final int MAX_REQUESTS = 8;

  private final FetchPorts ports;
  private final LoopScope loop;
  private final LongFunction<List<NetworkMember>> candidates;
  private final BatchSize size;
  private final Map<PkiId, TransferPeer> known = new HashMap<>();
  private PkiId preferred = PkiId.NONE;

  /** The size of the responses that are waiting for the loop. */
  private final AtomicLong queuedBytes = new AtomicLong();

  /**
   * Creates a source that has not asked any peer yet.
   *
   * @param candidates returns the peers that may have the block with a given number
   */
  public PeerSource(FetchPorts ports, LongFunction<List<NetworkMember>> candidates) {
    this.ports = ports;
    this.loop = ports.loop();
    this.candidates = candidates;
    this.size = new BatchSize(MAX_BYTES, ports);
  }

  @Override
  public boolean fetch(FetchTarget target, Runnable onSilence, Consumer<BatchResult> done) {
    Optional<NetworkMember> chosen = choose(candidates.apply(target.range(1).from()));
    chosen.ifPresent(peer -> new Fetch(peer, target, onSilence, done).start());
    return chosen.isPresent();
  }

  public static String nameOf(NetworkMember peer) {
    return "peer " + peer.preferredEndpoint();
  }

  /**
   * Prefers the peer that supplied the last batch. A random choice would often pick a peer that
   * never responds, at the cost of a timeout. See {@code
   * RecoveryScenario.BACKFILL_AMONG_SILENT_PEERS}.
   */
  private Optional<NetworkMember> choose(List<NetworkMember> peers) {
    Set<PkiId> offered = peers.stream().map(NetworkMember::pkiId).collect(Collectors.toSet());
    known
        .entrySet()
        .removeIf(peer ->
            !offered.contains(peer.getKey()) && peer.getValue().pauseLeft(ports.now()).isZero());
    List<NetworkMember> ready =
        peers.stream().filter(peer -> stateOf(peer).pauseLeft(ports.now()).isZero()).toList();
    return ready.stream()
        .filter(peer -> peer.pkiId().equals(preferred))
        .findFirst()
        .or(() -> ports.loop().randomness().choose(ready, 1, peer -> true).stream().findFirst());
  }

  private TransferPeer stateOf(NetworkMember peer) {
    return known.computeIfAbsent(peer.pkiId(), id -> new TransferPeer());
  }

  /** The requests for one batch. */
  private final class Fetch {
    private final NetworkMember peer;
    private final TransferPeer state;
    private final FetchTarget target;
    private final Batch batch;
    private final Runnable onSilence;
    private final Consumer<BatchResult> done;
    private final List<RemoteStateRequest> requests = new ArrayList<>();
    private final List<RemoteStateRequest> unanswered = new ArrayList<>();
    private boolean isFinished;

    /** The time of the last request or response. */
    private long activeNanos;

    /** When the last requests were sent, and how long a slow link needs for their responses. */
    private long sentNanos;

    private Duration timeout = SILENCE;

    Fetch(NetworkMember peer, FetchTarget target, Runnable onSilence, Consumer<BatchResult> done) {
      this.peer = peer;
      this.state = stateOf(peer);
      this.target = target;
      this.onSilence = onSilence;
      this.done = done;
      long perRequest = state.span() + 1;
      this.batch = size.reserve(target, MAX_REQUESTS * perRequest, nameOf(peer));
      BlockRange range = batch.range();
      long count = range.to() - range.from();
      for (long offset = 0; offset < count; offset += perRequest) {
        long last = Math.min(offset + perRequest, count) - 1;
        requests.add(new RemoteStateRequest(range.from() + offset, range.from() + last));
      }
    }

    void start() {
      send(requests, batch.range().to() - batch.range().from());
      checkAfter(SILENCE);
    }

    private void send(List<RemoteStateRequest> ranges, long count) {
      activeNanos = ports.now().elapsedNanos();
      unanswered.addAll(ranges);
      sentNanos = activeNanos;
      timeout = SILENCE.plus(size.timeFor(count));
      ranges.forEach(range ->
          loop.when(
              ports.gossip().fetch(peer.address(), range).thenApply(this::admit),
              response -> receive(range, response),
              failure -> finish(Outcome.UNAVAILABLE, "it cannot be reached")));
    }

    /**
     * Returns a response, or empty if there is no room for it. The size of a response is unknown
     * when it is requested. Runs on the node's thread, because the loop may be busy for long.
     */
    private Optional<List<Payload>> admit(List<Payload> blocks) {
      if (queuedBytes.get() > batch.room()) {
        return Optional.empty();
      }
      queuedBytes.addAndGet(bytesOf(blocks));
      return Optional.of(blocks);
    }

    private static long bytesOf(List<Payload> blocks) {
      return blocks.stream().mapToLong(each -> each.block().length()).sum();
    }

    private void checkAfter(Duration delay) {
      loop.after(
          delay,
          () -> {
            if (!isFinished) {
              loop.when(
                  ports.gossip().respondingPeers(ports.now().since(activeNanos)),
                  this::check,
                  failure -> check(List.of()));
            }
          });
    }

    private void check(List<PkiId> responding) {
      if (isFinished) {
        return;
      }
      if (responding.contains(peer.pkiId())) {
        target.arriving();
      } else if (ports.now().hasPassed(timeout, sentNanos)) {
        finish(Outcome.SILENT, "it does not respond");
      } else if (ports.now().hasPassed(SILENCE, activeNanos)) {
        onSilence.run();
      }
      checkAfter(RECHECK);
    }

    /**
     * Handles a response, even after the timeout. Otherwise, a block that is much larger than
     * expected could never be fetched over a slow link.
     */
    private void receive(RemoteStateRequest range, Optional<List<Payload>> response) {
      unanswered.remove(range);
      activeNanos = ports.now().elapsedNanos();
      response.ifPresentOrElse(batch::add, batch::abandon);
      response.ifPresent(blocks -> queuedBytes.addAndGet(-bytesOf(blocks)));
      if (isFinished) {
        size.learn(batch);
        batch.finish(Outcome.SILENT, "");
      } else if (unanswered.isEmpty()) {
        batch.gap().ifPresentOrElse(number -> fillGap(number, range), this::finish);
      }
    }

    /**
     * Requests an omitted block, unless the last response has shown that the peer lacks it. A
     * response has a size limit, so ending the batch here would restart it at one block whenever
     * blocks are large. See {@code LargeTransferTest}.
     */
    private void fillGap(long number, RemoteStateRequest answered) {
      if (number == answered.first()) {
        finish();
      } else {
        send(List.of(new RemoteStateRequest(number, number)), 1);
      }
    }

    private void finish() {
      finish(Outcome.LACKING, "it does not have the blocks");
    }

    private void finish(Outcome failure, String reason) {
      if (isFinished) {
        return;
      }
      isFinished = true;
      size.release();
      size.learn(batch);
      preferred = batch.isComplete() ? peer.pkiId() : PkiId.NONE;
      if (failure == Outcome.SILENT) {
        state.silent(unanswered.getFirst(), ports.now());
      } else if (unanswered.isEmpty() && batch.isUseful()) {
        requests.forEach(state::answered);
      } else {
        state.pause(ports.now());
      }
      done.accept(batch.finish(failure, reason));
    }
  }
}
