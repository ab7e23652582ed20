// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import dev.hearsay.domain.port.Compressor;
import dev.hearsay.testkit.contracts.CompressorContract;

class ZeroRunCompressorTest extends CompressorContract {
  @Override
  protected Compressor compressor() {
    return new ZeroRunCompressor();
  }
}
