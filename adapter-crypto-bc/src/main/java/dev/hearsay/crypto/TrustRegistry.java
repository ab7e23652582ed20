// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto;

import dev.hearsay.crypto.msp.Member;
import dev.hearsay.crypto.msp.Msp;
import dev.hearsay.crypto.msp.MspValidation;
import dev.hearsay.crypto.msp.MspValidation.Rejected;
import dev.hearsay.crypto.msp.MspValidation.Step;
import dev.hearsay.crypto.msp.ParsedIdentity;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.limit.PrintableText;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.CertificateRefusal;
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
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The registry of all organizations that a node trusts. It validates identities against the MSPs of
 * those organizations. A node trusts its own organization, any organizations that are configured as
 * trusted without a channel, and the organizations of its channels.
 *
 * <p>Thread-safe. If a channel's configuration changes while a validation is in progress, that
 * validation uses the previous configuration.
 */
public final class TrustRegistry implements ChannelConfigurations {

  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  private static final Rejected UNKNOWN_ORGANIZATION =
      new Rejected(
          Step.DESERIALIZATION, Rejection.FOREIGN_IDENTITY, "its organization is not trusted");

  /** The node's identity, or null if the registry only validates others. */
  private final @Nullable PeerIdentity self;

  /** Whether the node's identity comes from PEM files, whose rules are laxer than a channel's. */
  private final boolean isFromPem;

  private final OrgId localOrg;
  private final MspManager localMsps;
  private final MspManager direct;
  private final AtomicReference<SortedMap<ChannelId, ChannelMspManager>> channels =
      new AtomicReference<>(Collections.emptySortedMap());
  private final MspPool pool;
  private final int maxCachedMembers;

  /**
   * Creates a registry with no channels.
   *
   * @param localMsps the MSP of the local organization, as configured in the node's MSP directory
   * @param direct the organizations that are trusted without a channel
   * @param maxCachedMembers the size of the member cache of each channel, and of the caches for
   *     {@code localMsps} and {@code direct}
   * @param self the node's identity, which is checked against each channel
   */
  TrustRegistry(
      Msp localMsps,
      Collection<Msp> direct,
      SignatureProvider provider,
      int maxCachedMembers,
      @Nullable PeerIdentity self,
      boolean isFromPem) {
    this.self = self;
    this.isFromPem = isFromPem;
    this.localOrg = localMsps.org();
    this.localMsps = new MspManager(List.of(localMsps), maxCachedMembers);
    this.direct = new MspManager(direct, maxCachedMembers);
    this.pool = new MspPool(provider);
    this.maxCachedMembers = maxCachedMembers;
  }

  /** Returns the hash function used for PKI-IDs and blocks. */
  HashFunction hash() {
    return pool.hash();
  }

  /**
   * {@inheritDoc} Each organization's MSP must be a serialized {@code MSPConfig}.
   *
   * @throws IllegalArgumentException also if a channel's first configuration proves that the node
   *     has the wrong MSP ID. An update takes effect whatever it means for the node
   */
  @Override
  public void accept(ChannelConfig config) {
    ChannelMspManager manager = managerOf(config);
    Optional<ParsedIdentity> own = Optional.ofNullable(self).flatMap(ParsedIdentity::parse);
    if (own.isPresent() && channel(config.channel()).isEmpty()) {
      refuseWrongMspId(own.get(), manager.msps());
    }
    List<Msp> unchanged =
        channel(config.channel()).stream().flatMap(old -> old.msps().all()).toList();
    update(updated -> updated.put(config.channel(), manager));
    CrlWarnings.ofChannel(
            config.channel(), manager.msps().all().filter(msp -> !unchanged.contains(msp)))
        .forEach(line -> LOG.warn("check the CRL in {}", line));
    if (isFromPem
        && own.isPresent()
        && manager.msps().validate(own.get()) instanceof Rejected rejected) {
      LOG.warn(
          "channel {} refuses this node's certificate: {}; use an EC certificate from a CA in the"
              + " channel's configuration",
          config.channel(),
          rejected.detail());
    }
  }

  /**
   * Throws if the channel has the node's organization with other CAs, and another organization
   * accepts the node's certificate. An organization that the channel lacks may still be added.
   */
  private static void refuseWrongMspId(ParsedIdentity own, MspManager msps) {
    if (msps.knows(own.org())
        && msps.validate(own) instanceof Rejected rejected
        && rejected.reason() == Rejection.FOREIGN_IDENTITY) {
      for (OrgId org : msps.all().map(Msp::org).toList()) {
        if (msps.member(ParsedIdentity.of(org, own.idBytes())).isPresent()) {
          throw new IllegalArgumentException(
              "this node's certificate belongs to %1$s, but its MSP ID is %2$s; use the MSP ID %1$s, or keys of %2$s"
                  .formatted(org, own.org()));
        }
      }
    }
  }

  /** Returns the warnings about the CRLs in the MSP directories and the current configurations. */
  @InternalApi
  public List<String> crlWarnings() {
    return Stream.concat(
            CrlWarnings.ofDirectories(Stream.concat(localMsps.all(), direct.all())),
            channels.get().entrySet().stream()
                .flatMap(
                    each -> CrlWarnings.ofChannel(each.getKey(), each.getValue().msps().all())))
        .toList();
  }

  /** Returns the MSPs and policies of a configuration, which does not have to be in effect. */
  ChannelMspManager managerOf(ChannelConfig config) {
    return ChannelMspManager.of(config, pool, maxCachedMembers);
  }

  /** Returns the MSPs and policies that verify the history of a ledger. */
  ChannelMspManager historyOf(ChannelConfig config) {
    return ChannelMspManager.ofHistory(config, pool, maxCachedMembers);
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

  /**
   * Returns the organization of an identity if a trusted MSP can deserialize it. The identity does
   * not have to be valid.
   */
  Optional<OrgId> orgOf(PeerIdentity identity) {
    return ParsedIdentity.parse(identity)
        .filter(parsed ->
            Stream.concat(
                    Stream.of(localMsps, direct),
                    channels.get().values().stream().map(ChannelMspManager::msps))
                .anyMatch(msps -> msps.canDeserialize(parsed)))
        .map(ParsedIdentity::org);
  }

  /**
   * The result of {@link #validate}.
   *
   * @param mayRead whether the identity's signatures on gossip messages are accepted. This is true
   *     for members of the local organization, members of organizations that are trusted without a
   *     channel, and members that satisfy a channel's Readers policy
   */
  record Result(MspValidation validation, boolean mayRead) {}

  /**
   * Validates an identity. For an identity of the local organization, the local MSP has the final
   * say if it can deserialize the identity. Otherwise, the result comes from the first MSP that
   * accepts the identity. If several channels accept the identity, a channel that it is allowed to
   * read takes precedence (identities §4).
   */
  Result validate(PeerIdentity identity) {
    return ParsedIdentity.parse(identity)
        .map(parsed -> withRemedy(parsed.org(), new Search(parsed).run()))
        .orElseGet(() -> new Result(Rejected.unparsable(identity), false));
  }

  /** The remedy never suggests trusting an issuer, because anyone can present a certificate. */
  private Result withRemedy(OrgId org, Result result) {
    if (!(result.validation() instanceof Rejected rejected)) {
      return result;
    }
    String detail = rejected.detail();
    if (org.equals(localOrg)) {
      detail =
          CertificateRefusal.LOCAL_IDENTITY.describe(
              detail,
              rejected.reason() == Rejection.FOREIGN_IDENTITY
                  ? "if it is one of your nodes, check that all nodes have the same root"
                      + " and intermediate CAs"
                  : "if it is one of your nodes, correct its certificate or this node's CA files");
    } else if (rejected.equals(UNKNOWN_ORGANIZATION)) {
      detail =
          "%s is not trusted; nodes need a shared channel or the same organization name (%s)"
              .formatted(PrintableText.name(org.mspId()), localOrg);
    }
    return new Result(new Rejected(rejected.step(), rejected.reason(), detail), false);
  }

  /** A search that tries each MSP in turn and keeps the best result. */
  private final class Search {

    private final ParsedIdentity identity;
    private Result best = new Result(UNKNOWN_ORGANIZATION, false);

    Search(ParsedIdentity identity) {
      this.identity = identity;
    }

    Result run() {
      if (identity.org().equals(localOrg) && isFinal(localMsps, member -> true)) {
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

    /** Validates the identity against {@code msps} and returns whether the search can stop. */
    private boolean isFinal(MspManager msps, Predicate<Member> mayRead) {
      if (!msps.knows(identity.org())) {
        return false;
      }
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
            case VALIDATION ->
                msps == localMsps
                    || (msps == direct && rejected.reason() == Rejection.REVOKED_IDENTITY);
          };
        }
      };
    }

    /**
     * Ranks a rejection by how specific it is. If there are several rejections, the most specific
     * one is reported.
     */
    private static int priority(Rejected rejected) {
      return switch (rejected.reason()) {
        case REVOKED_IDENTITY -> 2;
        case INVALID_IDENTITY -> 1;
        default -> 0;
      };
    }
  }
}
