// SPDX-License-Identifier: Apache-2.0

package example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.crypto.generate.CryptoGenerator;
import dev.hearsay.crypto.generate.GeneratedNetwork;
import dev.hearsay.crypto.generate.GeneratorSettings;
import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.crypto.generate.OrganizationPlan;
import dev.hearsay.crypto.msp.ChannelOrganizations;
import dev.hearsay.domain.config.ChannelLevel;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.wire.config.GenesisBlocks;
import dev.hearsay.wire.config.NewChannel;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class TwoNodesTest {

  @Test
  void oneNodeReceivesTheBlocksOfTheOther(@TempDir Path folder) throws Exception {
    createChannel(folder.resolve("mychannel.block"), generateKeys(folder.resolve("keys")));

    PrintStream terminal = System.out;
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    System.setOut(new PrintStream(output, true));
    try {
      TwoNodes.main(new String[] {folder.toString()});
    } finally {
      System.setOut(terminal);
    }

    assertEquals(
        List.of("received block 1", "received block 2", "received block 3"),
        output.toString().lines().map(line -> line.replaceFirst("localhost:\\d+ ", "")).toList());
  }

  /** Generates keys, like {@code hearsay crypto generate}. */
  private static GeneratedNetwork generateKeys(Path folder) {
    return new CryptoGenerator(Clock.systemUTC())
        .generate(
            new GeneratorSettings(
                folder,
                List.of(OrganizationPlan.of("Org1MSP", 2)),
                List.of(OrganizationPlan.of("OrdererMSP", 1)),
                KeyAlgorithm.P256,
                List.of("localhost")));
  }

  /** Creates a genesis block, like {@code hearsay channel create}. */
  private static void createChannel(Path file, GeneratedNetwork keys) throws IOException {
    GeneratedNetwork.Organization org = keys.peerOrganizations().getFirst();
    GeneratedNetwork.Organization orderers = keys.ordererOrganizations().getFirst();
    Path certificate = orderers.nodes().getFirst().tlsFolder().resolve("server.crt");
    NewChannel channel =
        new NewChannel(
            ChannelId.of("mychannel"),
            ChannelLevel.V3_0,
            List.of(ChannelOrganizations.read(org.mspFolder(), "Org1MSP", List.of())),
            List.of(
                new NewChannel.Ordering(
                    ChannelOrganizations.read(orderers.mspFolder(), "OrdererMSP", List.of()),
                    List.of(
                        new NewChannel.Orderer(
                            Endpoint.parse("localhost:7050"),
                            Bytes.wrap(Files.readAllBytes(certificate)))))));
    Bytes block = GenesisBlocks.write(channel, Instant.now(), Bytes.utf8("a nonce"));
    Files.write(file, block.toArray());
  }
}
