// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.configuration;

import dev.hearsay.cli.support.Nearest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The catalog of known keys. It includes the keys in {@link PeerKeys} and the Fabric keys that are
 * accepted but ignored, so that a file written for Fabric can be used unchanged.
 */
final class KeyCatalog {
  /** The Hearsay-specific section, in which every unknown key is an error. */
  private static final String HEARSAY_SECTION = "hearsay.";

  /** The top-level sections of Hearsay and of Fabric 1.0 through 3.1. */
  private static final Set<String> SECTIONS =
      Set.of("peer", "operations", "metrics", "hearsay", "chaincode", "ledger", "vm", "logging");

  /** An unknown key is an error if it differs from a known key by at most this many characters. */
  private static final int MAX_EDIT_DISTANCE = 2;

  /** Keys and sections that configure other parts of a Fabric peer. */
  private static final List<String> FOREIGN =
      List.of(
          "peer.adminService.",
          "peer.authentication.",
          "peer.BCCSP.GM.",
          "peer.BCCSP.PKCS11.FileKeyStore.",
          "peer.BCCSP.PKCS11.Hash.",
          "peer.BCCSP.PKCS11.Immutable.",
          "peer.BCCSP.PKCS11.Security.",
          "peer.BCCSP.PKCS11.SoftwareVerify.",
          "peer.BCCSP.SW.Hash.",
          "peer.BCCSP.SW.Security.",
          "peer.chaincodeAddress.",
          "peer.chaincodeListenAddress.",
          "peer.client.",
          "peer.connectiontimeout.",
          "peer.discovery.",
          "peer.events.",
          "peer.gateway.",
          "peer.gomaxprocs.",
          "peer.handlers.",
          "peer.id.",
          "peer.limits.",
          "peer.localMspType.",
          "peer.networkId.",
          "peer.profile.",
          "peer.validatorPoolSize.",
          "chaincode.",
          "ledger.",
          "vm.");

  private static final List<String> UNUSED =
      List.of(
          "peer.tls.serverhostoverride",
          // Microfab writes these keys, and Fabric ignores them.
          "peer.tls.clientRootCAs.file",
          "operations.tls.clientRootCAs.file",
          "metrics.enabled",
          "metrics.reporter",
          "metrics.interval",
          "metrics.statsdReporter.address",
          "metrics.statsdReporter.flushInterval",
          "metrics.statsdReporter.flushBytes",
          "metrics.promReporter.listenAddress",
          "metrics.statsd.network",
          "metrics.statsd.address",
          "metrics.statsd.writeInterval",
          "metrics.statsd.prefix",
          "peer.gossip.stateInfoRetentionInterval",
          "peer.gossip.skipBlockVerification",
          "peer.gossip.nonBlockingCommitMode",
          "peer.gossip.pvtData.pullRetryThreshold",
          "peer.gossip.pvtData.pushAckTimeout",
          "peer.gossip.pvtData.btlPullMargin",
          "peer.gossip.pvtData.reconcileBatchSize",
          "peer.gossip.pvtData.reconcileSleepInterval",
          "peer.gossip.pvtData.reconciliationEnabled",
          "peer.gossip.pvtData.skipPullingInvalidTransactionsDuringCommit",
          "peer.gossip.pvtData.implicitCollectionDisseminationPolicy.requiredPeerCount",
          "peer.gossip.pvtData.implicitCollectionDisseminationPolicy.maxPeerCount",
          "peer.gossip.state.enabled",
          "peer.gossip.state.checkInterval",
          "peer.gossip.state.responseTimeout",
          "peer.gossip.state.batchSize",
          "peer.gossip.state.blockBufferSize",
          "peer.gossip.state.maxRetries",
          "peer.gossip.state.channelSize",
          "peer.deliveryclient.policy");

  private final Map<String, Key<?>> byFoldedPath = new LinkedHashMap<>();
  private final List<String> paths;

  /** The used keys, by each folded path that wrong indentation can give them. */
  private final Map<String, Key<?>> byMisplacedPath = new LinkedHashMap<>();

  private KeyCatalog(Stream<Key<?>> keys) {
    keys.forEach(key -> byFoldedPath.put(key.folded(), key));
    paths = all().stream().map(Key::path).toList();
    for (Key<?> key : PeerKeys.all()) {
      addUnindented(key, "", key.folded());
      // A value in place of the key's section, as in "tls: true".
      byMisplacedPath.putIfAbsent(key.folded().substring(0, key.path().lastIndexOf('.')), key);
      SECTIONS.forEach(other -> byMisplacedPath.put(other + "." + key.folded(), key));
    }
  }

  /** Adds the paths that begin with {@code kept} and omit any of the sections in {@code rest}. */
  private void addUnindented(Key<?> key, String kept, String rest) {
    byMisplacedPath.putIfAbsent(kept + rest, key);
    int dot = rest.indexOf('.');
    if (dot >= 0) {
      addUnindented(key, kept, rest.substring(dot + 1));
      addUnindented(key, kept + rest.substring(0, dot + 1), rest.substring(dot + 1));
    }
  }

  /** Returns whether a path starts with a top-level section of Hearsay or Fabric. */
  static boolean isInKnownSection(String path) {
    return SECTIONS.contains(Key.fold(path).split("\\.", 2)[0]);
  }

  /** Returns the catalog of keys from Fabric 1.0 through 3.1. */
  static KeyCatalog ofFabric() {
    return new KeyCatalog(Stream.concat(PeerKeys.all().stream(), UNUSED.stream().map(Key::unused)));
  }

  /** Returns the key with the given path, ignoring case. */
  Optional<Key<?>> find(String path) {
    return Optional.ofNullable(byFoldedPath.get(Key.fold(path)));
  }

  /** Returns all keys, with used keys first. */
  List<Key<?>> all() {
    return List.copyOf(byFoldedPath.values());
  }

  /**
   * A name that neither Hearsay nor Fabric recognizes.
   *
   * @param name the key or environment variable
   * @param nearest the most similar known name if {@code name} is misspelled, and empty otherwise
   * @param misspelled whether the name is probably {@code nearest}, misspelled or misplaced
   */
  record Unknown(String name, String nearest, boolean misspelled) {}

  /**
   * Describes an unrecognized key in a file. Returns empty if Fabric or Hearsay recognizes the key.
   */
  Optional<Unknown> unknown(String path) {
    Key<?> meant = byMisplacedPath.get(Key.fold(path));
    if (meant != null && find(path).isEmpty()) {
      return Optional.of(new Unknown(path, meant.path(), true));
    }
    // Unlike the environment variables that override it, the old logging section is not reported.
    boolean isKnown = find(path).isPresent() || isIn("logging.", path, ".");
    return isKnown || FOREIGN.stream().anyMatch(section -> isIn(section, path, "."))
        ? Optional.empty()
        : Optional.of(unknown(path, HEARSAY_SECTION, paths));
  }

  /**
   * Like {@link #unknown}, but describes an unrecognized environment variable that has the settings
   * prefix.
   */
  Optional<Unknown> unknownVariable(String name) {
    List<String> known = all().stream().map(Key::variable).toList();
    return known.contains(name)
            || FOREIGN.stream().anyMatch(section -> isIn(Key.variable(section), name, "_"))
        ? Optional.empty()
        : Optional.of(unknown(name, Key.variable(HEARSAY_SECTION), known));
  }

  private static Unknown unknown(String name, String own, List<String> known) {
    if (isIn(own, name, "")) {
      return new Unknown(
          name, Nearest.to(name, known.stream().filter(key -> isIn(own, key, "")).toList()), true);
    }
    Optional<String> meant = Nearest.within(MAX_EDIT_DISTANCE, name, known);
    return new Unknown(name, meant.orElse(""), meant.isPresent());
  }

  /**
   * Returns whether {@code name} is the given section or a key within it. {@code section} must
   * include its trailing separator.
   */
  private static boolean isIn(String section, String name, String separator) {
    return name.regionMatches(true, 0, section, 0, section.length())
        || (name.length() < section.length() && section.equalsIgnoreCase(name + separator));
  }
}
