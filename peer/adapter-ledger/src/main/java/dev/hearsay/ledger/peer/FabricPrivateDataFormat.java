// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.ledger.peer;

import dev.hearsay.application.privatedata.PrivateDataFormat;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.config.CollectionConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.TransientStore.WriteSets;
import dev.hearsay.wire.FabricWriteSets;
import dev.hearsay.wire.TransactionIds;
import dev.hearsay.wire.config.CollectionConfigs;
import java.util.List;
import java.util.Optional;

/** Reads private data in Fabric's format. */
@InternalApi
public final class FabricPrivateDataFormat implements PrivateDataFormat {
  @Override
  public Optional<CollectionConfig> collection(Bytes configs, String name) {
    return CollectionConfigs.find(configs, name);
  }

  @Override
  public List<String> txIds(Bytes block) {
    return TransactionIds.in(block);
  }

  @Override
  public WriteSets writeSets() {
    return new FabricWriteSets();
  }
}
