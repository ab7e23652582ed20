// SPDX-License-Identifier: Apache-2.0

import com.google.inject.Guice;
import dev.hearsay.application.service.ChannelLog;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.bootstrap.gossip.GossipModule;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.crypto.generate.ExampleNetwork;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.ChannelStore;
import dev.hearsay.ledger.DiskStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/** A followed channel with the default settings, mutual TLS, and a signed block for each entry. */
record HearsayLog(ChannelLog writer, BlockMaker orderer) implements ReplicatedLog {
  private static final ChannelId CHANNEL = ChannelId.of("appends");
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /** The nodes in a second organization. The writer is in the first one. */
  private static final int REMOTE_NODES = Integer.getInteger("remoteNodes", 0);

  private static final Duration FORCE_DELAY = Duration.ofMillis(Long.getLong("forceMillis", 0));

  static void main(String[] args) throws Exception {
    Path directory = Path.of(args[0]);
    var network = new ExampleNetwork(directory.resolve("keys"), NODES, NODES);
    GossipService first =
        start(new GossipModule("Org1MSP", network.peer("Org1MSP", 0), "localhost:0"));
    String seed = first.selfMembershipInfo().externalEndpoint().text();
    ChannelConfig config = network.channel(CHANNEL, seed);
    ChannelLog writer = first.follow(config, storeIn(directory.resolve("0")), (_, _) -> {});
    for (int index = 1; index < NODES; index++) {
      String org = index <= REMOTE_NODES ? "Org2MSP" : "Org1MSP";
      var module = new GossipModule(org, network.peer(org, index), "localhost:0");
      start(index <= REMOTE_NODES ? module : module.bootstrap(seed))
          .follow(config, storeIn(directory.resolve(String.valueOf(index))), (_, _) -> {});
    }
    HearsayLog log = new HearsayLog(writer, network.orderer(CHANNEL));
    log.append(1, SMALL_BYTES);
    writer.awaitCopies(NODES - 1, TIMEOUT);
    log.report();
    Runtime.getRuntime().halt(0);
  }

  private static GossipService start(GossipModule module) {
    return Guice.createInjector(module).getInstance(GossipService.class);
  }

  private static ChannelStore storeIn(Path directory) {
    DiskStore store = DiskStore.open(directory);
    return FORCE_DELAY.isZero() ? store : new SlowDisk(store);
  }

  @Override
  public void append(int entries, int entryBytes) throws Exception {
    long last = writer.height() + entries - 1;
    for (long number = writer.height(); number < last; number++) {
      writer.publishAsync(number, nextBlock(entryBytes));
    }
    writer.publish(last, nextBlock(entryBytes));
    writer.awaitCopies(NODES / 2, TIMEOUT);
  }

  private Bytes nextBlock(int entryBytes) {
    return orderer.next(Bytes.wrap(ReplicatedLog.randomEntry(entryBytes))).serialized();
  }

  private record SlowDisk(ChannelStore store) implements ChannelStore {
    @Override
    public void force() {
      store.force();
      LockSupport.parkNanos(FORCE_DELAY.toNanos());
    }

    @Override
    public void append(long number, Bytes block) {
      store.append(number, block);
    }

    @Override
    public Optional<Bytes> read(long number) {
      return store.read(number);
    }

    @Override
    public long height() {
      return store.height();
    }

    @Override
    public long position() {
      return store.position();
    }

    @Override
    public void savePosition(long number) {
      store.savePosition(number);
    }
  }
}
