// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.bootstrap.Main;
import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.cli.client.AdminClient;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code hearsay publish} and {@code hearsay node --tail} as an operator uses them together. */
@Timeout(300)
@Tag("slow")
class PublishCommandTest {
  private static final ChannelId CHANNEL = ChannelId.of("mychannel");
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  @TempDir private Path temporary;
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  private NodeFolder folder;
  private String channel = "";
  private String orderer = "";

  @BeforeEach
  void generateKeys() {
    folder = new NodeFolder(temporary);
    channel = folder.channel("mychannel");
    orderer = folder.ordererOrganization().toString();
  }

  private Endpoint chooseAdminAddress() {
    Endpoint address = Endpoint.of("127.0.0.1", TestPorts.next());
    folder.with("hearsay.adminAddress", address.text());
    return address;
  }

  private CommandInThread node(String file) {
    folder.write(file);
    return start(file);
  }

  private CommandInThread start(String file) {
    String config = temporary.resolve(file).toString();
    CommandInThread node =
        new CommandInThread("node", "--config", config, "--channel", channel, "--tail");
    node.awaitOutput("serving at");
    return node;
  }

  private int publish(int blocks, Endpoint... nodes) {
    List<String> args =
        new ArrayList<>(List.of("publish", "--channel", "mychannel", "--orderer", orderer));
    args.addAll(List.of("--blocks", String.valueOf(blocks), "--block-size", "100"));
    Stream.of(nodes).forEach(node -> args.addAll(List.of("--admin", node.text())));
    return hearsay(args.toArray(String[]::new));
  }

  private int hearsay(String... args) {
    return Main.run(args, new PrintWriter(out, true), new PrintWriter(err, true));
  }

  @Test
  void publishesTheSameBlocksInTwoOrganizations() throws InterruptedException {
    Endpoint one = chooseAdminAddress();
    String first = folder.value("peer.gossip.endpoint");
    try (CommandInThread publisher = node("one.yaml")) {
      folder
          .configureSecondPeer()
          .with("peer.gossip.bootstrap", first)
          .without("hearsay.adminAddress");
      try (CommandInThread follower = node("two.yaml")) {
        folder.configureSecondOrgPeer().without("peer.gossip.bootstrap");
        Endpoint two = chooseAdminAddress();
        try (CommandInThread thirdNode = node("three.yaml");
            AdminClient here = new AdminClient(one);
            AdminClient there = new AdminClient(two)) {
          assertThat(publish(2, one, two)).as(err.toString()).isZero();
          assertThat(publish(1, one, two)).as(err.toString()).isZero();

          assertThat(out.toString())
              .contains("mychannel: 2 blocks published, next block number 3")
              .contains("mychannel: 1 block published, next block number 4");
          assertThat(here.ledger(CHANNEL).hash()).isEqualTo(there.ledger(CHANNEL).hash());
          String hash = here.ledger(CHANNEL).hash().slice(0, 8).toHex();
          String third = "mychannel #3 " + hash + " 1 transaction, ";
          publisher.awaitOutput(third);
          thirdNode.awaitOutput(third);
          follower.awaitOutput(third);
          assertThat(publisher.out()).contains(" bytes, published here");
          assertThat(follower.out()).containsPattern("#3 .* bytes, pu(shed by|lled from) \\w+ in ");
        }
      }
    }
  }

  @Test
  void twoPublishersAtTheSameTimeContinueOneChain() throws Exception {
    Endpoint address = chooseAdminAddress();
    try (CommandInThread node = node("core.yaml");
        AdminClient admin = new AdminClient(address)) {
      CompletableFuture<Integer> other =
          CompletableFuture.supplyAsync(() -> publish(20, address), Thread::startVirtualThread);

      assertThat(publish(20, address)).as(err.toString()).isZero();
      assertThat(other.get()).as(err.toString()).isZero();
      assertThat(admin.ledger(CHANNEL).height()).isEqualTo(41);
      node.awaitOutput("mychannel #40 ");
    }
  }

  @Test
  void publishingContinuesOneChainWhileEachNodeRestarts() throws InterruptedException {
    Endpoint one = Endpoint.of("127.0.0.1", TestPorts.next());
    Endpoint two = Endpoint.of("127.0.0.1", TestPorts.next());
    folder.with("hearsay.adminAddress", one.text()).write("one.yaml");
    folder.configureSecondOrgPeer().with("hearsay.adminAddress", two.text()).write("two.yaml");
    try (CommandInThread first = start("one.yaml");
        CommandInThread second = start("two.yaml");
        CommandInThread publisher = publishForever("--admin=" + one, "--admin=" + two);
        AdminClient here = new AdminClient(one);
        AdminClient there = new AdminClient(two)) {
      first.awaitOutput("mychannel #2 ");

      try (CommandInThread firstAgain = restart(first, "one.yaml", one, publisher);
          CommandInThread secondAgain = restart(second, "two.yaml", two, publisher)) {
        long next = Math.max(here.ledger(CHANNEL).height(), there.ledger(CHANNEL).height());
        firstAgain.awaitOutput("mychannel #" + next + " ");
        secondAgain.awaitOutput("mychannel #" + next + " ");

        assertThat(blockLine(firstAgain, next)).isEqualTo(blockLine(secondAgain, next));
      }
    }
  }

  private static String blockLine(CommandInThread node, long number) {
    return node.out()
        .lines()
        .filter(line -> line.contains("#" + number + " "))
        .findFirst()
        .orElseThrow();
  }

  private CommandInThread restart(
      CommandInThread node, String file, Endpoint address, CommandInThread publisher) {
    assertThat(node.interrupt()).isZero();
    await().atMost(TIMEOUT).until(() -> publisher.err().contains(address + " is unavailable"));
    CommandInThread restarted = start(file);
    await().atMost(TIMEOUT).until(() -> publisher.err().contains(address + " is back"));
    return restarted;
  }

  @Test
  void nodeThatDoesNotComeBackEndsTheCommand() {
    Endpoint address = chooseAdminAddress();
    try (CommandInThread node = node("core.yaml");
        CommandInThread publisher =
            publishForever("--admin=" + address, "--reconnect-timeout=300ms")) {
      node.awaitOutput("mychannel #1 ");

      assertThat(node.interrupt()).isZero();

      assertThat(publisher.awaitEnd()).isEqualTo(1);
      assertThat(publisher.err()).contains(address + " did not come back");
    }
  }

  @Test
  void blockWhoseResponseWasLostCanBeSentAgain() throws InterruptedException {
    Endpoint address = chooseAdminAddress();
    try (AdminClient admin = new AdminClient(address)) {
      Bytes block;
      try (CommandInThread _ = node("core.yaml")) {
        BlockMaker maker = folder.blockMaker(CHANNEL).after(0, admin.ledger(CHANNEL).hash(), 0);
        block = maker.next(100).serialized();
        admin.publish(CHANNEL, block);
      }
      try (CommandInThread _ = start("core.yaml")) {
        admin.publish(CHANNEL, block);

        assertThat(admin.ledger(CHANNEL).height()).isEqualTo(2);
      }
    }
  }

  private CommandInThread publishForever(String... options) {
    List<String> args = new ArrayList<>(List.of("publish", "--blocks=100000", "--rate=20"));
    args.addAll(List.of("--channel=mychannel", "--orderer=" + orderer));
    args.addAll(List.of(options));
    return new CommandInThread(args.toArray(String[]::new));
  }

  @Test
  void blockOfAnotherOrdererIsRejected() {
    Endpoint address = chooseAdminAddress();
    Path other = new NodeFolder(temporary.resolve("others")).ordererOrganization();
    try (CommandInThread node = node("core.yaml")) {
      orderer = other.toString();

      assertThat(publish(1, address)).isEqualTo(1);
      assertThat(err.toString())
          .startsWith("hearsay: " + address)
          .contains("rejected block 1: its signatures do not satisfy the channel's policy");
      assertThat(node.out()).doesNotContain("#1");
    }
  }

  @Test
  @Tag("smoke")
  void folderOfAnOrdererIsAccepted() {
    Endpoint address = chooseAdminAddress();
    try (CommandInThread node = node("core.yaml")) {
      for (Path own : List.of(folder.orderer(), folder.orderer().resolveSibling(""))) {
        orderer = own.toString();
        assertThat(publish(1, address)).as(err.toString()).isZero();
      }
      node.awaitOutput("mychannel #2 ");
    }
  }

  @Test
  void channelThatTheNodeHasNotJoinedIsReported() {
    Endpoint address = chooseAdminAddress();
    try (CommandInThread node = node("core.yaml")) {
      assertThat(
              hearsay("publish", "--channel=yours", "--orderer=" + orderer, "--admin=" + address))
          .isEqualTo(1);
      assertThat(err.toString()).contains("the node has not joined channel 'yours'");
      assertThat(node.err()).isEmpty();
    }
  }

  @Test
  void unknownHostWithAnUnderscoreIsReported() {
    assertThat(publish(1, new Endpoint("peer0_org1.invalid:9443"))).isEqualTo(1);

    assertThat(err.toString())
        .contains("no node responds at peer0_org1.invalid:9443")
        .hasLineCount(1);
  }

  @Test
  void everyErrorIsOneLine() {
    Endpoint nowhere = Endpoint.of("127.0.0.1", TestPorts.next());
    assertThat(publish(1, nowhere)).isEqualTo(1);
    assertThat(publish(-1, nowhere)).isEqualTo(2);
    assertThat(publish(1, new Endpoint("nowhere"))).isEqualTo(2);
    orderer = temporary.toString();
    assertThat(publish(1, nowhere)).isEqualTo(2);
    assertThat(hearsay("publish", "--channel", "My channel", "--orderer", orderer)).isEqualTo(2);

    assertThat(err.toString().lines())
        .hasSize(5)
        .allMatch(line -> line.startsWith("hearsay: "))
        .anyMatch(line -> line.contains("no node responds at " + nowhere))
        .anyMatch(line -> line.contains("--blocks -1 is negative"))
        .anyMatch(line -> line.contains("--admin: endpoint 'nowhere' is not host:port"))
        .anyMatch(line -> line.contains("MSP ID"))
        .anyMatch(line -> line.contains("'My channel' is not a valid channel name"));
  }
}
