// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import dev.hearsay.grpc.TransportSecurity.TlsVersion;
import org.junit.jupiter.api.Tag;

/** The contract over TLS 1.2. */
@Tag("nightly")
class GrpcCommTls12Test extends GrpcCommTest {

  @Override
  TlsVersion version() {
    return TlsVersion.V1_2;
  }
}
