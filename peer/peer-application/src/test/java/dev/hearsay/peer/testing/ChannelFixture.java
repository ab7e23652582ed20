// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.testing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.application.commit.LedgerStore;
import dev.hearsay.application.eventloop.ManualLoop;
import dev.hearsay.application.eventloop.ThreadLoop;
import dev.hearsay.application.fetch.BatchMemory;
import dev.hearsay.domain.election.ElectionSettings;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.peer.delivery.DeliverySettings;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.domain.port.Ledger;
import dev.hearsay.peer.channel.ChannelLifecycle;
import dev.hearsay.peer.commit.ChannelMemory;
import dev.hearsay.peer.commit.CommitListener;
import dev.hearsay.peer.commit.CommitPorts;
import dev.hearsay.peer.commit.Committer;
import dev.hearsay.peer.delivery.DeliveryClientSettings;
import dev.hearsay.peer.delivery.DeliveryClientSettings.Leadership;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;

/** A base class for tests that run one channel on the fakes in this package. */
public abstract class ChannelFixture {
  protected final ManualLoop loop = new ManualLoop();
  protected final MemoryLedger ledger = new MemoryLedger();
  protected final ChainCrypto crypto = new ChainCrypto();
  protected final FakeOrderer orderer = new FakeOrderer();
  protected final NewestBlocks newest = new NewestBlocks();
  protected final List<Throwable> fatal = new ArrayList<>();
  protected final List<CommitListener> listeners = new ArrayList<>();
  protected final Semaphore backfillTurns = new Semaphore(1);
  protected BatchMemory batchMemory = new BatchMemory(Long.MAX_VALUE);
  protected ChannelMemory memory = new ChannelMemory();
  protected FakeGossip gossip = newNode();
  protected BlockFormat format = Chain.FORMAT;
  protected Leadership leadership = Leadership.NONE;
  protected DeliverySettings delivery = DeliverySettings.defaults();
  protected boolean isLedgerOptional = true;

  /** Opens {@link #ledger}, which starts with the join block if it was empty. */
  protected LedgerStore store =
      new LedgerStore() {
        @Override
        public Ledger open(JoinBlock start) {
          if (ledger.blocks.isEmpty()) {
            ledger.append(Chain.Block.parse(start.block()).number(), start.block(), true);
          }
          return ledger;
        }

        @Override
        public boolean isOptional() {
          return isLedgerOptional;
        }
      };

  protected final FakeGossip newNode() {
    return new FakeGossip(crypto);
  }

  /** Opens the ledger as a new process would, and has the node join the channel. */
  protected ChannelLifecycle join(Chain chain, long number) {
    JoinBlock start = chain.joinBlock(number);
    var channel =
        new ChannelLifecycle(
            start, Committer.open(start, ports(), memory, warning -> {}), loop, loop, fatal::add);
    attach(channel);
    return channel;
  }

  /** Attaches the current {@link #gossip} node to a channel. */
  protected void attach(ChannelLifecycle channel) {
    FakeGossip node = gossip;
    await(
        channel.attach(
            new ChannelLifecycle.Node(
                name -> node,
                ports(),
                listeners,
                new DeliveryClientSettings(
                    leadership, ElectionSettings.defaults(), delivery, List.of(), true),
                () -> newest.before(orderer.newClient(), loop::now),
                backfillTurns,
                batchMemory)));
  }

  protected void await(CompletionStage<Void> transition) {
    loop.advance(0);
    assertThat(transition).isDone();
    ThreadLoop.join(transition);
  }

  /** Delivers blocks by gossip, and lets the channel commit them. */
  protected void deliver(Chain chain, long... numbers) {
    gossip.deliver(LongStream.of(numbers).mapToObj(chain::block).toArray(Bytes[]::new));
    loop.advance(0);
  }

  private CommitPorts ports() {
    return new CommitPorts(crypto, format, store);
  }

  @AfterEach
  protected void nothingHasStoppedTheNode() {
    assertThat(fatal).isEmpty();
  }
}
