// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto;

import com.google.common.cache.Cache;
import dev.hearsay.crypto.block.FabricBlockVerifier;
import dev.hearsay.crypto.msp.Member;
import dev.hearsay.crypto.msp.MspValidation;
import dev.hearsay.crypto.msp.ParsedIdentity;
import dev.hearsay.crypto.msp.SigningIdentity;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.crypto.x509.Certificate;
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
import dev.hearsay.domain.port.CertificateDates.Validity;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.domain.port.StrictCryptoService;
import dev.hearsay.wire.BlockHashes;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A crypto service that validates identities and verifies signatures and blocks against the MSPs in
 * the {@link TrustRegistry}, and signs with the node's own key. The first validation of an identity
 * takes milliseconds; valid identities are then cached. Thread-safe.
 */
public final class BcMessageCryptoService implements StrictCryptoService {

  /**
   * This cache size is enough for the signers of one block. Signers that do not fit in the cache
   * are still validated.
   */
  private static final int MAX_CACHED_SIGNERS = 100;

  /**
   * A small cache is enough, because callers ask for a peer's name soon after its identity has been
   * validated.
   */
  private static final int MAX_CACHED_NAMES = 1000;

  private static final int MAX_CACHED_NAME_BYTES = 1 << 20;

  private final SigningIdentity self;
  private final TrustRegistry trust;
  private final CertificateDates dates;
  private final Cache<PkiId, String> names =
      Caches.bounded(
          MAX_CACHED_NAMES, MAX_CACHED_NAME_BYTES, name -> Character.BYTES * name.length());

  /**
   * The earlier configuration of each channel whose ledger is behind. It is used to verify the
   * channel's older blocks.
   */
  private final Map<ChannelId, Past> past = new ConcurrentHashMap<>();

  /**
   * An earlier configuration of a channel.
   *
   * @param last the number of the last block that this configuration verifies (unsigned)
   */
  private record Past(ChannelMspManager msps, long last) {}

  BcMessageCryptoService(SigningIdentity self, TrustRegistry trust) {
    this(self, trust, /* earlierCa= */ null);
  }

  BcMessageCryptoService(SigningIdentity self, TrustRegistry trust, @Nullable Validity earlierCa) {
    this.self = self;
    this.trust = trust;

    Optional<Certificate> certificate =
        ParsedIdentity.parse(self.identity().identity())
            .flatMap(own -> Certificate.parsePem(own.idBytes()));
    certificate.ifPresent(own -> names.put(self.identity().pkiId(), own.commonName()));
    this.dates =
        new CertificateDates(
            certificate.map(Certificate::notBefore).orElse(Instant.MIN), earlierCa);
  }

  @Override
  public Optional<CertificateDates> certificateDates() {
    return Optional.of(dates);
  }

  @Override
  public ValidatedIdentity self() {
    return self.identity();
  }

  @Override
  public Optional<PkiId> pkiIdOf(PeerIdentity identity) {
    return ParsedIdentity.parse(identity).map(parsed -> parsed.pkiId(trust.hash()));
  }

  @Override
  public IdentityVerdict validate(PeerIdentity identity) {
    return switch (trust.validate(identity).validation()) {
      case MspValidation.Valid(Member member) -> {
        names.put(member.identity().pkiId(), member.certificate().commonName());
        yield new IdentityVerdict.Valid(member.identity());
      }
      case MspValidation.Rejected rejected ->
          new IdentityVerdict.Refused(rejected.reason(), rejected.detail());
    };
  }

  @Override
  public Optional<String> nameOf(PkiId peer) {
    return Optional.ofNullable(names.getIfPresent(peer)).filter(name -> !name.isEmpty());
  }

  @Override
  public Bytes sign(Bytes message) {
    return self.key().sign(message);
  }

  /**
   * {@inheritDoc} The author is validated again, because its certificate may have been revoked
   * since it was last validated. An author from another organization must be allowed to read one of
   * the node's channels.
   */
  @Override
  public boolean verify(ValidatedIdentity author, Bytes signature, Bytes message) {
    TrustRegistry.Result result = trust.validate(author.identity());
    return result.mayRead()
        && result.validation() instanceof MspValidation.Valid valid
        && valid.member().key().verify(signature, message);
  }

  @Override
  public boolean verifyByChannel(
      ChannelId channel, PeerIdentity author, Bytes signature, Bytes message) {
    return trust
        .channel(channel)
        .flatMap(msps -> msps.reader(author))
        .filter(member -> member.key().verify(signature, message))
        .isPresent();
  }

  @Override
  public Signers signer(ChannelId channel, ValidatedIdentity member) {
    return trust
        .channel(channel)
        .map(msps -> msps.signer(member.identity()))
        .orElseGet(() -> new Peers(List.of()));
  }

  @Override
  public Optional<Signers> signers(ChannelId channel, List<SignedData> signatures) {
    return Optional.of(
        Optional.ofNullable(past.get(channel))
            .map(Past::msps)
            .or(() -> trust.channel(channel))
            .map(msps -> msps.signers(signatures))
            .orElseGet(() -> new Peers(List.of())));
  }

  @Override
  public Optional<Signers> signersUnder(ChannelConfig config, List<SignedData> signatures) {
    return Optional.of(trust.managerOf(config).signers(signatures));
  }

  @Override
  public BlockVerdict verifyBlock(ChannelId channel, long claimedNumber, Bytes block) {
    return verdict(channel, claimedNumber, blocks -> blocks.verify(claimedNumber, block));
  }

  @Override
  public BlockVerdict verifyContent(ChannelId channel, long claimedNumber, Bytes block) {
    return verdict(channel, claimedNumber, blocks -> blocks.verifyContent(claimedNumber, block));
  }

  private BlockVerdict verdict(
      ChannelId channel, long number, Function<FabricBlockVerifier, BlockVerdict> check) {
    return verifierAt(channel, number)
        .map(check)
        .orElseGet(() -> new BlockVerdict.Refused("channel " + channel + " is not known"));
  }

  /** Returns the verifier of the channel configuration that applies to the given block. */
  private Optional<FabricBlockVerifier> verifierAt(ChannelId channel, long number) {
    return Optional.ofNullable(past.get(channel))
        .filter(earlier -> !BlockNumbers.isBelow(earlier.last(), number))
        .map(Past::msps)
        .or(() -> trust.channel(channel))
        .map(ChannelMspManager::blocks);
  }

  @Override
  public long verifiableFrom(ChannelId channel, long claimedNumber, Bytes block) {
    return verifierAt(channel, claimedNumber)
        .map(blocks -> blocks.verifiableFrom(claimedNumber, block))
        .orElse(0L);
  }

  /**
   * {@inheritDoc}
   *
   * @throws IllegalArgumentException if an MSP in the configuration is invalid
   */
  @Override
  public void verifyPast(ChannelConfig earlier, long last) {
    // A configuration without a last block verifies new blocks, not history.
    ChannelMspManager msps =
        last == BlockNumbers.HIGHEST ? trust.managerOf(earlier) : trust.historyOf(earlier);
    past.put(earlier.channel(), new Past(msps, last));
  }

  @Override
  public void verifyPresent(ChannelId channel) {
    past.remove(channel);
  }

  @Override
  public Optional<BlockVerifier> verifierOf(ChannelConfig config) {
    FabricBlockVerifier blocks = trust.historyOf(config).blocks();
    return Optional.of((channel, number, block) -> blocks.verify(number, block));
  }

  @Override
  public BlockVerdict verifyHeader(ChannelId channel, long claimedNumber, Bytes header) {
    return verdict(channel, claimedNumber, blocks -> blocks.verifyHeader(claimedNumber, header));
  }

  /**
   * Verifies a block like {@link #verifyBlock(ChannelId, long, Bytes)}, but against the given
   * configuration, which does not have to be in effect.
   *
   * @throws IllegalArgumentException if an MSP in the configuration is invalid
   */
  public static BlockVerdict verifyBlock(
      ChannelConfig config, long claimedNumber, Bytes block, SignatureProvider provider) {
    return ChannelMspManager.of(config, new MspPool(provider), MAX_CACHED_SIGNERS)
        .blocks()
        .verify(claimedNumber, block);
  }

  @Override
  public BlockLink linkOf(Bytes block) {
    return BlockHashes.linkOf(block, trust.hash());
  }
}
