// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.domain.compression.BlockCompression;
import dev.hearsay.domain.compression.CompressionQueue;
import dev.hearsay.domain.connection.Messenger;
import dev.hearsay.domain.connection.Rejections;
import dev.hearsay.domain.connection.Transfer;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.ReceivedMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.TagRules;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/**
 * Sends the application's requests for ranges of blocks, and picks their responses out of the state
 * transfer messages. The requests have no timeout, so that a slow response still reaches the
 * application. Instead, the oldest request is completed without blocks once too many are waiting.
 * Owned by the node loop.
 */
final class BlockFetches {

  private static final int MAX_WAITING = 1_024;

  private record Waiting(long ticket, PkiId peer, ChannelId channel) {}

  private final Messenger messenger;
  private final Randomness randomness;
  private final CompressionQueue compression;
  private final Rejections rejections;
  private final OutputBuffer outputs;
  private int maxResponseBytes = BlockCompression.MAX_BYTES;

  /** The declared size of all responses that are being decompressed. */
  private long reservedBytes;

  /** The unanswered requests, keyed by nonce, oldest first. */
  private final SequencedMap<Long, Waiting> waiting = new LinkedHashMap<>();

  BlockFetches(
      Messenger messenger,
      Randomness randomness,
      CompressionQueue compression,
      Rejections rejections,
      OutputBuffer outputs) {
    this.messenger = messenger;
    this.randomness = randomness;
    this.compression = compression;
    this.rejections = rejections;
    this.outputs = outputs;
  }

  void limitResponses(int maxBytes) {
    maxResponseBytes = maxBytes;
  }

  void send(long ticket, Command.FetchBlocks fetch, Now now) {
    if (waiting.size() == MAX_WAITING) {
      outputs.reply(waiting.pollFirstEntry().getValue().ticket(), new Reply.Fetched(List.of()));
    }
    long nonce = BlockCompression.newNonce(randomness);
    waiting.put(nonce, new Waiting(ticket, fetch.peer().peer(), fetch.channel()));
    messenger.send(
        fetch.peer(),
        new GossipMessage(nonce, fetch.channel(), TagRules.tagFor(fetch.range()), fetch.range()),
        now);
  }

  /** Replies with the peers that may be sending a large response to a request of the given age. */
  void listResponding(long ticket, Duration requestAge, Now now) {
    long requestNanos = now.elapsedNanos() - requestAge.toNanos();
    List<PkiId> peers =
        messenger.transfers().stream()
            .filter(transfer -> transfer.progress().mayCarryResponse(requestNanos, now))
            .map(Transfer::peer)
            .toList();
    outputs.reply(ticket, new Reply.Responding(peers));
  }

  /**
   * Completes the request that a response belongs to.
   *
   * @return false if the application is not waiting for this response
   */
  boolean receive(ReceivedMessage message, Content.RemoteStateResponse response) {
    long nonce = message.signed().message().nonce();
    Waiting request = waiting.get(nonce);
    if (request == null || !request.peer().equals(message.from().peer().pkiId())) {
      return false;
    }
    waiting.remove(nonce);
    List<Content.Payload> blocks = response.payloads();
    long declaredBytes = blocks.stream().mapToLong(BlockCompression::declaredBytes).sum();
    if (declaredBytes == 0) {
      outputs.reply(request.ticket(), new Reply.Fetched(blocks));
    } else if (declaredBytes > maxResponseBytes) {
      reject(
          request,
          blocks,
          Rejection.OVERSIZED_MESSAGE,
          "its range has " + declaredBytes + " bytes");
    } else if (reservedBytes + declaredBytes > maxResponseBytes) {
      reject(request, blocks, Rejection.OVERLOADED, "no memory to decompress its range");
    } else {
      reservedBytes += declaredBytes;
      compression.decompress(
          request.channel(),
          blocks,
          (result, now) -> {
            reservedBytes -= declaredBytes;
            decompressed(request, blocks, result);
          });
    }
    return true;
  }

  private void decompressed(
      Waiting request, List<Content.Payload> received, List<Content.Payload> blocks) {
    if (blocks.isEmpty()) {
      reject(request, received, Rejection.BAD_BLOCK, "its range cannot be decompressed");
    } else {
      outputs.reply(request.ticket(), new Reply.Fetched(blocks));
    }
  }

  /** Fails a request. An empty reply would imply that the peer does not have the blocks. */
  private void reject(
      Waiting request, List<Content.Payload> blocks, Rejection reason, String detail) {
    for (Content.Payload block : blocks) {
      rejections.add(
          reason,
          request.peer(),
          request.channel() + ": block " + Long.toUnsignedString(block.number()) + ": " + detail);
    }
    outputs.reply(request.ticket(), new Reply.Disconnected(request.peer()));
  }

  /** Fails the requests to a peer whose link has closed or could not be opened. */
  void disconnected(PkiId peer) {
    for (Iterator<Waiting> all = waiting.values().iterator(); all.hasNext(); ) {
      Waiting request = all.next();
      if (request.peer().equals(peer)) {
        all.remove();
        outputs.reply(request.ticket(), new Reply.Disconnected(peer));
      }
    }
  }
}
