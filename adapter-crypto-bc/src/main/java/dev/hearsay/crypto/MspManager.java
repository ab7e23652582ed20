// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto;

import dev.hearsay.crypto.base.LogText;
import dev.hearsay.crypto.msp.Member;
import dev.hearsay.crypto.msp.Msp;
import dev.hearsay.crypto.msp.MspValidation;
import dev.hearsay.crypto.msp.ParsedIdentity;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.message.Rejection;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;

/**
 * The MSPs of several organizations, with a cache of valid members, and one of other signers.
 *
 * <p>Cached results stay correct, since MSPs never change and their results do not depend on the
 * time. Only members are cached, so invalid identities cannot displace them. Thread-safe.
 */
final class MspManager {

  /** A larger member takes the place of several. */
  private static final int BYTES_PER_MEMBER = 4 << 10;

  private final Map<OrgId, Msp> msps = new TreeMap<>();
  private final BoundedCache<Bytes, Member> members;
  private final BoundedCache<Bytes, Member> signers;

  MspManager(Collection<Msp> msps, int maxCachedMembers) {
    msps.forEach(msp -> this.msps.put(msp.org(), msp));
    this.members = cache(maxCachedMembers);
    this.signers = cache(maxCachedMembers);
  }

  private static BoundedCache<Bytes, Member> cache(int maxMembers) {
    return new BoundedCache<>(
        maxMembers, (long) maxMembers * BYTES_PER_MEMBER, MspManager::bytesOf);
  }

  /** The identity, and its certificate both in DER and parsed. */
  private static int bytesOf(Member member) {
    return member.identity().identity().serialized().length()
        + 3 * member.certificate().encoded().length();
  }

  /** Validates an identity with the MSP that it names. */
  MspValidation validate(ParsedIdentity identity) {
    return validate(identity, members, Msp::validate);
  }

  /** The member with this identity; empty if it is not valid. */
  Optional<Member> member(ParsedIdentity identity) {
    return validate(identity) instanceof MspValidation.Valid(Member member)
        ? Optional.of(member)
        : Optional.empty();
  }

  /**
   * The member with this identity, which comes from a client, an orderer or a configuration:
   * {@linkplain Msp#validateSigner its encoding may be unusual}. Empty if it is not valid.
   */
  Optional<Member> signer(ParsedIdentity identity) {
    return validateSigner(identity) instanceof MspValidation.Valid(Member member)
        ? Optional.of(member)
        : Optional.empty();
  }

  /** Validates an identity as {@link #signer} does. */
  MspValidation validateSigner(ParsedIdentity identity) {
    return validate(identity, signers, Msp::validateSigner);
  }

  private MspValidation validate(
      ParsedIdentity identity,
      BoundedCache<Bytes, Member> cache,
      BiFunction<Msp, ParsedIdentity, MspValidation> validator) {
    Bytes serialized = identity.identity().serialized();
    Optional<Member> cached = cache.get(serialized);
    if (cached.isPresent()) {
      return new MspValidation.Valid(cached.get());
    }
    Msp msp = msps.get(identity.org());
    if (msp == null) {
      return new MspValidation.Rejected(
          MspValidation.Step.DESERIALIZATION,
          Rejection.FOREIGN_IDENTITY,
          LogText.of(identity.org().mspId()) + " is not trusted");
    }
    MspValidation validation = validator.apply(msp, identity);
    if (validation instanceof MspValidation.Valid(Member member)) {
      cache.put(serialized, member);
    }
    return validation;
  }

  /** Whether the MSP that the identity names is here, and can deserialize it. */
  boolean canDeserialize(ParsedIdentity identity) {
    Msp msp = msps.get(identity.org());
    return msp != null
        && (members.get(identity.identity().serialized()).isPresent()
            || msp.canDeserialize(identity));
  }
}
