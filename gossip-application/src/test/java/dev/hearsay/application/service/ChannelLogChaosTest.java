// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.application.acceptance.RunningNodes;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.port.ChannelStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever happens, each consumer has a prefix of the chain, and all of it once the faults end. */
@Tag("slow")
@Timeout(600)
public class ChannelLogChaosTest {
  private static final ChannelId CHANNEL = ChannelId.of("mychannel");
  private static final OrgId ORG = new OrgId("Org1MSP");
  private static final OrgId OTHER_ORG = new OrgId("Org2MSP");
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final NodeSettings FASTER = NodeSettings.defaults().faster(20);
  private static final int STEPS = 120;

  private final RunningNodes nodes = new RunningNodes();
  private final ChannelConfig config = nodes.authority().newChannel(CHANNEL, ORG, OTHER_ORG);
  private final List<Bytes> chain = new CopyOnWriteArrayList<>();
  private final Queue<String> violations = new ConcurrentLinkedQueue<>();

  private final class Member {
    private final String name;
    private final OrgId org;
    private final Callable<ChannelStore> disk;
    private final List<Bytes> received = new CopyOnWriteArrayList<>();
    private volatile boolean isConsumerFailing;
    private volatile boolean mayRepeat;
    private UnreliableStore store;
    private GossipService node;
    private ChannelLog log;

    Member(String name, OrgId org, Callable<ChannelStore> disk) throws Exception {
      this.name = name;
      this.org = org;
      this.disk = disk;
      start();
    }

    private void start() throws Exception {
      store = new UnreliableStore(disk.call());
      node = nodes.node(name).org(org).withExternalEndpoint().settings(FASTER).start();
      log = node.follow(config, store, this::consume);
      for (String other : List.of("writer", "reader")) {
        node.connect(new Seed.Anchor(RunningNodes.external(other), ORG));
      }
    }

    private void consume(long number, Bytes block) throws IOException {
      if (isConsumerFailing) {
        throw new IOException("the database is down");
      }
      if (!block.equals(chain.get((int) number - 1))) {
        violations.add(name + " got a wrong block " + number);
      } else if (number == received.size() + 1) {
        received.add(block);
        mayRepeat = false;
      } else if (number > received.size() || !mayRepeat) {
        violations.add("%s got block %s after %s".formatted(name, number, received.size()));
      }
    }

    void restart(boolean crashes) throws Exception {
      store.setFailing(crashes);
      node.close();
      mayRepeat |= crashes;
      start();
    }
  }

  /** Returns a function that opens a node's store, with whatever the store has made durable. */
  protected Callable<ChannelStore> diskOf(String name) {
    ChannelStore memory = new InMemoryChannelStore();
    return () -> memory;
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 3})
  protected void consumersGetTheChainOnceAndInOrder(long seed) throws Exception {
    Random random = new Random(seed);
    List<Member> members = new ArrayList<>();
    for (String name : List.of("writer", "reader", "second", "guest")) {
      members.add(new Member(name, name.equals("guest") ? OTHER_ORG : ORG, diskOf(name)));
    }
    try (nodes) {
      for (int step = 0; step < STEPS; step++) {
        Member member = members.get(random.nextInt(members.size()));
        switch (random.nextInt(14)) {
          case 0 -> member.restart(/* crashes= */ random.nextBoolean());
          case 1 -> member.isConsumerFailing = random.nextBoolean();
          case 2 -> member.store.setFailing(random.nextBoolean());
          case 3 ->
              nodes
                  .network()
                  .separate(member.name, member.name.equals("writer") ? "reader" : "writer");
          case 4 -> heal(members);
          default -> publishNext(members.getFirst());
        }
      }
      heal(members);
    }
  }

  /** A block that the writer could not store is published again, as {@code publish} demands. */
  private void publishNext(Member writer) {
    int number = (int) writer.log.height();
    if (number > chain.size()) {
      Bytes previous = chain.isEmpty() ? Bytes.EMPTY : chain.getLast();
      chain.add(nodes.authority().newBlock(CHANNEL, number, previous, Bytes.utf8("entry")));
    }
    try {
      writer.log.publish(number, chain.get(number - 1));
    } catch (UncheckedIOException full) {
      assertThat(writer.log.height()).isEqualTo(number);
    }
  }

  private void heal(List<Member> members) {
    nodes.network().rejoinAll();
    for (Member member : members) {
      member.isConsumerFailing = false;
      member.store.setFailing(false);
    }
    publishNext(members.getFirst());
    await()
        .atMost(TIMEOUT)
        .until(() ->
            !violations.isEmpty()
                || members.stream().allMatch(each -> each.received.equals(chain)));
    assertThat(violations).isEmpty();
  }
}
