// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.crypto.algorithm.Sm2;
import dev.hearsay.crypto.block.BlockHeadline;
import dev.hearsay.crypto.generate.CryptoGenerator;
import dev.hearsay.crypto.generate.GeneratedNetwork;
import dev.hearsay.crypto.generate.GeneratorSettings;
import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.crypto.generate.OrganizationPlan;
import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.wire.BlockHashes;
import dev.hearsay.wire.HashFunction;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class ChannelOrdererTest {

  static Stream<SignatureAlgorithm> algorithms() {
    return Stream.of(KeyAlgorithm.P256.algorithm(), new Sm2().algorithm());
  }

  @ParameterizedTest
  @MethodSource("algorithms")
  void blocksContinueTheGenesisBlock(SignatureAlgorithm algorithm, @TempDir Path folder) {
    GeneratedNetwork keys =
        new CryptoGenerator(Clock.systemUTC())
            .generate(
                new GeneratorSettings(
                    folder.resolve("keys"),
                    List.of(OrganizationPlan.of("Org1MSP", 1)),
                    List.of(OrganizationPlan.of("OrdererMSP", 1)),
                    KeyAlgorithm.P256,
                    List.of()),
                algorithm);
    HashFunction hash = SignatureProvider.select(ProviderPreference.AUTO).with(algorithm).hash();
    Supplier<ChannelOrderer> run =
        () ->
            new ChannelOrderer("mychannel", folder, keys, List.of(), Set.of(), algorithm, _ -> {});
    ChannelOrderer orderer = run.get();
    long number = orderer.nextBlock(Bytes.utf8("a"));
    ChannelOrderer ofNextRun = run.get();
    long next = ofNextRun.nextBlock(Bytes.utf8("b"));

    BlockLink genesis = BlockHashes.linkOf(orderer.block(0), hash);
    BlockLink first = BlockHashes.linkOf(orderer.block(number), hash);
    BlockLink second = BlockHashes.linkOf(ofNextRun.block(next), hash);

    assertThat(List.of(number, next)).containsExactly(1L, 2L);
    assertThat(first.previousHash()).isEqualTo(genesis.hash());
    assertThat(second.previousHash()).isEqualTo(first.hash());
    assertThat(BlockHeadline.of(orderer.block(0)).orElseThrow().hash()).isEqualTo(genesis.hash());
  }
}
