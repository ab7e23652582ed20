// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.provider;

import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.port.MessageCodec;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;

/**
 * The configuration of a node, as seen by the plugins that create its adapters. Only Hearsay
 * implements this interface, so methods may be added to it.
 *
 * <p>An adapter that needs additional settings should read them from its own environment variables
 * or files.
 */
public interface ConfiguredNode {

  /** Returns the node's organization. */
  OrgId org();

  /**
   * Returns the directory that contains the node's certificate and its organization's CA
   * certificates.
   */
  Path mspFolder();

  /** Returns the directory that contains the private key for the node's certificate. */
  Path keystore();

  /** Returns the local address that the node listens on, or {@code 0.0.0.0} for all interfaces. */
  String listenHost();

  /** Returns the port that the node listens on, or 0 for any free port. */
  int listenPort();

  /** Returns the TLS files, or empty if TLS is disabled in the configuration. */
  Optional<TlsCredentials> tls();

  /** Returns the maximum size of a message that the node accepts from peers. */
  int maxMessageBytes();

  /** Returns the codec that encodes and decodes the node's messages. */
  MessageCodec codec();

  /** Returns the source of the current time. */
  InstantSource clock();

  /**
   * Returns the node's data directory, which no other node uses. The directory may not exist yet.
   */
  Path dataFolder();

  /** Returns the maximum number of bytes of private data that the node stores. */
  long maxPrivateDataBytes();
}
