// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.cli.node;

import dev.hearsay.application.base.ListenAddress;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.provider.TlsCredentials;
import dev.hearsay.peer.NodeEndpoints;
import dev.hearsay.peer.admin.AdminSettings;
import dev.hearsay.peer.delivery.DeliveryClientSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The part of a node's configuration that {@code check} and {@code doctor} examine.
 *
 * @param org the node's organization
 * @param mspFolder the node's MSP directory
 * @param certificates the node's own certificates, excluding any that are unreadable
 * @param listen the address on which the node listens for peers
 * @param endpoints the node's own endpoints and its bootstrap peers
 * @param tls the TLS files, or null if TLS is off
 * @param verifiesClients whether clients need a TLS certificate from a trusted CA
 * @param dialTimeout how long the node waits for a connection to a peer
 * @param maxMessageBytes the configured size limit for received messages
 * @param pingInterval the interval of the keepalive pings that the node sends
 * @param minPingInterval the shortest such interval that the node allows, or zero if it allows any
 * @param delivery whether and how the node fetches blocks from orderers
 * @param admin the settings of the admin API
 */
public record NodeProfile(
    OrgId org,
    Path mspFolder,
    List<LocalCertificate> certificates,
    ListenAddress listen,
    NodeEndpoints endpoints,
    @Nullable TlsCredentials tls,
    boolean verifiesClients,
    Duration dialTimeout,
    int maxMessageBytes,
    Duration pingInterval,
    Duration minPingInterval,
    DeliveryClientSettings delivery,
    AdminSettings admin) {
  /** Makes an unmodifiable copy of the list. */
  public NodeProfile {
    certificates = List.copyOf(certificates);
  }
}
