// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import org.junit.jupiter.api.Tag;

/** The contract without TLS. */
@Tag("slow")
class GrpcCommPlaintextTest extends GrpcCommTest {

  @Override
  protected boolean secured() {
    return false;
  }
}
