// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.configuration;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import dev.hearsay.application.privatedata.PrivateDataHandler;
import dev.hearsay.bootstrap.configuration.PeerSettings.AdapterNames;
import dev.hearsay.domain.id.Endpoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The keys that this version uses. Declaring a key here registers it. Defaults match Fabric v3.1
 * unless a comment says otherwise.
 */
final class PeerKeys {
  /** The declarations below populate this list, so it must be declared first. */
  private static final List<Key<?>> ALL = new ArrayList<>();

  // ---- Identity ----

  static final Key<String> MSP_ID = text("peer.localMspId", "SampleOrg");
  static final Key<String> MSP_FOLDER = text("peer.mspConfigPath", "msp");

  /** The location of the private key: {@code SW} for a file, or {@code PKCS11} for an HSM. */
  static final Key<String> KEY_PROVIDER = text("peer.BCCSP.Default", "SW");

  /** Defaults to {@code keystore} in the MSP directory. */
  static final Key<String> KEYSTORE = text("peer.BCCSP.SW.FileKeyStore.KeyStore", "");

  static final Key<String> TOKEN_LIBRARY = text("peer.BCCSP.PKCS11.Library", "");
  static final Key<String> TOKEN_LABEL = text("peer.BCCSP.PKCS11.Label", "");
  static final Key<String> TOKEN_PIN = key("peer.BCCSP.PKCS11.Pin", ValueParser.SECRET, "");

  /** The ID of the private key in the token, if it differs from the ID that Fabric would use. */
  static final Key<String> TOKEN_KEY_ID = text("peer.BCCSP.PKCS11.AltID", "");

  /** Maps Fabric's key IDs to the IDs in the token. Takes precedence over {@code AltID}. */
  static final Key<List<KeyId>> TOKEN_KEY_IDS =
      key("peer.BCCSP.PKCS11.KeyIds", KeyId::parse, List.of());

  // ---- Addresses and message sizes ----

  static final Key<String> ADDRESS = text("peer.address", "0.0.0.0:7051");
  static final Key<Boolean> ADDRESS_AUTO_DETECT = bool("peer.addressAutoDetect", false);
  static final Key<String> LISTEN_ADDRESS = text("peer.listenAddress", "0.0.0.0:7051");
  static final Key<Integer> MAX_RECEIVE = number("peer.maxRecvMsgSize", 104_857_600);
  static final Key<Integer> MAX_SEND = number("peer.maxSendMsgSize", 104_857_600);

  // ---- TLS ----

  static final Key<Boolean> TLS_ENABLED = protection("peer.tls.enabled");
  static final Key<String> TLS_CERT = text("peer.tls.cert.file", "");
  static final Key<String> TLS_KEY = text("peer.tls.key.file", "");
  static final Key<String> TLS_ROOT_CERT = text("peer.tls.rootcert.file", "");
  static final Key<Boolean> TLS_CLIENT_AUTH = protection("peer.tls.clientAuthRequired");
  static final Key<List<String>> TLS_CLIENT_ROOTS = paths("peer.tls.clientRootCAs.files");
  static final Key<String> TLS_CLIENT_CERT = text("peer.tls.clientCert.file", "");
  static final Key<String> TLS_CLIENT_KEY = text("peer.tls.clientKey.file", "");

  // ---- Keepalive ----

  static final Key<Duration> KEEPALIVE_INTERVAL = duration("peer.keepalive.interval", ofHours(2));
  static final Key<Duration> KEEPALIVE_TIMEOUT = duration("peer.keepalive.timeout", ofSeconds(20));
  static final Key<Duration> KEEPALIVE_MIN_INTERVAL =
      duration("peer.keepalive.minInterval", ofMinutes(1));
  static final Key<Duration> CLIENT_KEEPALIVE_INTERVAL =
      duration("peer.keepalive.client.interval", ofMinutes(1));
  static final Key<Duration> CLIENT_KEEPALIVE_TIMEOUT =
      duration("peer.keepalive.client.timeout", ofSeconds(20));

  // ---- Private data ----

  /** Defaults to the {@code production} directory next to the configuration file. */
  static final Key<String> FILE_SYSTEM_PATH = text("peer.fileSystemPath", "production");

  static final Key<Integer> TRANSIENT_STORE_RETENTION =
      number(
          "peer.gossip.pvtData.transientstoreMaxBlockRetention",
          PrivateDataHandler.DEFAULT_RETENTION);

  // ---- Operations ----

  /** Either {@code disabled} or {@code prometheus}. Fabric also supports {@code statsd}. */
  static final Key<String> METRICS_PROVIDER = text("metrics.provider", "disabled");

  static final Key<String> OPERATIONS_ADDRESS = text("operations.listenAddress", "127.0.0.1:9443");

  static final Key<Boolean> OPERATIONS_TLS_ENABLED = protection("operations.tls.enabled");
  static final Key<String> OPERATIONS_TLS_CERT = text("operations.tls.cert.file", "");
  static final Key<String> OPERATIONS_TLS_KEY = text("operations.tls.key.file", "");
  static final Key<Boolean> OPERATIONS_TLS_CLIENT_AUTH =
      protection("operations.tls.clientAuthRequired");
  static final Key<List<String>> OPERATIONS_TLS_CLIENT_ROOTS =
      paths("operations.tls.clientRootCAs.files");

  /**
   * Enables metrics and sets the address on which they are served. Fabric does not have this key.
   */
  static final Key<String> METRICS_ADDRESS = text("metrics.address", "");

  // ---- Not in Fabric ----

  static final Key<String> TRANSPORT = text("hearsay.transport", AdapterNames.DEFAULTS.transport());
  static final Key<String> CRYPTO = text("hearsay.crypto", AdapterNames.DEFAULTS.crypto());
  static final Key<String> TRANSIENT_STORE =
      text("hearsay.transientStore", AdapterNames.DEFAULTS.transientStore());

  /** The plugins that receive the node's events, in addition to any other configured metrics. */
  static final Key<List<String>> METRICS = key("hearsay.metrics", ValueParser.NAMES, List.of());

  static final Key<String> SIGNATURE_PROVIDER = text("hearsay.signatureProvider", "auto");

  static final Key<String> DISSEMINATION =
      text("hearsay.dissemination", AdapterNames.DEFAULTS.dissemination());

  static final Key<Long> BLOCK_STORE_BYTES = size("hearsay.blockStoreBytes", 64 << 20);
  static final Key<Long> MAX_UNPUSHED_BYTES = size("hearsay.maxUnpushedBytes", 32 << 20);

  static final Key<Long> TRANSIENT_STORE_BYTES =
      size("hearsay.transientStoreBytes", PrivateDataHandler.DEFAULT_STORE_BYTES);

  /** Whether blocks are stored even if no block log file is specified on the command line. */
  static final Key<String> LEDGER = key("hearsay.ledger", ValueParser.SWITCH, "on");

  /** Whether the node compresses the blocks that it sends to other Hearsay nodes. */
  static final Key<String> COMPRESSION = key("hearsay.compression", ValueParser.SWITCH, "on");

  /** Whether the stored blocks are backfilled to block 0. */
  static final Key<String> BACKFILL = key("hearsay.backfill", ValueParser.SWITCH, "on");

  /** The directory whose join blocks the node uses as they appear. */
  static final Key<String> CHANNEL_DIRECTORY = text("hearsay.channelDirectory", "");

  /**
   * The address of the admin API, or {@code off}. If this key is unset or {@code on}, the API uses
   * a default address, provided that the address is free.
   */
  static final Key<String> ADMIN_ADDRESS = key("hearsay.adminAddress", ValueParser.SWITCH, "");

  /**
   * Whether the admin API uses the {@code operations.tls} files and requires client certificates.
   */
  static final Key<Boolean> ADMIN_TLS = protection("hearsay.adminTls");

  /**
   * Whether the admin API, when it runs without TLS, exposes the node's state to any client that
   * can reach it.
   */
  static final Key<Boolean> ADMIN_PUBLIC = bool("hearsay.adminPublic", false);

  /** Whether Fabric's service discovery lists the node if it has an external endpoint. */
  static final Key<Boolean> LIST_IN_SERVICE_DISCOVERY =
      bool("hearsay.listInServiceDiscovery", true);

  // ---- Gossip: endpoints ----

  static final Key<List<Endpoint>> BOOTSTRAP = endpoints("peer.gossip.bootstrap");
  static final Key<Endpoint> ENDPOINT = endpoint("peer.gossip.endpoint");
  static final Key<Endpoint> EXTERNAL_ENDPOINT = endpoint("peer.gossip.externalEndpoint");

  // ---- Gossip: membership ----

  static final Key<Duration> ALIVE_INTERVAL = seconds("peer.gossip.aliveTimeInterval", 5);

  /** Defaults to five times the alive interval. */
  static final Key<Duration> ALIVE_EXPIRATION = seconds("peer.gossip.aliveExpirationTimeout", 0);

  /** Defaults to the alive expiration timeout. */
  static final Key<Duration> RECONNECT_INTERVAL = seconds("peer.gossip.reconnectInterval", 0);

  static final Key<Integer> MAX_CONNECTION_ATTEMPTS =
      number("peer.gossip.maxConnectionAttempts", 120);
  static final Key<Integer> MESSAGE_EXPIRATION_FACTOR =
      number("peer.gossip.msgExpirationFactor", 20);
  static final Key<Duration> PUBLISH_CERT_PERIOD = seconds("peer.gossip.publishCertPeriod", 10);

  // ---- Gossip: dissemination ----

  static final Key<Duration> BURST_LATENCY = millis("peer.gossip.maxPropagationBurstLatency", 10);
  static final Key<Integer> BURST_SIZE = number("peer.gossip.maxPropagationBurstSize", 10);
  static final Key<Integer> PROPAGATE_ITERATIONS = number("peer.gossip.propagateIterations", 1);
  static final Key<Integer> PROPAGATE_PEERS = number("peer.gossip.propagatePeerNum", 3);

  // ---- Gossip: pull ----

  static final Key<Duration> PULL_INTERVAL = seconds("peer.gossip.pullInterval", 4);
  static final Key<Integer> PULL_PEERS = number("peer.gossip.pullPeerNum", 3);
  static final Key<Duration> DIGEST_WAIT = seconds("peer.gossip.digestWaitTime", 1);
  static final Key<Duration> REQUEST_WAIT = millis("peer.gossip.requestWaitTime", 1_500);
  static final Key<Duration> RESPONSE_WAIT = seconds("peer.gossip.responseWaitTime", 2);

  // ---- Gossip: connections ----

  static final Key<Duration> DIAL_TIMEOUT = seconds("peer.gossip.dialTimeout", 3);
  static final Key<Duration> CONNECTION_TIMEOUT = seconds("peer.gossip.connTimeout", 2);
  static final Key<Integer> RECEIVE_BUFFER = number("peer.gossip.recvBuffSize", 20);

  /** The default comes from Fabric's sample configuration. The default in Fabric's code is 20. */
  static final Key<Integer> SEND_BUFFER = number("peer.gossip.sendBuffSize", 200);

  // ---- Gossip: channels ----

  static final Key<Duration> PUBLISH_STATE_INFO =
      seconds("peer.gossip.publishStateInfoInterval", 4);
  static final Key<Duration> REQUEST_STATE_INFO =
      seconds("peer.gossip.requestStateInfoInterval", 4);
  static final Key<Duration> MEMBERSHIP_TRACKER =
      seconds("peer.gossip.membershipTrackerInterval", 5);

  // ---- Blocks from orderers ----

  static final Key<Boolean> ORG_LEADER = bool("peer.gossip.orgLeader", false);
  static final Key<Boolean> USE_LEADER_ELECTION = bool("peer.gossip.useLeaderElection", false);
  static final Key<Duration> STARTUP_GRACE_PERIOD =
      seconds("peer.gossip.election.startupGracePeriod", 15);
  static final Key<Duration> MEMBERSHIP_SAMPLE_INTERVAL =
      seconds("peer.gossip.election.membershipSampleInterval", 1);

  /** Also determines how long leadership messages are remembered. */
  static final Key<Duration> LEADER_ALIVE_THRESHOLD =
      seconds("peer.gossip.election.leaderAliveThreshold", 10);

  static final Key<Duration> LEADER_ELECTION_DURATION =
      seconds("peer.gossip.election.leaderElectionDuration", 5);
  static final Key<Boolean> BLOCK_GOSSIP = bool("peer.deliveryclient.blockGossipEnabled", true);
  static final Key<Duration> ORDERER_FIRST_PAUSE =
      millis("peer.deliveryclient.minimalReconnectInterval", 100);

  /** The actual backoff never exceeds 30 seconds. */
  static final Key<Duration> ORDERER_LONGEST_PAUSE =
      seconds("peer.deliveryclient.reConnectBackoffThreshold", 3600);

  static final Key<Duration> ORDERER_GIVE_UP =
      seconds("peer.deliveryclient.reconnectTotalTimeThreshold", 3600);
  static final Key<Duration> ORDERER_CONNECTION_TIMEOUT =
      seconds("peer.deliveryclient.connTimeout", 3);
  static final Key<Duration> ORDERER_LAG_TIMEOUT =
      seconds("peer.deliveryclient.blockCensorshipTimeoutKey", 30);
  static final Key<List<AddressOverride>> ORDERER_ADDRESSES =
      key("peer.deliveryclient.addressOverrides", AddressOverride::parse, List.of());
  static final Key<Duration> ORDERER_KEEPALIVE_INTERVAL =
      seconds("peer.keepalive.deliveryClient.interval", 60);
  static final Key<Duration> ORDERER_KEEPALIVE_TIMEOUT =
      seconds("peer.keepalive.deliveryClient.timeout", 20);

  // ---- Gossip: blocks ----

  /** If unset or 0, stored blocks are limited only by size and age. Fabric's default is 10. */
  static final Key<Integer> MAX_BLOCK_COUNT = number("peer.gossip.maxBlockCountToStore", 0);

  private PeerKeys() {}

  /** Returns all keys in declaration order. */
  static List<Key<?>> all() {
    return List.copyOf(ALL);
  }

  // ---- Helpers for declaring keys ----

  private static <T> Key<T> register(Key<T> key) {
    ALL.add(key);
    return key;
  }

  /** Declares a key for which zero or an empty value selects the default. */
  private static <T> Key<T> key(String path, ValueParser<T> parser, T fallback) {
    return register(new Key<>(path, parser, fallback, true, true));
  }

  private static Key<String> text(String path, String fallback) {
    return key(path, ValueParser.TEXT, fallback);
  }

  private static Key<List<String>> paths(String path) {
    return key(path, ValueParser.PATHS, List.of());
  }

  private static Key<Boolean> bool(String path, boolean fallback) {
    return key(path, ValueParser.BOOLEAN, fallback);
  }

  /** A switch that a template's missing variable must not turn off. */
  private static Key<Boolean> protection(String path) {
    return key(path, ValueParser.EXPLICIT, false);
  }

  private static Key<Integer> number(String path, int fallback) {
    return key(path, ValueParser.COUNT, fallback);
  }

  private static Key<Long> size(String path, long fallback) {
    return key(path, ValueParser.SIZE, fallback);
  }

  private static Key<Endpoint> endpoint(String path) {
    return key(path, ValueParser.ENDPOINT, Endpoint.NONE);
  }

  private static Key<List<Endpoint>> endpoints(String path) {
    return key(path, ValueParser.ENDPOINTS, List.of());
  }

  private static Key<Duration> seconds(String path, long fallback) {
    return key(path, ValueParser.DURATION, ofSeconds(fallback));
  }

  private static Key<Duration> millis(String path, long fallback) {
    return key(path, ValueParser.DURATION, ofMillis(fallback));
  }

  /** Declares a duration for which zero does not select the default. */
  private static Key<Duration> duration(String path, Duration fallback) {
    return register(new Key<>(path, ValueParser.DURATION, fallback, false, true));
  }
}
