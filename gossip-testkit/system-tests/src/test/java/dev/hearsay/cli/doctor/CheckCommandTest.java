// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.hearsay.bootstrap.Cli;
import dev.hearsay.bootstrap.Main;
import dev.hearsay.bootstrap.node.NodeFolder;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.fixtures.process.ChildProcess;
import dev.hearsay.fixtures.process.CommandResult;
import dev.hearsay.wire.BlockHashes;
import dev.hearsay.wire.common.Block;
import dev.hearsay.wire.common.BlockData;
import dev.hearsay.wire.common.BlockHeader;
import dev.hearsay.wire.msp.FabricMSPConfig;
import dev.hearsay.wire.msp.MSPConfig;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code hearsay check} says what {@code hearsay node} would be, or why it would not start. */
@Tag("slow")
class CheckCommandTest {
  @TempDir private Path temporary;
  private NodeFolder folder;

  @BeforeEach
  void generateKeys() {
    folder = new NodeFolder(temporary);
  }

  private CommandResult run(String command, String... options) {
    List<String> arguments =
        new ArrayList<>(List.of(command, "--config", folder.write("core.yaml").toString()));
    arguments.addAll(List.of(options));
    return Cli.run(arguments);
  }

  private void assertSameErrorAsNode(String expected, String... options) {
    CommandResult check = run("check", options);

    assertThat(check.err()).contains(expected);
    assertThat(check.exitCode()).isEqualTo(2);
    assertThat(check).isEqualTo(run("node", options));
  }

  @Test
  @Tag("smoke")
  void printsWhatTheNodeWouldBe() {
    folder
        .without("hearsay.adminAddress")
        .with("peer.gossip.externalEndpoint", "peer0.example:7051")
        .with("peer.gossip.bootstrap", "peer1.example:7051")
        .with("vm.endpoint", "unix:///var/run/docker.sock");

    CommandResult result = run("check", "--channel", folder.channel("mychannel"));

    assertThat(result.exitCode()).isZero();
    assertThat(result.out())
        .contains("peer0.org1 of Org1MSP")
        .contains(folder.value("peer.listenAddress"))
        .contains("127.0.0.1:9444 if it is free")
        .contains("peer0.example:7051")
        .contains("peer1.example:7051")
        .contains("mychannel, from block 0, with members Org1MSP, Org2MSP")
        .contains("enrollment, until 20")
        .contains("server TLS, until 20");
  }

  @Test
  void leavesTheFilesOfTheNodeAlone() {
    Path data = temporary.resolve("data");
    folder.with("peer.fileSystemPath", data.toString());

    assertThat(run("check", "--channel", folder.channel("mychannel")).exitCode()).isZero();

    assertThat(data).doesNotExist();
  }

  @Test
  void reportsUnusedKeysLikeTheNode() {
    folder.with("peer.gossip.nonBlockingCommitMode", "true");

    assertThat(run("check").err()).startsWith("hearsay: configured but not used by this version: ");
  }

  @Test
  @Tag("smoke")
  void wrongValuesAreErrorsLikeAtTheNode() {
    folder.with("peer.gossip.endpoint", "somewhere");

    assertSameErrorAsNode("peer.gossip.endpoint is 'somewhere'");
  }

  @Test
  void unknownAdaptersAreErrorsLikeAtTheNode() {
    folder.with("hearsay.transport", "pigeon");

    assertSameErrorAsNode("pigeon");
  }

  @Test
  void unusableKeysAreErrorsLikeAtTheNode() {
    folder.with("peer.tls.key.file", folder.peer(1).tlsFolder().resolve("server.key").toString());
    assertSameErrorAsNode("does not match the certificate");

    folder.with("peer.mspConfigPath", folder.peer(1).tlsFolder().toString());
    assertSameErrorAsNode(folder.peer(1).tlsFolder().toString());
  }

  @Test
  void unusableTlsFilesOfHttpServersAreErrorsLikeAtTheNode() {
    String key = folder.peer(1).tlsFolder().resolve("server.key").toString();
    folder
        .with("operations.listenAddress", "127.0.0.1:0")
        .with("operations.tls.enabled", "true")
        .with("operations.tls.cert.file", folder.value("peer.tls.cert.file"))
        .with("operations.tls.key.file", key);

    assertSameErrorAsNode("does not match the certificate");

    folder
        .without("operations.listenAddress")
        .with("hearsay.adminAddress", "127.0.0.1:0")
        .with("hearsay.adminTls", "true");
    assertSameErrorAsNode("does not match the certificate");
  }

  @Test
  void channelsThatCannotBeJoinedAreErrorsLikeAtTheNode() {
    String theirs = folder.channel("theirs", folder.secondOrgInChannel());
    assertSameErrorAsNode("Org1MSP is not a member of channel 'theirs'", "--channel", theirs);

    String channel = folder.channel("mychannel");
    assertSameErrorAsNode("specified twice", "--channel", channel, "--channel", channel);

    assertSameErrorAsNode(
        "channel bad cannot be joined",
        "--channel",
        folder.channel("bad", folder.secondOrgInChannel(), withoutAuthorities()));
  }

  /** Tutorials fetch block 0, which keeps the capabilities with which a channel began. */
  @Test
  void blockFromBeforeAnUpgradeIsAnErrorThatAsksForTheNewest() throws IOException {
    String channel = folder.channel("mychannel");
    Path file = Path.of(channel.substring(channel.indexOf('=') + 1));
    Block block = Block.parseFrom(Files.readAllBytes(file));
    String text = block.getData().getData(0).toString(StandardCharsets.ISO_8859_1);
    ByteString old =
        ByteString.copyFrom(
            text.replaceAll("V[23]_0", "V1_1").getBytes(StandardCharsets.ISO_8859_1));
    Bytes hash = BlockHashes.dataHash(List.of(Bytes.wrap(old.toByteArray())));
    BlockHeader header =
        block.getHeader().toBuilder().setDataHash(ByteString.copyFrom(hash.toArray())).build();
    Files.write(
        file,
        block.toBuilder()
            .setHeader(header)
            .setData(BlockData.newBuilder().addData(old))
            .build()
            .toByteArray());

    assertSameErrorAsNode(
        "older than V1_4_3; specify the latest configuration block", "--channel", channel);
  }

  /** The length of a file is no reason to reserve memory for it. */
  @Test
  void channelFileThatDoesNotFitIntoMemoryIsAnError() throws IOException, InterruptedException {
    Path large = temporary.resolve("large.block");
    try (RandomAccessFile file = new RandomAccessFile(large.toFile(), "rw")) {
      file.setLength(99_000_000);
    }
    CommandResult check =
        ChildProcess.jvm(Main.class, "-Xmx64m")
            .arguments("check", "--config", folder.write("core.yaml").toString())
            .arguments("--channel", "mychannel=" + large)
            .run();

    assertThat(check.text())
        .contains("hearsay: " + large + ": larger than 7 MB", "-Xmx")
        .doesNotContain("OutOfMemoryError");
    assertThat(check.exitCode()).isEqualTo(2);
  }

  private static Organization withoutAuthorities() {
    MSPConfig msp =
        MSPConfig.newBuilder()
            .setConfig(FabricMSPConfig.newBuilder().setName("Org1MSP").build().toByteString())
            .build();
    return new Organization(
        new OrgId("Org1MSP"), Bytes.wrap(msp.toByteArray()), List.of(), List.of());
  }
}
