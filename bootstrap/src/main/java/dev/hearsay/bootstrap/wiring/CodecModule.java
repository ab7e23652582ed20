// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.wiring;

import com.google.inject.AbstractModule;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.wire.ProtobufCodec;

/** Binds the codec to Fabric's protobuf messages. */
public final class CodecModule extends AbstractModule {
  @Override
  protected void configure() {
    bind(MessageCodec.class).toInstance(new ProtobufCodec());
  }
}
