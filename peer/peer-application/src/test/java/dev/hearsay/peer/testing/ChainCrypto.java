// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.testing;

import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.policy.Peers;
import dev.hearsay.domain.policy.Signers;
import dev.hearsay.domain.port.BlockVerifier;
import dev.hearsay.domain.port.CertificateDates;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.domain.port.MessageCryptoService.IdentityVerdict;
import dev.hearsay.domain.port.MessageCryptoService.SignedData;
import dev.hearsay.domain.port.StrictCryptoService;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Verifies the blocks of a {@link Chain}, and accepts every identity. */
public final class ChainCrypto implements StrictCryptoService {
  /** Whether the channel rejects this node's certificate. */
  public boolean isRevoked;

  public boolean hasVerifier = true;
  public String refusal = "wrong signature";

  /** The sequence number of the configuration with which the node has joined. */
  long present;

  private @Nullable ChannelConfig past;
  private long lastPastBlock;

  static ValidatedIdentity identity(String name) {
    return new ValidatedIdentity(
        new PkiId(Bytes.utf8(name)), new PeerIdentity(Bytes.utf8(name)), Chain.ORG, Instant.MAX);
  }

  @Override
  public BlockLink linkOf(Bytes block) {
    Chain.Block parsed = Chain.Block.parse(block);
    return new BlockLink(
        Bytes.utf8(parsed.chain() + parsed.number()),
        Bytes.utf8(parsed.chain() + (parsed.number() - 1)));
  }

  @Override
  public BlockVerdict verifyBlock(ChannelId channel, long number, Bytes block) {
    return signedWith(
        past != null && !BlockNumbers.isBelow(lastPastBlock, number) ? past.sequence() : present,
        block);
  }

  private BlockVerdict signedWith(long key, Bytes block) {
    return Chain.Block.parse(block).key() == key
        ? new BlockVerdict.Valid()
        : new BlockVerdict.Refused(refusal);
  }

  @Override
  public BlockVerdict verifyContent(ChannelId channel, long number, Bytes block) {
    return new BlockVerdict.Valid();
  }

  @Override
  public BlockVerdict verifyHeader(ChannelId channel, long number, Bytes header) {
    return new BlockVerdict.Refused("a chain has no headers");
  }

  @Override
  public Signers signer(ChannelId channel, ValidatedIdentity member) {
    return Peers.one(member.org(), member.identity());
  }

  @Override
  public Optional<CertificateDates> certificateDates() {
    return Optional.empty();
  }

  @Override
  public Optional<BlockVerifier> verifierOf(ChannelConfig config) {
    BlockVerifier verifier = (channel, number, block) -> signedWith(config.sequence(), block);
    return hasVerifier ? Optional.of(verifier) : Optional.empty();
  }

  @Override
  public void verifyPast(ChannelConfig earlier, long last) {
    past = earlier;
    lastPastBlock = last;
  }

  @Override
  public void verifyPresent(ChannelId channel) {
    past = null;
  }

  @Override
  public Optional<Signers> signers(ChannelId channel, List<SignedData> signatures) {
    return Optional.of(Peers.one(Chain.ORG, self().identity()));
  }

  @Override
  public ValidatedIdentity self() {
    return identity("local");
  }

  @Override
  public Bytes sign(Bytes message) {
    return message;
  }

  @Override
  public Optional<PkiId> pkiIdOf(PeerIdentity identity) {
    return Optional.of(new PkiId(identity.serialized()));
  }

  @Override
  public IdentityVerdict validate(PeerIdentity identity) {
    return new IdentityVerdict.Valid(identity(identity.serialized().toUtf8()));
  }

  @Override
  public boolean verify(ValidatedIdentity author, Bytes signature, Bytes message) {
    return true;
  }

  @Override
  public boolean verifyByChannel(
      ChannelId channel, PeerIdentity author, Bytes signature, Bytes message) {
    return !isRevoked;
  }
}
