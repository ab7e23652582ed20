// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/** The contract over TLS 1.2. Nodes have separate client certificates. */
class GrpcCommTls12Test extends GrpcCommContract {

  private static TestAuthority authority;

  @BeforeAll
  static void createAuthority(@TempDir Path folder) {
    authority = new TestAuthority(folder, "authority");
  }

  @Override
  TransportSecurity security(String name) {
    return new TransportSecurity.MutualTls(
        authority.issue(name, TestNodes.HOST),
        authority.issue(name + "-client"),
        List.of(authority.root()),
        new TransportSecurity.ClientAuth.HashOnly(),
        List.of(TransportSecurity.TlsVersion.V1_2));
  }
}
