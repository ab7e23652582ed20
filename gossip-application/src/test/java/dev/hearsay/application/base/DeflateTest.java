// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.base;

import dev.hearsay.domain.port.Compressor;
import dev.hearsay.testkit.contracts.CompressorContract;

class DeflateTest extends CompressorContract {
  @Override
  protected Compressor compressor() {
    return new Deflate();
  }
}
