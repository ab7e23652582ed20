// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto;

import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.crypto.msp.Member;
import dev.hearsay.crypto.msp.Msp;
import dev.hearsay.crypto.msp.MspConfigCodec;
import dev.hearsay.crypto.msp.MspConfiguration;
import dev.hearsay.crypto.msp.MspValidation;
import dev.hearsay.crypto.msp.ParsedIdentity;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.config.ChannelLevel;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.platform.WeakInterner;
import dev.hearsay.wire.HashFunction;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The parsed MSPs of one node's channel configurations. An organization usually has the same MSP in
 * all of its channels, so each MSP is parsed once and kept once.
 *
 * <p>The pool holds its MSPs weakly, because callers drop a verifier for old blocks without notice.
 * An MSP is therefore released with the last configuration that uses it.
 *
 * <p>Thread-safe. A thread waits for another only if both need the same MSP.
 */
final class MspPool {

  private final SignatureProvider provider;
  private final WeakInterner<Key, Entry> entries = new WeakInterner<>(entry -> entry.key);

  /** Everything that affects validation, except the provider, which is the same for all MSPs. */
  private record Key(OrgId org, Bytes definitionHash, ChannelLevel level) {}

  MspPool(SignatureProvider provider) {
    this.provider = provider;
  }

  /** Returns the hash function used for PKI-IDs and blocks. */
  HashFunction hash() {
    return provider.hash();
  }

  /**
   * Returns the MSP of an organization in a configuration, or empty if it is not an X.509 MSP.
   * Failures are not shared, because their messages name the channel.
   *
   * @throws CryptoConfigurationException if the MSP is invalid
   */
  Optional<SharedMsp> get(ChannelConfig config, Organization organization) {
    Bytes hash = HashFunction.SHA256.hash(organization.msp());
    Key key = new Key(organization.org(), hash, config.rules().level());
    return entries.intern(new Entry(key)).load(() -> parse(config, organization));
  }

  private Optional<Msp> parse(ChannelConfig config, Organization organization) {
    String where = "channel " + config.channel() + ", MSP " + organization.org();
    Optional<MspConfiguration> decoded = MspConfigCodec.decode(where, organization.msp());
    if (decoded.isPresent() && !decoded.get().mspId().equals(organization.org().mspId())) {
      throw new CryptoConfigurationException(
          where,
          "its MSP is called '" + decoded.get().mspId() + "'",
          "give the organization the same name as its MSP");
    }
    return decoded.map(msp -> Msp.ofChannel(msp, config.rules().level(), provider));
  }

  /** A place in the pool. It exists while its MSP is being parsed or used. */
  private static final class Entry {
    private final Key key;
    private @Nullable SharedMsp msp;

    Entry(Key key) {
      this.key = key;
    }

    synchronized Optional<SharedMsp> load(Supplier<Optional<Msp>> parser) {
      if (msp == null) {
        msp = parser.get().map(parsed -> new SharedMsp(parsed, this)).orElse(null);
      }
      return Optional.ofNullable(msp);
    }
  }

  /** An MSP, with the peers that it has validated for any of its users. Thread-safe. */
  static final class SharedMsp {
    private final Msp msp;

    @SuppressWarnings("UnusedVariable") // Keeps this MSP in its pool.
    private final @Nullable Entry entry;

    /** The members are held weakly, so the limits of the users' caches also limit their number. */
    private final WeakInterner<Bytes, Member> members;

    /** Wraps an MSP that belongs to no channel, and is in no pool. */
    SharedMsp(Msp msp) {
      this(msp, /* entry= */ null);
    }

    private SharedMsp(Msp msp, @Nullable Entry entry) {
      this.msp = msp;
      this.entry = entry;
      this.members =
          new WeakInterner<>(
              member -> member.identity().identity().serialized(),
              member -> !msp.isOutdated(member));
    }

    Msp msp() {
      return msp;
    }

    /** Works like {@link Msp#validate}, but reuses a member that any user has in its cache. */
    MspValidation validate(ParsedIdentity identity) {
      Optional<Member> known = known(identity.identity().serialized());
      if (known.isPresent()) {
        return new MspValidation.Valid(known.get());
      }
      MspValidation validation = msp.validate(identity);
      return validation instanceof MspValidation.Valid(Member member)
          ? new MspValidation.Valid(members.intern(member))
          : validation;
    }

    /** Returns the valid member with this serialized identity, if any user has it in its cache. */
    Optional<Member> known(Bytes identity) {
      return members.find(identity);
    }
  }
}
