// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.crypto;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelRules;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.policy.Peers;
import dev.hearsay.domain.policy.Signers;
import dev.hearsay.domain.port.BlockVerifier;
import dev.hearsay.domain.port.CertificateDates;
import dev.hearsay.domain.port.ChannelConfigurations;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.domain.port.SecurityAdvisor;
import dev.hearsay.domain.port.StrictCryptoService;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The crypto ports of one simulated node. This class is thread-safe.
 *
 * <p>For the local organization, the node trusts the CA that issued the node's own identity,
 * regardless of channel configurations. For other organizations, the node trusts the CAs in its
 * channel configurations. If an organization is not in any of the node's channels but is listed in
 * {@code trusted}, the node trusts that organization's initial CA. An identity that the {@link
 * KeylessAuthority} never issued is always rejected.
 */
@InternalApi
public final class KeylessCrypto
    implements StrictCryptoService, SecurityAdvisor, ChannelConfigurations {

  private final KeylessAuthority authority;
  private final ValidatedIdentity self;
  private final KeylessMsp ownMsp;
  private final Set<OrgId> trusted;
  private final Map<ChannelId, Channel> channels = new ConcurrentSkipListMap<>();
  private final Map<ChannelId, Past> past = new ConcurrentSkipListMap<>();

  /** An earlier configuration, used to verify blocks up to number {@code last}. */
  private record Past(Channel config, long last) {}

  /**
   * The parts of a channel configuration that concern identities.
   *
   * @param msps the MSP of each organization, including orderer organizations
   * @param rules the rules that determine who may read the channel
   */
  private record Channel(SortedMap<OrgId, KeylessMsp> msps, ChannelRules rules) {

    static Channel of(ChannelConfig config) {
      SortedMap<OrgId, KeylessMsp> msps = new TreeMap<>();
      Stream.concat(config.ordererOrgs().stream(), config.applicationOrgs().stream())
          .forEach(
              organization -> msps.put(organization.org(), KeylessMsp.parse(organization.msp())));
      return new Channel(Collections.unmodifiableSortedMap(msps), config.rules());
    }

    Optional<KeylessMsp> mspOf(OrgId org) {
      return Optional.ofNullable(msps.get(org));
    }

    boolean hasMember(KeylessIdentity identity) {
      return mspOf(identity.org())
          .filter(msp -> msp.hasIssued(identity) && !msp.revoked().contains(identity.name()))
          .isPresent();
    }

    /** Returns whether any signer that is allowed to order blocks matches the predicate. */
    boolean hasOrderer(Predicate<PeerIdentity> hasSigned) {
      return hasSigned.test(KeylessAuthority.ORDERERS)
          || msps.keySet().stream()
              .filter(org -> rules.mayOrder(Peers.one(org, KeylessAuthority.orderersOf(org))))
              .map(KeylessAuthority::orderersOf)
              .anyMatch(hasSigned);
    }
  }

  /**
   * Creates the crypto ports for the node {@code self}.
   *
   * @param authority the authority that issued all identities in the simulation
   * @param self the node's identity
   * @param trusted the organizations that the node trusts without a channel, in addition to its own
   */
  public KeylessCrypto(
      KeylessAuthority authority, ValidatedIdentity self, Collection<OrgId> trusted) {
    this.authority = authority;
    this.self = self;
    this.trusted = new TreeSet<>(trusted);
    this.ownMsp =
        KeylessIdentity.parse(self.identity())
            .map(identity -> new KeylessMsp(identity.ca()))
            .orElse(KeylessMsp.FIRST);
  }

  // ---- identities

  @Override
  public ValidatedIdentity self() {
    return self;
  }

  @Override
  public Optional<PkiId> pkiIdOf(PeerIdentity identity) {
    return authority.read(identity).map(read -> read.validated().pkiId());
  }

  @Override
  public Optional<OrgId> orgOf(PeerIdentity identity) {
    return authority
        .read(identity)
        .map(KeylessIdentity::org)
        .filter(org -> !mspsOf(org).isEmpty())
        .filter(org -> authority.hasIssued(identity));
  }

  @Override
  public IdentityVerdict validate(PeerIdentity identity) {
    return authority
        .read(identity)
        .map(this::validate)
        .orElseGet(() -> refused(Rejection.INVALID_IDENTITY, "no identity"));
  }

  private IdentityVerdict validate(KeylessIdentity identity) {
    PeerIdentity serialized = identity.validated().identity();
    List<KeylessMsp> msps = mspsOf(identity.org());
    if (msps.isEmpty()) {
      return refused(Rejection.FOREIGN_IDENTITY, identity.org() + " is not trusted");
    }
    if (!authority.hasIssued(serialized)
        || msps.stream().noneMatch(msp -> msp.hasIssued(identity))) {
      return refused(Rejection.INVALID_IDENTITY, "not issued by " + identity.org());
    }
    if (authority.hasRevoked(serialized)) {
      return refused(Rejection.REVOKED_IDENTITY, identity.name() + " was revoked");
    }
    return new IdentityVerdict.Valid(identity.validated());
  }

  private static IdentityVerdict refused(Rejection reason, String detail) {
    return new IdentityVerdict.Refused(reason, detail);
  }

  /**
   * Returns the MSPs that may issue identities for {@code org}, or an empty list if that
   * organization is not trusted.
   */
  private List<KeylessMsp> mspsOf(OrgId org) {
    if (org.equals(self.org())) {
      return List.of(ownMsp);
    }
    List<KeylessMsp> configured =
        channels.values().stream().flatMap(channel -> channel.mspOf(org).stream()).toList();
    return configured.isEmpty() && trusted.contains(org) ? List.of(KeylessMsp.FIRST) : configured;
  }

  // ---- signatures and blocks

  @Override
  public Bytes sign(Bytes message) {
    return authority.signature(self.identity(), message);
  }

  @Override
  public Optional<CertificateDates> certificateDates() {
    return Optional.empty();
  }

  @Override
  public boolean verify(ValidatedIdentity author, Bytes signature, Bytes message) {
    return authority.signature(author.identity(), message).equals(signature);
  }

  @Override
  public boolean verifyByChannel(
      ChannelId channel, PeerIdentity author, Bytes signature, Bytes message) {
    Channel config = channels.get(channel);
    return config != null
        && validate(author) instanceof IdentityVerdict.Valid(ValidatedIdentity valid)
        && authority.read(author).filter(config::hasMember).isPresent()
        && config.rules().mayRead(signer(channel, valid))
        && verify(valid, signature, message);
  }

  @Override
  public Signers signer(ChannelId channel, ValidatedIdentity member) {
    return new KeylessSigners(authority, List.of(member));
  }

  @Override
  public Optional<Signers> signers(ChannelId channel, List<SignedData> signatures) {
    Past earlier = past.get(channel);
    Channel config = earlier == null ? channels.get(channel) : earlier.config();
    return Optional.of(
        config == null ? new KeylessSigners(authority, List.of()) : signersIn(config, signatures));
  }

  @Override
  public Optional<Signers> signersUnder(ChannelConfig config, List<SignedData> signatures) {
    return Optional.of(signersIn(Channel.of(config), signatures));
  }

  private Signers signersIn(Channel config, List<SignedData> signatures) {
    return new KeylessSigners(
        authority,
        signatures.stream()
            .flatMap(signed -> memberThatSigned(config, signed).stream())
            .distinct()
            .toList());
  }

  private Optional<ValidatedIdentity> memberThatSigned(Channel config, SignedData signed) {
    PeerIdentity signer = signed.signer();
    return authority
        .read(signer)
        .filter(read -> authority.hasIssued(signer) && !authority.hasRevoked(signer))
        .filter(config::hasMember)
        .map(KeylessIdentity::validated)
        .filter(member -> verify(member, signed.signature(), signed.data()));
  }

  @Override
  public BlockVerdict verifyBlock(ChannelId channel, long claimedNumber, Bytes block) {
    return verifyOrderer(
        channel, claimedNumber, signer -> authority.isBlock(signer, channel, claimedNumber, block));
  }

  @Override
  public BlockVerdict verifyContent(ChannelId channel, long claimedNumber, Bytes block) {
    return authority.isIntact(channel, claimedNumber, block)
        ? new BlockVerdict.Valid()
        : new BlockVerdict.Refused("its hash does not match its content");
  }

  @Override
  public BlockVerdict verifyHeader(ChannelId channel, long claimedNumber, Bytes header) {
    return verifyOrderer(
        channel,
        claimedNumber,
        signer -> authority.isHeader(signer, channel, claimedNumber, header));
  }

  /**
   * A configuration block names itself as the last configuration, so verifying it may require any
   * of the blocks before it.
   */
  @Override
  public long verifiableFrom(ChannelId channel, long claimedNumber, Bytes block) {
    return KeylessBlock.parse(block)
        .map(read -> BlockNumbers.lower(claimedNumber, read.lastConfiguration() + 1))
        .orElse(0L);
  }

  @Override
  public void verifyPast(ChannelConfig earlier, long last) {
    past.put(earlier.channel(), new Past(Channel.of(earlier), last));
  }

  @Override
  public void verifyPresent(ChannelId channel) {
    past.remove(channel);
  }

  @Override
  public Optional<BlockVerifier> verifierOf(ChannelConfig config) {
    KeylessCrypto other = new KeylessCrypto(authority, self, trusted);
    other.accept(config);
    return Optional.of(other);
  }

  private BlockVerdict verifyOrderer(
      ChannelId channel, long number, Predicate<PeerIdentity> hasSigned) {
    Past earlier = past.get(channel);
    Channel config =
        earlier == null || BlockNumbers.isBelow(earlier.last(), number)
            ? channels.get(channel)
            : earlier.config();
    if (config == null) {
      return new BlockVerdict.Refused("channel " + channel + " is unknown");
    }
    return config.hasOrderer(hasSigned)
        ? new BlockVerdict.Valid()
        : new BlockVerdict.Refused("it is not signed by the orderers");
  }

  @Override
  public BlockLink linkOf(Bytes block) {
    return KeylessAuthority.linkOf(block);
  }

  // ---- channel configurations

  @Override
  public void accept(ChannelConfig config) {
    channels.put(config.channel(), Channel.of(config));
  }

  @Override
  public void forget(ChannelId channel) {
    channels.remove(channel);
  }
}
