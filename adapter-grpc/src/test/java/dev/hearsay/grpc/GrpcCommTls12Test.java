// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import dev.hearsay.grpc.TransportSecurity.TlsVersion;

/** The contract over TLS 1.2. */
class GrpcCommTls12Test extends GrpcCommTest {

  @Override
  TlsVersion version() {
    return TlsVersion.V1_2;
  }
}
