// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.examples.ed25519;

import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.config.ChannelLevel;
import dev.hearsay.domain.config.ChannelRules;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.policy.Principal;
import dev.hearsay.domain.policy.Signers;
import dev.hearsay.domain.port.BlockVerifier;
import dev.hearsay.domain.port.CertificateDates;
import dev.hearsay.domain.port.ChannelConfigurations;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.domain.port.MessageCryptoService.IdentityVerdict;
import dev.hearsay.domain.port.MessageCryptoService.SignedData;
import dev.hearsay.domain.port.SecurityAdvisor;
import dev.hearsay.domain.port.StrictCryptoService;
import dev.hearsay.testkit.examples.ed25519.Ed25519Settings.TrustedFolder;
import dev.hearsay.testkit.examples.pem.UnusableMaterialException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The cryptography of one node. It validates identities, signatures and blocks, and signs with the
 * node's key.
 *
 * <p>It trusts the organizations in its settings and in the latest configuration of each channel.
 * Thread-safe.
 */
public final class Ed25519Crypto
    implements StrictCryptoService, SecurityAdvisor, ChannelConfigurations {

  private final Ed25519SigningIdentity signer;
  private final ValidatedIdentity self;
  private final Map<OrgId, Ed25519Msp> localMsps;
  private final Map<ChannelId, Channel> channels = new ConcurrentSkipListMap<>();
  private final Map<ChannelId, Past> past = new ConcurrentSkipListMap<>();

  private Ed25519Crypto(
      Ed25519SigningIdentity signer, ValidatedIdentity self, Map<OrgId, Ed25519Msp> localMsps) {
    this.signer = signer;
    this.self = self;
    this.localMsps = localMsps;
  }

  /**
   * Loads and validates all files specified in the settings.
   *
   * @param now the current time, used to check that the node's certificate has not expired
   * @throws UnusableMaterialException if a file cannot be used, or if the node's certificate was
   *     not issued by the node's organization
   */
  public static Ed25519Crypto open(Ed25519Settings settings, Instant now) {
    return open(settings, settings.mspFolder().resolve("keystore"), now);
  }

  /**
   * Works like {@link #open(Ed25519Settings, Instant)}, but reads the private key from the given
   * directory.
   */
  static Ed25519Crypto open(Ed25519Settings settings, Path keystore, Instant now) {
    Map<OrgId, Ed25519Msp> msps = new TreeMap<>();
    for (TrustedFolder trusted : settings.trusted()) {
      msps.put(trusted.org(), Ed25519Msp.read(trusted.mspFolder(), trusted.org()));
    }
    Ed25519Msp ownMsp = Ed25519Msp.read(settings.mspFolder(), settings.org());
    msps.put(settings.org(), ownMsp);
    Ed25519SigningIdentity signer =
        Ed25519SigningIdentity.read(settings.mspFolder(), keystore, settings.org(), now);
    return switch (ownMsp.validate(signer.identity())) {
      case IdentityVerdict.Valid(ValidatedIdentity self) -> new Ed25519Crypto(signer, self, msps);
      case IdentityVerdict.Refused(Rejection _, String detail) ->
          throw new UnusableMaterialException(
              "%s contains no identity of %s (%s): provide a certificate issued by a root CA in cacerts"
                  .formatted(settings.mspFolder(), settings.org(), detail));
    };
  }

  // ---- identities ------------------------------------------------------------------------------

  @Override
  public ValidatedIdentity self() {
    return self;
  }

  @Override
  public Optional<PkiId> pkiIdOf(PeerIdentity identity) {
    return Ed25519Identity.parse(identity).map(Ed25519Identity::pkiId);
  }

  @Override
  public IdentityVerdict validate(PeerIdentity identity) {
    return Ed25519Identity.parse(identity)
        .map(this::validate)
        .orElseGet(
            () -> new IdentityVerdict.Refused(Rejection.INVALID_IDENTITY, "it cannot be decoded"));
  }

  /**
   * Validates an identity. An organization may have a different MSP in each channel, so the
   * identity is valid if at least one of those MSPs accepts it and none has revoked it.
   */
  private IdentityVerdict validate(Ed25519Identity identity) {
    IdentityVerdict result =
        new IdentityVerdict.Refused(
            Rejection.FOREIGN_IDENTITY, "its organization " + identity.org() + " is not trusted");
    for (Ed25519Msp msp : mspsOf(identity.org())) {
      IdentityVerdict verdict = msp.validate(identity);
      if (isRevoked(verdict)) {
        return verdict;
      }
      if (!(result instanceof IdentityVerdict.Valid)) {
        result = verdict;
      }
    }
    return result;
  }

  private List<Ed25519Msp> mspsOf(OrgId org) {
    List<Ed25519Msp> msps = new ArrayList<>();
    Optional.ofNullable(localMsps.get(org)).ifPresent(msps::add);
    channels.values().forEach(channel -> channel.msp(org).ifPresent(msps::add));
    return msps;
  }

  private static boolean isRevoked(IdentityVerdict verdict) {
    return verdict instanceof IdentityVerdict.Refused(Rejection reason, String _)
        && reason == Rejection.REVOKED_IDENTITY;
  }

  /** {@inheritDoc} The organization is returned even for a revoked identity. */
  @Override
  public Optional<OrgId> orgOf(PeerIdentity identity) {
    IdentityVerdict verdict = validate(identity);
    return verdict instanceof IdentityVerdict.Valid || isRevoked(verdict)
        ? Ed25519Identity.parse(identity).map(Ed25519Identity::org)
        : Optional.empty();
  }

  // ---- signatures ------------------------------------------------------------------------------

  @Override
  public Bytes sign(Bytes message) {
    return signer.sign(message);
  }

  @Override
  public Optional<CertificateDates> certificateDates() {
    return Optional.empty();
  }

  /**
   * {@inheritDoc} The author is validated again, because its certificate may have been revoked
   * since it was last validated. An author whom only channels trust must be a reader of one of
   * them.
   */
  @Override
  public boolean verify(ValidatedIdentity author, Bytes signature, Bytes message) {
    SignedData signed = new SignedData(author.identity(), message, signature);
    return Ed25519Identity.parse(author.identity())
        .filter(identity -> validate(identity) instanceof IdentityVerdict.Valid)
        .filter(identity ->
            localMsps.containsKey(identity.org())
                ? identity.hasSigned(message, signature)
                : channels.values().stream().anyMatch(channel -> channel.isSignedByReader(signed)))
        .isPresent();
  }

  @Override
  public boolean verifyByChannel(
      ChannelId channel, PeerIdentity author, Bytes signature, Bytes message) {
    return current(channel)
        .filter(known -> known.isSignedByReader(new SignedData(author, message, signature)))
        .isPresent();
  }

  @Override
  public Signers signer(ChannelId channel, ValidatedIdentity member) {
    return new Members(
        current(channel).flatMap(known -> known.member(member.identity())).stream().toList());
  }

  @Override
  public Optional<Signers> signers(ChannelId channel, List<SignedData> signatures) {
    return Optional.of(
        Optional.ofNullable(past.get(channel))
            .map(Past::channel)
            .or(() -> current(channel))
            .map(known -> known.signers(signatures))
            .orElseGet(() -> new Members(List.of())));
  }

  // ---- blocks ----------------------------------------------------------------------------------

  @Override
  public BlockVerdict verifyBlock(ChannelId channel, long claimedNumber, Bytes block) {
    return verify(channel, claimedNumber, block, parsed -> verifySignatures(channel, parsed));
  }

  @Override
  public BlockVerdict verifyContent(ChannelId channel, long claimedNumber, Bytes block) {
    return verify(channel, claimedNumber, block, parsed -> new BlockVerdict.Valid());
  }

  private static BlockVerdict verify(
      ChannelId channel,
      long claimedNumber,
      Bytes block,
      Function<Ed25519Block, BlockVerdict> signatures) {
    Optional<Ed25519Block> parsed = Ed25519Block.parse(block);
    if (parsed.isEmpty()) {
      return new BlockVerdict.Refused("it cannot be decoded");
    }
    if (!parsed.get().isFor(channel, claimedNumber)) {
      return new BlockVerdict.Refused(
          "it is not block " + Long.toUnsignedString(claimedNumber) + " of channel " + channel);
    }
    if (!parsed.get().problem().isEmpty()) {
      return new BlockVerdict.Refused(parsed.get().problem());
    }
    return signatures.apply(parsed.get());
  }

  @Override
  public BlockVerdict verifyHeader(ChannelId channel, long claimedNumber, Bytes header) {
    return Ed25519Block.parse(header)
        .filter(parsed -> parsed.number() == claimedNumber)
        .map(parsed -> verifySignatures(channel, parsed))
        .orElseGet(() ->
            new BlockVerdict.Refused(
                "it is not the header of block " + Long.toUnsignedString(claimedNumber)));
  }

  private BlockVerdict verifySignatures(ChannelId channel, Ed25519Block block) {
    Optional<Channel> known =
        Optional.ofNullable(past.get(channel))
            .filter(earlier -> Long.compareUnsigned(block.number(), earlier.last()) <= 0)
            .map(Past::channel)
            .or(() -> current(channel));
    if (known.isEmpty()) {
      return new BlockVerdict.Refused("unknown channel " + channel);
    }
    return known.get().rules().mayOrder(known.get().signers(block.signatures()))
        ? new BlockVerdict.Valid()
        : new BlockVerdict.Refused("its signatures do not satisfy the channel's policy");
  }

  @Override
  public BlockLink linkOf(Bytes block) {
    return Ed25519Block.parse(block).map(Ed25519Block::link).orElse(BlockLink.UNKNOWN);
  }

  // ---- channels --------------------------------------------------------------------------------

  @Override
  public void accept(ChannelConfig config) {
    channels.put(config.channel(), Channel.of(config));
  }

  @Override
  public void forget(ChannelId channel) {
    channels.remove(channel);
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
    Ed25519Crypto verifier = new Ed25519Crypto(signer, self, localMsps);
    verifier.accept(config);
    return Optional.of(verifier);
  }

  private Optional<Channel> current(ChannelId channel) {
    return Optional.ofNullable(channels.get(channel));
  }

  /** An earlier configuration, used to verify the blocks up to {@code last}. */
  private record Past(Channel channel, long last) {}

  /** The organizations and rules of one channel configuration. */
  private record Channel(Map<OrgId, Ed25519Msp> msps, ChannelRules rules) {

    static Channel of(ChannelConfig config) {
      if (config.rules().level() == ChannelLevel.V1_4_3) {
        throw new UnusableMaterialException(
            "Ed25519 keys need the capability V3_0: enable it in channel " + config.channel());
      }
      Map<OrgId, Bytes> definitions = new TreeMap<>();
      Map<OrgId, Ed25519Msp> msps = new TreeMap<>();
      for (Organization each :
          Stream.concat(config.ordererOrgs().stream(), config.applicationOrgs().stream())
              .toList()) {
        if (!definitions.computeIfAbsent(each.org(), first -> each.msp()).equals(each.msp())) {
          throw new UnusableMaterialException(each.org() + " has two different MSPs");
        }
        msps.put(each.org(), Ed25519Msp.of(each));
      }
      return new Channel(msps, config.rules());
    }

    Optional<Ed25519Msp> msp(OrgId org) {
      return Optional.ofNullable(msps.get(org));
    }

    boolean isSignedByReader(SignedData signed) {
      return member(signed.signer())
          .filter(author -> rules.mayRead(new Members(List.of(author))))
          .filter(author -> author.identity().hasSigned(signed.data(), signed.signature()))
          .isPresent();
    }

    /**
     * Returns the member with this identity, or empty if the identity is not valid in this channel.
     */
    Optional<Member> member(PeerIdentity serialized) {
      return Ed25519Identity.parse(serialized)
          .flatMap(identity ->
              msp(identity.org())
                  .filter(msp -> msp.validate(identity) instanceof IdentityVerdict.Valid)
                  .map(msp -> new Member(identity, msp.rolesOf(identity))));
    }

    /** Returns the distinct valid members whose signatures are correct. */
    Members signers(List<SignedData> signatures) {
      return new Members(
          signatures.stream()
              .flatMap(signed ->
                  member(signed.signer())
                      .filter(
                          member -> member.identity().hasSigned(signed.data(), signed.signature()))
                      .stream())
              .distinct()
              .toList());
    }
  }

  private record Member(Ed25519Identity identity, Set<Principal.Role> roles) {}

  /** A list of members in the form needed for policy evaluation. */
  private record Members(List<Member> members) implements Signers {

    @Override
    public int count() {
      return members.size();
    }

    @Override
    public boolean fits(int signer, Principal.OfMember principal) {
      Member member = members.get(signer);
      return switch (principal) {
        case Principal.InRole(OrgId org, Principal.Role role) ->
            member.identity().org().equals(org) && member.roles().contains(role);
        case Principal.Exactly(PeerIdentity identity) ->
            member.identity().serialized().equals(identity);
        case Principal.InUnit unit -> false;
      };
    }
  }
}
