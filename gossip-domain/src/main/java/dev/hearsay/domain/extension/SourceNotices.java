// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.extension;

import dev.hearsay.domain.block.fetch.BlockFetcher;
import dev.hearsay.domain.block.missing.LocalSource;
import dev.hearsay.domain.block.state.BlockContext;
import dev.hearsay.domain.connection.Reachable;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content.DataDigest;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.PullType;
import dev.hearsay.domain.message.ReceivedMessage;
import dev.hearsay.domain.message.TagRules;
import dev.hearsay.domain.time.Now;
import java.util.List;

/** Carries the notices of {@link LocalSource} and their answers, as digests without elements. */
record SourceNotices(BlockContext context, BlockFetcher fetcher, PkiId self) {

  /** The outer nonces, which follow those of the messages for parts. */
  private static final long NOTICE = 6;

  private static final long ANSWER = 7;

  void send(long number, Now now) {
    context.peers().acceptingNotices().forEach(peer -> send(peer, NOTICE, number, now));
  }

  void answer(PkiId author, Now now) {
    context.peers().acceptingNotices().stream()
        .filter(peer -> peer.pkiId().equals(author))
        .forEach(peer -> send(peer, ANSWER, 0, now));
  }

  private void send(Reachable peer, long kind, long number, Now now) {
    DataDigest digest = new DataDigest(number, List.of(), PullType.BLOCK);
    GossipMessage message =
        new GossipMessage(kind, context.channel(), TagRules.tagFor(digest), digest);
    context.services().messenger().send(peer.address(), message, now);
  }

  /** Handles a pull message if it is a notice or an answer, and returns whether it is. */
  boolean receive(ReceivedMessage message, Now now) {
    long kind = message.signed().message().nonce();
    if (!(message.content() instanceof DataDigest digest) || (kind != NOTICE && kind != ANSWER)) {
      return false;
    }
    PkiId author = message.from().peer().pkiId();
    if (kind == NOTICE) {
      fetcher.heightClaimed(digest.nonce());
      fetcher
          .source()
          .noticed(author, digest.nonce(), /* winsTie= */ author.compareTo(self) < 0, now);
    } else {
      fetcher.source().suppliedBy(author);
    }
    return true;
  }
}
