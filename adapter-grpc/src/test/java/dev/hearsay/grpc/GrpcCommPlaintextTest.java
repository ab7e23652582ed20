// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

/** The contract without TLS. */
class GrpcCommPlaintextTest extends GrpcCommTest {

  @Override
  protected boolean secured() {
    return false;
  }
}
