// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto;

import com.google.common.cache.Cache;
import dev.hearsay.crypto.MspPool.SharedMsp;
import dev.hearsay.crypto.msp.Member;
import dev.hearsay.crypto.msp.Msp;
import dev.hearsay.crypto.msp.MspValidation;
import dev.hearsay.crypto.msp.ParsedIdentity;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.limit.PrintableText;
import dev.hearsay.domain.message.Rejection;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * The MSPs of several organizations, with one cache for valid peer identities and another for other
 * signers, such as clients and orderers.
 *
 * <p>MSPs are immutable, so a cached result becomes stale only if it relied on the current time.
 * Only valid identities are cached, so invalid ones cannot evict them. Managers that share an MSP
 * also share its cached peers, but never its signers, because history has other rules. Thread-safe.
 */
final class MspManager {

  /**
   * The memory budget per cache entry. A cached member that needs more memory than this uses up the
   * budget of several entries.
   */
  private static final int BYTES_PER_MEMBER = 4 << 10;

  private final Map<OrgId, SharedMsp> msps = new TreeMap<>();
  private final Cache<Bytes, Member> members;
  private final Cache<Bytes, Member> signers;
  private final BiFunction<Msp, ParsedIdentity, MspValidation> signerRules;

  MspManager(Collection<Msp> msps, int maxCachedMembers) {
    this(msps.stream().map(SharedMsp::new).toList(), maxCachedMembers, Msp::validateSigner);
  }

  MspManager(
      Collection<SharedMsp> msps,
      int maxCachedMembers,
      BiFunction<Msp, ParsedIdentity, MspValidation> signerRules) {
    this.signerRules = signerRules;
    msps.forEach(shared -> this.msps.put(shared.msp().org(), shared));
    this.members = cache(maxCachedMembers);
    this.signers = cache(maxCachedMembers);
  }

  private static Cache<Bytes, Member> cache(int maxMembers) {
    return Caches.bounded(maxMembers, (long) maxMembers * BYTES_PER_MEMBER, MspManager::bytesOf);
  }

  /**
   * Estimates a member's memory use: the identity, plus its certificate in both DER and parsed
   * form.
   */
  private static int bytesOf(Member member) {
    return member.identity().identity().serialized().length()
        + 3 * member.certificate().encoded().length();
  }

  /** Validates an identity against the MSP of the organization that it claims to belong to. */
  MspValidation validate(ParsedIdentity identity) {
    return validate(identity, members, SharedMsp::validate);
  }

  /** Returns the member with this identity, or empty if the identity is invalid. */
  Optional<Member> member(ParsedIdentity identity) {
    return validate(identity) instanceof MspValidation.Valid(Member member)
        ? Optional.of(member)
        : Optional.empty();
  }

  /**
   * Returns the member with this identity, or empty if the identity is invalid. The identity comes
   * from a client, an orderer or a configuration, so {@linkplain Msp#validateSigner its encoding
   * may be non-canonical}.
   */
  Optional<Member> signer(ParsedIdentity identity) {
    return validateSigner(identity) instanceof MspValidation.Valid(Member member)
        ? Optional.of(member)
        : Optional.empty();
  }

  /** Validates an identity as {@link #signer} does. */
  MspValidation validateSigner(ParsedIdentity identity) {
    return validate(identity, signers, (shared, signer) -> signerRules.apply(shared.msp(), signer));
  }

  private MspValidation validate(
      ParsedIdentity identity,
      Cache<Bytes, Member> cache,
      BiFunction<SharedMsp, ParsedIdentity, MspValidation> validator) {
    SharedMsp shared = msps.get(identity.org());
    if (shared == null) {
      return new MspValidation.Rejected(
          MspValidation.Step.DESERIALIZATION,
          Rejection.FOREIGN_IDENTITY,
          PrintableText.name(identity.org().mspId()) + " is not trusted");
    }
    Bytes serialized = identity.identity().serialized();
    Optional<Member> cached = Optional.ofNullable(cache.getIfPresent(serialized));
    if (cached.isPresent() && !shared.msp().isOutdated(cached.get())) {
      return new MspValidation.Valid(cached.get());
    }
    MspValidation validation = validator.apply(shared, identity);
    if (validation instanceof MspValidation.Valid(Member member)) {
      cache.put(serialized, member);
    }
    return validation;
  }

  /** See {@link Msp#unsupportedAlgorithmAbove}. */
  Optional<String> unsupportedAlgorithmAbove(ParsedIdentity identity) {
    return Optional.ofNullable(msps.get(identity.org()))
        .flatMap(shared -> shared.msp().unsupportedAlgorithmAbove(identity.idBytes()));
  }

  /** Returns whether the identity's MSP is known and can deserialize the identity. */
  boolean canDeserialize(ParsedIdentity identity) {
    SharedMsp shared = msps.get(identity.org());
    return shared != null
        && (shared.known(identity.identity().serialized()).isPresent()
            || shared.msp().canDeserialize(identity));
  }

  Stream<Msp> all() {
    return msps.values().stream().map(SharedMsp::msp);
  }

  /** Returns whether one of the MSPs belongs to this organization. */
  boolean knows(OrgId org) {
    return msps.containsKey(org);
  }
}
