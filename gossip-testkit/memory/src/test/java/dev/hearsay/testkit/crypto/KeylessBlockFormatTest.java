// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.crypto;

import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.testkit.contracts.BlockFormatContract;

class KeylessBlockFormatTest extends BlockFormatContract {

  @Override
  protected BlockFormat format() {
    return new KeylessBlockFormat();
  }

  @Override
  protected Chain chain() {
    return KeylessChain.create(UPDATE_NUMBER, ORDINARY_NUMBER);
  }
}
