// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto;

import dev.hearsay.crypto.MspPool.SharedMsp;
import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.crypto.block.FabricBlockVerifier;
import dev.hearsay.crypto.msp.Member;
import dev.hearsay.crypto.msp.Msp;
import dev.hearsay.crypto.msp.MspValidation;
import dev.hearsay.crypto.msp.ParsedIdentity;
import dev.hearsay.crypto.msp.Role;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.config.ChannelLevel;
import dev.hearsay.domain.config.ChannelRules;
import dev.hearsay.domain.config.Consenter;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.policy.Principal;
import dev.hearsay.domain.policy.Signers;
import dev.hearsay.domain.port.MessageCryptoService.SignedData;
import dev.hearsay.wire.HashFunction;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The MSPs and policies of one channel configuration, which determine who may read the channel and
 * who must sign its blocks. Thread-safe.
 */
final class ChannelMspManager {

  private final MspManager msps;
  private final ChannelRules rules;
  private final FabricBlockVerifier blocks;

  private ChannelMspManager(ChannelConfig config, MspManager msps, HashFunction hash) {
    this.msps = msps;
    this.rules = config.rules();
    this.blocks = new FabricBlockVerifier(config.channel(), new BlockSigningPolicy(), hash);
  }

  /**
   * Takes the MSPs of a configuration from a pool. Organizations with a non-X.509 MSP have no peers
   * and are skipped.
   *
   * @throws IllegalArgumentException if an MSP is invalid
   */
  static ChannelMspManager of(ChannelConfig config, MspPool pool, int maxCachedMembers) {
    MspManager msps = new MspManager(mspsOf(config, pool), maxCachedMembers, Msp::validateSigner);
    return new ChannelMspManager(config, msps, pool.hash());
  }

  /** Works like {@link #of}, but validates signers with {@link Msp#validatePastSigner}. */
  static ChannelMspManager ofHistory(ChannelConfig config, MspPool pool, int maxCachedMembers) {
    MspManager msps =
        new MspManager(mspsOf(config, pool), maxCachedMembers, Msp::validatePastSigner);
    return new ChannelMspManager(config, msps, pool.hash());
  }

  private static List<SharedMsp> mspsOf(ChannelConfig config, MspPool pool) {
    Map<OrgId, Bytes> seen = new TreeMap<>();
    List<SharedMsp> msps = new ArrayList<>();
    try {
      Stream.concat(config.applicationOrgs().stream(), config.ordererOrgs().stream())
          .filter(organization -> isNew(organization, seen))
          .forEach(organization -> pool.get(config, organization).ifPresent(msps::add));
    } catch (CryptoConfigurationException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
    return msps;
  }

  /**
   * Returns whether the organization has not been seen yet. An organization may be both an
   * application and an orderer organization, but must use the same MSP for both.
   */
  private static boolean isNew(Organization organization, Map<OrgId, Bytes> seen) {
    Bytes previous = seen.putIfAbsent(organization.org(), organization.msp());
    if (previous != null && !previous.equals(organization.msp())) {
      throw new IllegalArgumentException(organization.org() + " has two different MSPs");
    }
    return previous == null;
  }

  MspManager msps() {
    return msps;
  }

  /** Returns whether a member satisfies the channel's Readers policy. */
  boolean mayRead(Member member) {
    return rules.mayRead(new MemberSigners(List.of(member), msps, List.of()));
  }

  /**
   * Returns the member with this identity, or empty if the identity is invalid or is not allowed to
   * read the channel.
   */
  Optional<Member> reader(PeerIdentity identity) {
    return member(identity).filter(this::mayRead);
  }

  /**
   * Returns the identity as a single signer for policy evaluation, or no signers if the identity is
   * invalid.
   */
  Signers signer(PeerIdentity identity) {
    return new MemberSigners(member(identity).stream().toList(), msps, List.of());
  }

  /** Returns the distinct members whose signatures are valid. */
  Signers signers(List<SignedData> signatures) {
    Map<String, Member> signers = new LinkedHashMap<>();
    for (SignedData signed : signatures) {
      ParsedIdentity.parse(signed.signer())
          .flatMap(msps::signer)
          .filter(member -> !signers.containsKey(member.identifier()))
          .filter(member -> member.key().verify(signed.signature(), signed.data()))
          .ifPresent(member -> signers.put(member.identifier(), member));
    }
    return new MemberSigners(List.copyOf(signers.values()), msps, signatures);
  }

  private Optional<Member> member(PeerIdentity identity) {
    return ParsedIdentity.parse(identity).flatMap(msps::member);
  }

  FabricBlockVerifier blocks() {
    return blocks;
  }

  private final class BlockSigningPolicy implements FabricBlockVerifier.SigningPolicy {
    @Override
    public MspValidation validate(PeerIdentity identity) {
      return ParsedIdentity.parse(identity)
          .map(msps::validateSigner)
          .orElseGet(() -> MspValidation.Rejected.unparsable(identity));
    }

    @Override
    public boolean acceptsConsenterNumbers() {
      return rules.level() == ChannelLevel.V3_0;
    }

    @Override
    public Optional<PeerIdentity> consenter(int number) {
      return rules.consenters().stream()
          .filter(consenter -> consenter.number() == number)
          .map(Consenter::identity)
          .findFirst();
    }

    @Override
    public boolean isSatisfiedBy(List<Member> signers) {
      return rules.mayOrder(new MemberSigners(signers, msps, List.of()));
    }
  }

  /**
   * The signers of a message or block, used to evaluate policies. All of them are valid members.
   * (Fabric also accepts a signer whose certificate is listed as an admin certificate but has been
   * revoked.)
   *
   * @param members the signers, without duplicates
   * @param claimed the signatures from which the signers were selected, or none if they were known
   */
  private record MemberSigners(List<Member> members, MspManager msps, List<SignedData> claimed)
      implements Signers {

    @Override
    public Optional<String> unverifiable() {
      return claimed.stream()
          .flatMap(signed -> ParsedIdentity.parse(signed.signer()).stream())
          .flatMap(signer -> msps.unsupportedAlgorithmAbove(signer).stream())
          .findFirst();
    }

    @Override
    public int count() {
      return members.size();
    }

    @Override
    public boolean fits(int signer, Principal.OfMember principal) {
      Member member = members.get(signer);
      return switch (principal) {
        case Principal.InRole(var org, var role) ->
            member.identity().org().equals(org) && hasRole(member, role);
        case Principal.InUnit(var org, String unit, Bytes certifiersIdentifier) ->
            member.identity().org().equals(org)
                && member.certificate().organizationalUnits().contains(unit)
                && !certifiersIdentifier.isEmpty()
                && certifiersIdentifier.equals(member.certifiersIdentifier());
        // Compare by certificate, because the same certificate can be encoded in several ways.
        case Principal.Exactly(var identity) ->
            ParsedIdentity.parse(identity)
                .flatMap(msps::signer)
                .filter(named -> named.identifier().equals(member.identifier()))
                .isPresent();
      };
    }

    private static boolean hasRole(Member member, Principal.Role role) {
      return switch (role) {
        case MEMBER -> true;
        case ADMIN -> member.admin();
        case CLIENT -> member.roles().contains(Role.CLIENT);
        case PEER -> member.roles().contains(Role.PEER);
        case ORDERER -> member.roles().contains(Role.ORDERER);
      };
    }
  }
}
