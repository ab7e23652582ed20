// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.domain.connection.Messenger;
import dev.hearsay.domain.connection.Transfer;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.ReceivedMessage;
import dev.hearsay.domain.message.TagRules;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Sends the application's requests for ranges of blocks, and picks their responses out of the state
 * transfer messages. The requests have no timeout, so that a slow response still reaches the
 * application. Instead, the oldest request is completed without blocks once too many are waiting.
 * Owned by the node loop.
 */
final class BlockFetches {

  private static final int MAX_WAITING = 1_024;

  private record Waiting(long ticket, PkiId peer) {}

  private final Messenger messenger;
  private final Randomness randomness;
  private final OutputBuffer outputs;

  /** The unanswered requests, keyed by nonce, oldest first. */
  private final Map<Long, Waiting> waiting = new LinkedHashMap<>();

  BlockFetches(Messenger messenger, Randomness randomness, OutputBuffer outputs) {
    this.messenger = messenger;
    this.randomness = randomness;
    this.outputs = outputs;
  }

  void send(long ticket, Command.FetchBlocks fetch, Now now) {
    if (waiting.size() == MAX_WAITING) {
      complete(waiting.keySet().iterator().next(), List.of());
    }
    long nonce = randomness.nextLong();
    waiting.put(nonce, new Waiting(ticket, fetch.peer().peer()));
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
    complete(nonce, response.payloads());
    return true;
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

  private void complete(long nonce, List<Content.Payload> blocks) {
    outputs.reply(
        Objects.requireNonNull(waiting.remove(nonce)).ticket(), new Reply.Fetched(blocks));
  }
}
