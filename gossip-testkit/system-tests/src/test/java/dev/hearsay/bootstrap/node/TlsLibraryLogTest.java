// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.fixtures.LogCapture;
import dev.hearsay.grpc.GrpcComm;
import dev.hearsay.grpc.GrpcSettings;
import dev.hearsay.grpc.GrpcTransports;
import dev.hearsay.grpc.Listen;
import dev.hearsay.grpc.TransportSecurity.KeyFiles;
import dev.hearsay.grpc.TransportSecurity.MutualTls;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TlsLibraryLogTest {
  private static final String ED25519_AUTHORITY =
      """
      -----BEGIN CERTIFICATE-----
      MIIBMDCB46ADAgECAhQB4KzKucXHYSZh1LpGztA8MELXyzAFBgMrZXAwDTELMAkG
      A1UEAwwCY2EwIBcNMjYxMjIwMTY1MjI1WhgPMjEyNjExMjYxNjUyMjVaMA0xCzAJ
      BgNVBAMMAmNhMCowBQYDK2VwAyEADMrC2sBX1dLpLvXv1wrkg53Bh2MFBwJu99ou
      7DuwTFqjUzBRMB0GA1UdDgQWBBQ/zKc4SWYNQXIAoNPTpCqAEEHtlzAfBgNVHSME
      GDAWgBQ/zKc4SWYNQXIAoNPTpCqAEEHtlzAPBgNVHRMBAf8EBTADAQH/MAUGAytl
      cANBAPa7He4WP5qdb7S4+STpJv+b9qwCmZKzPsgFRMcBXSD2qxUzO6wbpHzHPnsb
      xZpoBVtdr+cd9h8ThYAzVVe/2gY=
      -----END CERTIFICATE-----
      """;

  @Test
  void useOfTheSlowerTlsLibraryIsLoggedOnce(@TempDir Path folder) {
    Path tls = new NodeFolder(folder).peer(0).tlsFolder();
    KeyFiles files = new KeyFiles(tls.resolve("server.crt"), tls.resolve("server.key"));
    GrpcSettings settings =
        GrpcSettings.defaults(
            new Listen.SharedServer(), MutualTls.of(files, List.of(tls.resolve("ca.crt"))));
    try (LogCapture log = new LogCapture("dev.hearsay.grpc");
        GrpcTransports transports = new GrpcTransports(1)) {
      GrpcComm comm = new GrpcComm(settings, transports);
      assertThat(log.contains("JDK's slower TLS", 1)).isFalse();

      comm.replaceTrusted(List.of(Bytes.utf8(ED25519_AUTHORITY)));
      comm.replaceTrusted(List.of(Bytes.utf8(ED25519_AUTHORITY)));

      assertThat(log.contains("JDK's slower TLS", 1)).isTrue();
      assertThat(log.contains("JDK's slower TLS", 2)).isFalse();
    }
  }
}
