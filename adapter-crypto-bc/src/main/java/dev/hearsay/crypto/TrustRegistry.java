// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto;

import dev.hearsay.crypto.msp.Member;
import dev.hearsay.crypto.msp.Msp;
import dev.hearsay.crypto.msp.MspValidation;
import dev.hearsay.crypto.msp.MspValidation.Rejected;
import dev.hearsay.crypto.msp.MspValidation.Step;
import dev.hearsay.crypto.msp.ParsedIdentity;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.ChannelConfigurations;
import dev.hearsay.wire.HashFunction;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Knows all organizations that a node trusts, and validates identities with their MSPs. These are
 * its own organization, organizations that are trusted without a channel, and those of its
 * channels.
 *
 * <p>Thread-safe. A validation that runs while a channel's configuration changes uses the previous
 * one.
 */
public final class TrustRegistry implements ChannelConfigurations {

  private final OrgId ownOrg;
  private final MspManager own;
  private final MspManager direct;
  private final AtomicReference<SortedMap<ChannelId, ChannelMspManager>> channels =
      new AtomicReference<>(Collections.emptySortedMap());
  private final SignatureProvider provider;
  private final int maxCachedMembers;

  /**
   * Trusts no channel yet.
   *
   * @param own the node's own organization, as its own folder configures it
   * @param direct organizations that are trusted without a channel
   * @param maxCachedMembers the number of cached members of each channel, and of the others
   */
  TrustRegistry(Msp own, Collection<Msp> direct, SignatureProvider provider, int maxCachedMembers) {
    this.ownOrg = own.org();
    this.own = new MspManager(List.of(own), maxCachedMembers);
    this.direct = new MspManager(direct, maxCachedMembers);
    this.provider = provider;
    this.maxCachedMembers = maxCachedMembers;
  }

  /** The hash function of PKI-IDs and blocks. */
  HashFunction hash() {
    return provider.hash();
  }

  /** {@inheritDoc} An organization's MSP is a serialized MSPConfig. */
  @Override
  public void accept(ChannelConfig config) {
    ChannelMspManager manager = managerOf(config);
    update(updated -> updated.put(config.channel(), manager));
  }

  /** The MSPs and policies of a configuration that need not be in force. */
  ChannelMspManager managerOf(ChannelConfig config) {
    return ChannelMspManager.of(config, provider, maxCachedMembers);
  }

  @Override
  public void forget(ChannelId channel) {
    update(updated -> updated.remove(channel));
  }

  private void update(Consumer<SortedMap<ChannelId, ChannelMspManager>> change) {
    channels.updateAndGet(current -> {
      SortedMap<ChannelId, ChannelMspManager> updated = new TreeMap<>(current);
      change.accept(updated);
      return Collections.unmodifiableSortedMap(updated);
    });
  }

  Optional<ChannelMspManager> channel(ChannelId channel) {
    return Optional.ofNullable(channels.get().get(channel));
  }

  /** The organization of an identity, if a trusted MSP can deserialize it. It need not be valid. */
  Optional<OrgId> orgOf(PeerIdentity identity) {
    return ParsedIdentity.parse(identity)
        .filter(parsed ->
            Stream.concat(
                    Stream.of(own, direct),
                    channels.get().values().stream().map(ChannelMspManager::msps))
                .anyMatch(msps -> msps.canDeserialize(parsed)))
        .map(ParsedIdentity::org);
  }

  /**
   * The result of {@link #validate}.
   *
   * @param mayRead whether the identity is a member whose signatures on gossip messages count.
   *     These are members of the own organization, of organizations that are trusted without a
   *     channel, and members who satisfy the readers policy of a channel
   */
  record Result(MspValidation validation, boolean mayRead) {}

  /**
   * Validates an identity. For identities of the own organization, the own MSP decides, if it can
   * deserialize them. Otherwise the first MSP that accepts the identity decides, preferably one
   * whose channel it may read (identities §4).
   */
  Result validate(PeerIdentity identity) {
    return ParsedIdentity.parse(identity)
        .map(parsed -> new Search(parsed).run())
        .orElseGet(() -> new Result(Rejected.unparsable(identity), false));
  }

  /** Asks the MSPs one after another, and keeps the best result. */
  private final class Search {

    private final ParsedIdentity identity;
    private Result best =
        new Result(
            new Rejected(
                Step.DESERIALIZATION,
                Rejection.FOREIGN_IDENTITY,
                "its organization is not trusted"),
            false);

    Search(ParsedIdentity identity) {
      this.identity = identity;
    }

    Result run() {
      if (identity.org().equals(ownOrg) && isFinal(own, member -> true)) {
        return best;
      }
      if (isFinal(direct, member -> true)) {
        return best;
      }
      for (Map.Entry<ChannelId, ChannelMspManager> channel : channels.get().entrySet()) {
        if (isFinal(channel.getValue().msps(), channel.getValue()::mayRead)) {
          return best;
        }
      }
      return best;
    }

    /** Asks {@code msps}, and returns whether no other needs to be asked. */
    private boolean isFinal(MspManager msps, Predicate<Member> mayRead) {
      return switch (msps.validate(identity)) {
        case MspValidation.Valid valid -> {
          boolean readable = mayRead.test(valid.member());
          if (readable || best.validation() instanceof Rejected) {
            best = new Result(valid, readable);
          }
          yield readable;
        }
        case Rejected rejected -> {
          if (best.validation() instanceof Rejected previous
              && (rejected.step() == Step.FORMAT || priority(rejected) >= priority(previous))) {
            best = new Result(rejected, false);
          }
          yield switch (rejected.step()) {
            case DESERIALIZATION -> false;
            case FORMAT -> true;
            case VALIDATION -> msps == own;
          };
        }
      };
    }

    /** Of several rejections, the most specific one is reported. */
    private static int priority(Rejected rejected) {
      return switch (rejected.reason()) {
        case REVOKED_IDENTITY -> 2;
        case INVALID_IDENTITY -> 1;
        default -> 0;
      };
    }
  }
}
