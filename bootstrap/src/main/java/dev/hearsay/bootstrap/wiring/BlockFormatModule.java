// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.wiring;

import com.google.inject.AbstractModule;
import dev.hearsay.application.privatedata.PrivateDataFormat;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.ledger.peer.FabricPrivateDataFormat;
import dev.hearsay.wire.config.FabricBlockFormat;

/** Binds the formats of blocks and private data to Fabric's protobuf definitions. */
final class BlockFormatModule extends AbstractModule {
  @Override
  protected void configure() {
    bind(BlockFormat.class).toInstance(new FabricBlockFormat());
    bind(PrivateDataFormat.class).toInstance(new FabricPrivateDataFormat());
  }
}
