// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.wiring;

import com.google.inject.AbstractModule;
import com.google.inject.Provides;
import com.google.inject.Singleton;
import dev.hearsay.application.privatedata.PrivateDataFormat;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.wire.ProtobufCodec;
import dev.hearsay.wire.config.FabricBlockFormat;

/** Binds the formats of messages, blocks and private data to Fabric's protobuf definitions. */
public final class CodecModule extends AbstractModule {
  @Provides
  @Singleton
  MessageCodec codec() {
    return new ProtobufCodec();
  }

  @Provides
  @Singleton
  BlockFormat blocks() {
    return new FabricBlockFormat();
  }

  @Provides
  @Singleton
  PrivateDataFormat privateData() {
    return new FabricPrivateDataFormat();
  }
}
