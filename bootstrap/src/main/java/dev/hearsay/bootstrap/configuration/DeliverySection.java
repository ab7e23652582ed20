// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.configuration;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.domain.election.ElectionSettings;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.peer.delivery.DeliverySettings;
import dev.hearsay.grpc.GrpcOrdererSettings;
import dev.hearsay.grpc.TransportSecurity;
import dev.hearsay.peer.delivery.DeliveryClientSettings;
import dev.hearsay.peer.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.peer.delivery.DeliveryClientSettings.OrdererOverride;
import dev.hearsay.pki.TlsFileReader;
import dev.hearsay.wire.der.PemFile;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads whether and how a node fetches blocks from orderers: {@code peer.gossip.orgLeader}, {@code
 * peer.gossip.useLeaderElection}, {@code peer.gossip.election} and {@code peer.deliveryclient}.
 */
final class DeliverySection {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  private final ConfigValues values;

  DeliverySection(ConfigValues values) {
    this.values = values;
  }

  /**
   * Reads the settings.
   *
   * @throws SetupException if a value is malformed, or keys contradict each other
   * @throws IllegalArgumentException if a value is out of range
   */
  DeliveryClientSettings read() {
    return new DeliveryClientSettings(
        leadership(),
        new ElectionSettings(
            values.get(PeerKeys.STARTUP_GRACE_PERIOD),
            values.get(PeerKeys.MEMBERSHIP_SAMPLE_INTERVAL),
            values.get(PeerKeys.LEADER_ALIVE_THRESHOLD),
            values.get(PeerKeys.LEADER_ELECTION_DURATION)),
        new DeliverySettings(
            values.get(PeerKeys.ORDERER_FIRST_PAUSE),
            values.get(PeerKeys.ORDERER_LONGEST_PAUSE),
            values.get(PeerKeys.ORDERER_CONNECTION_TIMEOUT),
            values.get(PeerKeys.ORDERER_GIVE_UP),
            values.get(PeerKeys.ORDERER_LAG_TIMEOUT)),
        values.get(PeerKeys.ORDERER_ADDRESSES).stream().flatMap(this::override).toList(),
        values.get(PeerKeys.BLOCK_GOSSIP));
  }

  /**
   * Reads the settings for orderer connections, which are secured in the same way as peer
   * connections.
   */
  GrpcOrdererSettings transport(TransportSecurity security) {
    return new GrpcOrdererSettings(
        security,
        values.get(PeerKeys.ORDERER_CONNECTION_TIMEOUT),
        values.get(PeerKeys.ORDERER_KEEPALIVE_INTERVAL),
        values.get(PeerKeys.ORDERER_KEEPALIVE_TIMEOUT));
  }

  private Leadership leadership() {
    boolean elected = values.get(PeerKeys.USE_LEADER_ELECTION);
    if (!values.get(PeerKeys.ORG_LEADER)) {
      return elected ? Leadership.ELECTED : Leadership.NONE;
    }
    if (elected) {
      throw values.invalid(
          PeerKeys.ORG_LEADER,
          PeerKeys.USE_LEADER_ELECTION.path() + " is also true",
          "set one of them to false");
    }
    return Leadership.STATIC;
  }

  /**
   * Converts an override. As in Fabric, an override whose CA certificates are missing is skipped
   * with a warning.
   */
  private Stream<OrdererOverride> override(AddressOverride written) {
    Endpoint to = endpoint(written.to());
    List<Bytes> caCertificates = caCertificates(written.caCertsFile());
    if (caCertificates.isEmpty() && !written.caCertsFile().isEmpty()) {
      LOG.warn(
          "orderer {} is contacted at its original address instead of {}: there is no certificate"
              + " in {}",
          written.from(),
          to,
          values.resolve(written.caCertsFile()));
      return Stream.empty();
    }
    return Stream.of(new OrdererOverride(new Endpoint(written.from()), to, caCertificates));
  }

  private Endpoint endpoint(String text) {
    Endpoint endpoint = new Endpoint(text);
    if (!endpoint.isDialable()) {
      throw values.invalid(
          PeerKeys.ORDERER_ADDRESSES,
          "'" + text + "' is not host:port with a port from 1 to 65535",
          "use an address such as orderer0.example:7050");
    }
    return endpoint;
  }

  /**
   * Reads the CA certificates. A relative path is also resolved against the working directory,
   * because that is where Fabric looks for the file.
   */
  private List<Bytes> caCertificates(String file) {
    return Stream.of(values.resolve(file), Path.of(file))
        .map(PemFile::read)
        .filter(DeliverySection::hasCertificate)
        .limit(1)
        .toList();
  }

  private static boolean hasCertificate(Bytes file) {
    try {
      return !TlsFileReader.parse(file).isEmpty();
    } catch (CertificateException damaged) {
      return false;
    }
  }
}
