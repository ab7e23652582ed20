// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.transcript;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.PullType;
import dev.hearsay.testkit.simulation.SentMessage;
import dev.hearsay.testkit.simulation.Simulation;
import java.util.HexFormat;
import java.util.List;

/**
 * Writes a message as its name in the specification (wire §2.2), followed by the fields that
 * explain what happens next. Nonces and hashes are shortened to four hexadecimal digits.
 */
record Notation(Simulation simulation) {

  String of(SentMessage sent) {
    String nonce = hex(sent.message().message().nonce());
    return switch (sent.content()) {
      case Content.ConnEstablish conn ->
          "conn pki_id=%s tls_cert_hash=%s probe=%s"
              .formatted(hex(conn.pkiId().value()), hex(conn.tlsCertHash()), conn.probe());
      case Content.AliveMessage alive -> "alive_msg " + item(alive);
      case Content.MembershipRequest(Envelope self, List<Bytes> known) ->
          "mem_req nonce=%s self=%s known=%s"
              .formatted(nonce, item(self), known.stream().map(Notation::hex).toList());
      case Content.MembershipResponse(List<Envelope> alive, List<Envelope> dead) ->
          "mem_res nonce=%s alive=%s dead=%s".formatted(nonce, items(alive), items(dead));
      case Content.StateInfo state -> "state_info " + item(state);
      case Content.StateInfoPullRequest _ -> "state_info_pull_req";
      case Content.StateInfoSnapshot(List<Envelope> states) -> "state_snapshot " + items(states);
      case Content.DataMessage block -> "data_msg " + item(block);
      case Content.Pull pull -> of(pull);
      case Content.RemoteStateRequest(long first, long last) ->
          "state_request nonce=%s start=%s end=%s".formatted(nonce, first, last);
      case Content.RemoteStateResponse(List<Content.Payload> blocks) ->
          "state_response nonce=%s blocks=%s"
              .formatted(nonce, blocks.stream().map(Content.Payload::number).toList());
      case Content.LeadershipMessage(PkiId author, PeerTime time, boolean isDeclaration) ->
          "leadership_msg %s pki_id=%s seq=%s"
              .formatted(
                  isDeclaration ? "declaration" : "proposal", hex(author.value()), time.sequence());
      case Content other -> item(other);
    };
  }

  private String of(Content.Pull pull) {
    String nonce = " nonce=" + hex(pull.nonce());
    return switch (pull) {
      case Content.GossipHello hello when pull.type() == PullType.BLOCK ->
          "hello" + nonce + " height=" + hello.metadata().toUtf8();
      case Content.GossipHello _ -> "hello" + nonce;
      case Content.DataDigest offer -> "data_dig" + nonce + digests(pull, offer.digests());
      case Content.DataRequest request -> "data_req" + nonce + digests(pull, request.digests());
      case Content.DataUpdate update -> "data_update" + nonce + " data=" + items(update.data());
    };
  }

  /** The digest of a block is its number, and the digest of an identity is its PKI-ID. */
  private static String digests(Content.Pull pull, List<Bytes> digests) {
    boolean isText = pull.type() == PullType.BLOCK;
    return " digests=" + digests.stream().map(each -> isText ? each.toUtf8() : hex(each)).toList();
  }

  private List<String> items(List<Envelope> envelopes) {
    return envelopes.stream().map(this::item).toList();
  }

  private String item(Envelope envelope) {
    return item(simulation.decode(envelope).content());
  }

  /** Describes a message that other messages can contain. */
  private String item(Content content) {
    return switch (content) {
      case Content.AliveMessage alive -> {
        String identity = alive.identity().isNone() ? "" : "+identity";
        yield name(alive.author()) + "#" + alive.time().sequence() + identity;
      }
      case Content.StateInfo state ->
          name(state.pkiId()) + " has height " + state.properties().ledgerHeight();
      case Content.DataMessage block -> "block " + block.payload().number();
      case Content.PeerIdentityMessage identity -> "identity of " + name(identity.pkiId());
      default -> content.getClass().getSimpleName();
    };
  }

  String name(PkiId peer) {
    return simulation.ownerOf(peer).orElseThrow().name();
  }

  static String hex(Bytes bytes) {
    return bytes.slice(0, 2).toHex();
  }

  private static String hex(long nonce) {
    return HexFormat.of().toHexDigits((short) nonce);
  }
}
