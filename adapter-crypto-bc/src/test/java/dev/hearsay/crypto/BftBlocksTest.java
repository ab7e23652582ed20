// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.hearsay.crypto.fixture.Providers;
import dev.hearsay.domain.config.Consenter;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.wire.common.Block;
import dev.hearsay.wire.common.Metadata;
import dev.hearsay.wire.common.MetadataSignature;
import dev.hearsay.wire.config.ConfigBlocks;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/**
 * Verifies a block of four Byzantine fault tolerant orderers of Fabric v3.1.5 with the genesis
 * block of their channel. Three of them signed it by consenter number, and three signatures are
 * required.
 */
final class BftBlocksTest {

  private final ChannelMspManager channel =
      ChannelMspManager.of(
          ConfigBlocks.read(resource("genesis")).orElseThrow(), new MspPool(Providers.AUTO), 100);
  private final Bytes block = resource("1");

  private static Bytes resource(String name) {
    String file = "/fabric-v3.1.5-bft-" + name + ".block";
    try (InputStream in =
        Objects.requireNonNull(BftBlocksTest.class.getResourceAsStream(file), file)) {
      return Bytes.wrap(in.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Verifies the block with other signatures. */
  private BlockVerdict verify(List<MetadataSignature> signatures) throws IOException {
    Block.Builder changed = Block.parseFrom(block.toArray()).toBuilder();
    Metadata metadata =
        metadata().toBuilder().clearSignatures().addAllSignatures(signatures).build();
    changed.getMetadataBuilder().setMetadata(0, metadata.toByteString());
    return channel.blocks().verify(1, Bytes.wrap(changed.build().toByteArray()));
  }

  private Metadata metadata() throws IOException {
    return Metadata.parseFrom(Block.parseFrom(block.toArray()).getMetadata().getMetadata(0));
  }

  @Test
  void consentersAreReadFromTheGenesisBlock() {
    assertThat(ConfigBlocks.read(resource("genesis")).orElseThrow().rules().consenters())
        .extracting(Consenter::number)
        .containsExactly(1, 2, 3, 4);
  }

  @Test
  void blockSignedByAQuorumIsValid() {
    assertThat(channel.blocks().verify(1, block)).isInstanceOf(BlockVerdict.Valid.class);
    assertThat(channel.blocks().verify(2, block)).isInstanceOf(BlockVerdict.Refused.class);
  }

  @Test
  void blockWithoutAQuorumIsRejected() throws IOException {
    List<MetadataSignature> signatures = metadata().getSignaturesList();

    assertThat(signatures).hasSize(3);
    assertThat(verify(signatures)).isInstanceOf(BlockVerdict.Valid.class);
    assertThat(verify(signatures.subList(0, 2))).isInstanceOf(BlockVerdict.Refused.class);
    assertThat(verify(List.of(signatures.getFirst(), signatures.getFirst(), signatures.getLast())))
        .isInstanceOf(BlockVerdict.Refused.class);
  }

  @Test
  void signatureUnderTheNumberOfAnotherConsenterIsInvalid() throws IOException {
    List<MetadataSignature> signatures = metadata().getSignaturesList();
    ByteString otherNumber = signatures.get(1).getIdentifierHeader();
    MetadataSignature renumbered =
        signatures.getFirst().toBuilder().setIdentifierHeader(otherNumber).build();

    assertThat(verify(List.of(renumbered, signatures.get(1), signatures.get(2))))
        .isInstanceOf(BlockVerdict.Refused.class);
  }
}
