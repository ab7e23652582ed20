// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.hearsay.application.service.Await;
import dev.hearsay.bootstrap.Cli;
import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.bootstrap.configuration.DataDirectory;
import dev.hearsay.bootstrap.configuration.PeerSettingsReader;
import dev.hearsay.cli.client.AdminClient;
import dev.hearsay.cli.node.NodeOptions;
import dev.hearsay.domain.event.GossipEvent.LeaderChanged;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.fixtures.LogCapture;
import dev.hearsay.fixtures.NewConfigurations;
import dev.hearsay.fixtures.process.CommandResult;
import dev.hearsay.ledger.peer.ChannelFile;
import dev.hearsay.testkit.memory.RecordingMetrics;
import dev.hearsay.wire.HashFunctions;
import dev.hearsay.wire.common.ConfigGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests how a running node joins and leaves channels, by command and from its channel directory.
 */
@Tag("slow")
class JoinAndLeaveTest extends NodeFixture {

  private Endpoint admin;
  private ChannelFile genesis;
  private Path directory;

  @BeforeEach
  void configure() {
    admin = chooseAdminAddress();
    genesis = genesis("mychannel");
    directory = temporary.resolve("blocks");
  }

  private CommandResult run(String... command) {
    return Cli.run(Stream.concat(Stream.of(command), Stream.of("--admin", admin.text())).toList());
  }

  private CommandResult join(Path file) {
    return run("channel", "join", file.toString());
  }

  private CommandResult leave(String channel) {
    return run("channel", "leave", channel);
  }

  private static List<String> channelsOf(NodeProcess node) {
    return node.service().view().channels().stream()
        .filter(channel -> !channel.left())
        .map(channel -> channel.channel().toString())
        .toList();
  }

  private static void awaitChannels(NodeProcess node, String... channels) {
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() -> assertThat(channelsOf(node)).containsExactlyInAnyOrder(channels));
  }

  private static long sequenceOf(NodeProcess node) {
    return channelOf(node).config().sequence();
  }

  private static void assertRefused(CommandResult result, int exitCode, String reason) {
    assertThat(result.exitCode()).as(result.text()).isEqualTo(exitCode);
    assertThat(result.err()).contains(reason).hasLineCount(1);
  }

  /** Writes the configuration block that follows another one. */
  private ChannelFile after(ChannelFile last, UnaryOperator<ConfigGroup.Builder> change)
      throws IOException {
    Bytes block =
        ordererAfter(last)
            .configuring(NewConfigurations.after(last.block(), change, folder.administrators()))
            .serialized();
    return ChannelFile.read(
        Files.write(temporary.resolve("config" + last.number()), block.toArray()),
        HashFunctions.NONE);
  }

  static ConfigGroup.Builder withoutFirstOrg(ConfigGroup.Builder root) {
    return root.putGroups(
        "Application",
        root.getGroupsOrThrow("Application").toBuilder().removeGroups("Org1MSP").build());
  }

  // ---- Commands

  @Test
  @Tag("smoke")
  void joinAndLeaveSurviveRestartsAndRejoiningResumes() {
    try (NodeProcess node = start()) {
      assertThat(node.hasChannels()).isFalse();
      assertThat(join(genesis.file()).out()).contains("mychannel: joined");
      assertThat(publish(admin, 3).text()).contains("next block number 4");
    }
    try (NodeProcess node = start()) {
      assertThat(run("channels").out()).containsPattern("mychannel +.this node. +4");
      assertThat(leave("mychannel").out()).contains("mychannel: left");
      assertThat(channelsOf(node)).isEmpty();
      assertThat(publish(admin, 1).text()).contains("has not joined");
    }
    try (NodeProcess node = start()) {
      assertThat(channelsOf(node)).isEmpty();
      assertThat(join(genesis.file()).exitCode()).isZero();
      assertThat(publish(admin, 1).text()).contains("next block number 5");
      assertThat(leave("mychannel").exitCode()).isZero();
      assertThat(join(genesis.file()).exitCode()).isZero();
      assertThat(publish(admin, 1).text()).contains("next block number 6");
    }
  }

  @Test
  void leaveOverridesTheConfigurationUntilTheNextJoin() throws IOException {
    folder.with("hearsay.channelDirectory", "blocks");
    Files.copy(genesis("listed").file(), Files.createDirectory(directory).resolve("listed"));
    try (NodeProcess _ = start(genesis, genesis("other"))) {
      assertThat(leave("mychannel").exitCode()).isZero();
      assertThat(leave("listed").exitCode()).isZero();
    }
    try (LogCapture log = new LogCapture("hearsay.node");
        NodeProcess node = start(genesis, genesis("other"))) {
      assertThat(channelsOf(node)).containsExactly("other");
      assertThat(log.lines()).filteredOn(line -> line.startsWith("WARN ignoring")).hasSize(2);
      assertThat(join(genesis.file()).exitCode()).isZero();
    }
    try (NodeProcess node = start(genesis)) {
      assertThat(channelsOf(node)).containsExactly("mychannel");
    }
  }

  @Test
  void commandsCanBeRepeated() {
    try (NodeProcess _ = start(genesis)) {
      assertThat(join(genesis.file()).out()).contains("already joined");
    }
    try (NodeProcess node = start()) {
      assertThat(channelsOf(node)).containsExactly("mychannel");
      assertThat(leave("mychannel").exitCode()).isZero();
      assertThat(leave("mychannel").out()).contains("already left");
    }
  }

  @Test
  void refusedCommandsChangeNothing() {
    try (NodeProcess node = start(genesis)) {
      assertRefused(leave("typo"), 1, "has not joined channel 'typo'");
      assertRefused(leave("../owner"), 2, "not a valid channel name");
      assertRefused(join(folder.write("core.yaml")), 2, "not a block");
      try (AdminClient client = new AdminClient(admin)) {
        assertThatThrownBy(() -> client.join(CHANNEL, Bytes.utf8("text")))
            .hasMessageContaining("not a block");
        assertThatThrownBy(() -> client.join(ChannelId.of("other"), genesis.block()))
            .hasMessageContaining("belongs to channel 'mychannel'");
      }
      assertThat(channelsOf(node)).containsExactly("mychannel");
    }
    try (NodeProcess node = start()) {
      assertThat(channelsOf(node)).isEmpty();
    }
  }

  private Path storedCommands() {
    return DataDirectory.channels(
        new PeerSettingsReader().read(folder.write("core.yaml")).privateData().folder());
  }

  @Test
  void commandThatCannotBeStoredFails() throws IOException {
    try (NodeProcess node = start(genesis)) {
      Files.createDirectories(storedCommands().resolve("command.part"));

      assertRefused(join(genesis("other").file()), 1, "would not survive a restart");
      assertRefused(leave("mychannel"), 1, "would not survive a restart");
      assertThat(channelsOf(node)).containsExactly("mychannel");
    }
  }

  @Test
  void damagedStoredBlockCostsOnlyItsChannel() throws IOException {
    try (NodeProcess _ = start()) {
      join(genesis.file());
      join(genesis("other").file());
    }
    Files.write(storedCommands().resolve("mychannel.block"), new byte[10]);

    try (LogCapture log = new LogCapture("hearsay.node");
        NodeProcess node = start()) {
      assertThat(channelsOf(node)).containsExactly("other");
      assertThat(log.lines())
          .anyMatch(line -> line.matches("WARN not joining with .*mychannel.block: .*"));
      assertThat(join(genesis.file()).out()).contains("mychannel: joined");
    }
  }

  @Test
  void blockLogAdmitsNoOtherChannel() {
    try (NodeProcess _ = start(withBlockLog(genesis, temporary.resolve("log")))) {
      leave("mychannel");

      assertRefused(join(genesis("other").file()), 1, "--block-log");
      assertThat(join(genesis.file()).exitCode()).isZero();
    }
  }

  @Test
  void newerBlockFromACommandReplacesTheConfiguredOne() throws IOException {
    folder.with("hearsay.ledger", "off");
    try (NodeProcess _ = start(genesis)) {
      leave("mychannel");
      join(after(genesis, NewConfigurations::addPolicy).file());
    }
    try (NodeProcess node = start(genesis)) {
      assertThat(sequenceOf(node)).isEqualTo(genesis.config().sequence() + 1);
    }
  }

  @Test
  void organizationThatWasRemovedCanJoinWithTheBlockThatAddsItAgain() throws Exception {
    ChannelFile removal = after(genesis, JoinAndLeaveTest::withoutFirstOrg);
    ChannelFile addition = after(removal, NewConfigurations.withMembersOf(genesis.file()));
    try (NodeProcess node = start(genesis);
        AdminClient client = new AdminClient(admin)) {
      client.publish(CHANNEL, removal.block());
      awaitChannels(node);

      assertThat(join(addition.file()).out()).contains("mychannel: joined");
      assertThat(sequenceOf(node)).isEqualTo(addition.config().sequence());
    }
  }

  @Test
  void blockThatPredatesTheOrganizationLeavesTheNodeWaiting() throws IOException {
    folder.with("peer.gossip.bootstrap", "127.0.0.1:" + TestPorts.next());
    try (NodeProcess node = start()) {
      CommandResult result = join(after(genesis, JoinAndLeaveTest::withoutFirstOrg).file());

      assertThat(result.exitCode()).as(result.text()).isZero();
      assertThat(result.out()).startsWith("mychannel: waiting for a block that adds");
      assertThat(channelsOf(node)).isEmpty();
      assertThat(run("channels").out()).contains("mychannel");
      assertThat(leave("mychannel").out()).contains("mychannel: left");
    }
  }

  @Test
  void failedJoinKeepsAChannelThatIsWaitingForReadmission() throws Exception {
    ChannelFile removal = after(genesis, JoinAndLeaveTest::withoutFirstOrg);
    try (NodeProcess node = start(genesis);
        AdminClient client = new AdminClient(admin)) {
      client.publish(CHANNEL, removal.block());
      awaitChannels(node);
      Files.createDirectories(storedCommands().resolve("command.part"));

      assertRefused(join(genesis.file()), 1, "would not survive a restart");
      assertThat(run("channels").out()).contains("mychannel");
    }
  }

  @Test
  void blockOfAnotherChannelWithTheSameNameIsRefused() {
    Path other = temporary.resolve("namesake");
    ChannelFile.create(other, folder.newChannel("mychannel", folder.firstOrgInChannel()));
    try (NodeProcess _ = start(genesis)) {
      assertRefused(join(other), 1, "already in a different channel named 'mychannel'");
    }
  }

  @Test
  void configuredFileCanBeOverwrittenWithTheBlockForAJoin() throws IOException {
    Bytes newer = after(genesis, NewConfigurations::addPolicy).block();
    try (NodeProcess _ = start(genesis)) {
      Files.write(genesis.file(), newer.toArray());

      assertThat(join(genesis.file()).text()).contains("mychannel: joined");
    }
  }

  @Test
  void commandsCarryOverToANodeWithRenewedCertificates() throws Exception {
    try (NodeProcess node = start(genesis("old"))) {
      join(genesis.file());
      leave("old");

      RenewedFiles.renewIdentity(folder.peer(0), folder.firstOrg());
      Await.result(node.renew(), TIMEOUT);

      assertThat(channelsOf(node)).containsExactly("mychannel");
      assertThat(join(genesis("new").file()).exitCode()).isZero();
      assertThat(leave("mychannel").exitCode()).isZero();
      assertThat(channelsOf(node)).containsExactly("new");
    }
  }

  @Test
  void joinedChannelHasAnElectionAnOrdererAndMetricsUntilItIsLeft() {
    int metrics = TestPorts.next();
    folder.with("metrics.address", "127.0.0.1:" + metrics);
    useSilentOrderer();
    electQuickly();
    RecordingMetrics events = new RecordingMetrics();
    try (NodeProcess _ = start(NodeOptions.joining(List.of()), events)) {
      for (int round = 0; round < 2; round++) {
        join(genesis.file());
        await()
            .atMost(TIMEOUT)
            .until(
                () -> run("channels").out().contains("mychannel receives no blocks from orderers"));
        assertThat(ScrapedMetrics.of(metrics).value("gossip_state_height", "channel", "mychannel"))
            .isOne();

        leave("mychannel");
        assertThat(events.events(LeaderChanged.class))
            .endsWith(new LeaderChanged(CHANNEL, true), new LeaderChanged(CHANNEL, false));
        assertThat(run("channels").out()).doesNotContain("mychannel");
      }
      join(genesis("other").file());
      assertThat(ScrapedMetrics.of(metrics).valuesOf("gossip_state_height", "channel"))
          .containsExactly("other");
    }
  }

  // ---- The channel directory

  @Test
  void blocksAreJoinedAsTheyAppearAndABadFileIsReportedOnce() throws IOException {
    folder.with("hearsay.channelDirectory", "blocks");
    try (LogCapture log = new LogCapture("hearsay.node");
        NodeProcess node = start()) {
      Files.writeString(Files.createDirectory(directory).resolve("README"), "not a block");
      Files.copy(genesis.file(), directory.resolve("first"));
      awaitChannels(node, "mychannel");
      awaitLog(log, "README", 1);

      Files.delete(directory.resolve("first"));
      Files.copy(genesis("other").file(), directory.resolve("second"));
      awaitChannels(node, "mychannel", "other");

      assertThat(publish(admin, 1).text()).contains("next block number 2");
      assertThat(log.lines())
          .filteredOn(line -> line.contains("[mychannel] come from other peers only"))
          .hasSize(1);
      assertThat(log.lines()).filteredOn(line -> line.startsWith("WARN not joining")).hasSize(1);
    }
    try (NodeProcess node = start()) {
      assertThat(channelsOf(node)).containsExactly("other");
    }
  }

  @Test
  void newestOfSeveralBlocksIsUsed() throws IOException {
    folder.with("hearsay.channelDirectory", "blocks");
    Files.copy(genesis.file(), Files.createDirectory(directory).resolve("a"));
    Files.copy(after(genesis, NewConfigurations::addPolicy).file(), directory.resolve("b"));
    Files.copy(genesis.file(), directory.resolve("c"));

    try (LogCapture log = new LogCapture("hearsay.node");
        NodeProcess node = start()) {
      assertThat(sequenceOf(node)).isEqualTo(genesis.config().sequence() + 1);
      assertThat(log.lines()).noneMatch(line -> line.contains("not joining"));
    }
  }

  @Test
  void stoppedChannelIsJoinedAgainWhenANewerBlockAppears() throws Exception {
    folder.with("hearsay.channelDirectory", "blocks");
    Files.copy(genesis.file(), Files.createDirectory(directory).resolve("a"));
    ChannelFile removal = after(genesis, JoinAndLeaveTest::withoutFirstOrg);
    ChannelFile addition = after(removal, NewConfigurations.withMembersOf(genesis.file()));
    try (NodeProcess node = start();
        AdminClient client = new AdminClient(admin)) {
      client.publish(CHANNEL, removal.block());
      awaitChannels(node);

      Files.copy(addition.file(), directory.resolve("b"));

      awaitChannels(node, "mychannel");
      assertThat(sequenceOf(node)).isEqualTo(addition.config().sequence());
    }
  }

  @Test
  void fileAsChannelDirectoryIsAConfigurationError() {
    folder.with("hearsay.channelDirectory", "mychannel.block");

    assertRefused(Cli.run("check", "--config", config()), 2, "a file, not a directory");
  }

  @Test
  void blockOfAnotherChannelWithTheSameNameIsReported() throws IOException {
    folder.with("hearsay.channelDirectory", "blocks");
    Files.copy(genesis.file(), Files.createDirectory(directory).resolve("a"));
    ChannelFile.create(
        directory.resolve("b"), folder.newChannel("mychannel", folder.firstOrgInChannel()));

    try (LogCapture log = new LogCapture("hearsay.node");
        NodeProcess node = start()) {
      assertThat(channelOf(node).config()).isEqualTo(genesis.config());
      assertThat(log.contains("not joining with " + directory.resolve("b"), 1)).isTrue();
    }
  }

  @Test
  void checkAndDoctorSeeTheChannelsOfTheRunningNode() throws IOException {
    folder.with("hearsay.channelDirectory", "blocks");
    Files.copy(genesis("listed").file(), Files.createDirectory(directory).resolve("listed"));
    Files.writeString(directory.resolve("README"), "not a block");
    useSilentOrderer();
    String config = config();
    try (NodeProcess _ = start(genesis("gone"))) {
      join(genesis.file());
      leave("gone");

      assertThat(Cli.run("check", "--config", config, "--channel", folder.channel("gone")).out())
          .contains("mychannel, from block 0", "listed, from block 0")
          .doesNotContain("gone, from");
      assertThat(Cli.run("doctor", "--config", config).out())
          .contains("join-block-unusable", "README: contains text");
    }
  }
}
