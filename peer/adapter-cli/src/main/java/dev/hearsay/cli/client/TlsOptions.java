// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.client;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.pki.PemSslContext;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The command-line options that specify the files for connecting to an admin API over TLS. */
public final class TlsOptions {
  @Option(
      names = "--tls-cert",
      paramLabel = "FILE",
      required = true,
      description = "the client certificate, for nodes that use hearsay.adminTls")
  private Path certificate = Path.of("");

  @Option(
      names = "--tls-key",
      paramLabel = "FILE",
      required = true,
      description = "the private key of the client certificate")
  private Path key = Path.of("");

  @Option(
      names = "--tls-root",
      paramLabel = "FILE",
      required = true,
      description = "the certificate of the CA that issued the nodes' certificates")
  private Path root = Path.of("");

  /**
   * Creates a client for a node.
   *
   * @param tls the TLS options, or null if the node does not use TLS
   * @throws dev.hearsay.domain.port.CommException if a file cannot be used
   */
  public static AdminClient connect(Endpoint node, @Nullable TlsOptions tls) {
    return tls == null
        ? new AdminClient(node)
        : new AdminClient(node, PemSslContext.of(tls.certificate, tls.key, List.of(tls.root)));
  }
}
