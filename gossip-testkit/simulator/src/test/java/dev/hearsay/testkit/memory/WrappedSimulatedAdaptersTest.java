// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import dev.hearsay.application.loop.SeededRandomness;
import dev.hearsay.application.privatedata.InMemoryTransientStore;
import dev.hearsay.application.service.InMemoryChannelStore;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.BackfillableLedger;
import dev.hearsay.domain.port.BlockReader;
import dev.hearsay.domain.port.ChannelStore;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.Ledger;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.port.Offload;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.port.Scheduler;
import dev.hearsay.domain.port.TlsTrust;
import dev.hearsay.domain.port.TransientStore;
import dev.hearsay.domain.provider.ConfiguredNode;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.domain.provider.TransportProvider;
import dev.hearsay.socket.TcpTransport;
import dev.hearsay.testkit.commit.SimulatedDiskTest;
import dev.hearsay.testkit.contracts.ChannelStoreContract;
import dev.hearsay.testkit.contracts.MessageCodecContract;
import dev.hearsay.testkit.contracts.RandomnessContract;
import dev.hearsay.testkit.contracts.TransientStoreContract;
import dev.hearsay.testkit.contracts.TransportContract;
import dev.hearsay.testkit.crypto.AbstractOnly;
import dev.hearsay.testkit.simulation.EventQueueTest;
import dev.hearsay.testkit.simulation.SimulatedLedgerAppendTest;
import dev.hearsay.testkit.simulation.SimulatedLedgerContractTest;
import dev.hearsay.testkit.simulation.SimulatedOffloadTest;
import dev.hearsay.wire.ProtobufCodec;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** A wrapper that forwards only the abstract methods of a port passes the port's contract. */
class WrappedSimulatedAdaptersTest {

  /** Uses TCP, which has TLS and slow links. The transport's listener is wrapped too. */
  @Nested
  @Tag("slow")
  class OfTransport extends TransportContract {
    @Override
    protected TransportProvider provider() {
      return new TransportProvider() {
        @Override
        public String name() {
          return "wrapped";
        }

        @Override
        public TransportAdapter create(ConfiguredNode node) {
          TransportAdapter tcp = new TcpTransport().create(node);
          return new TransportAdapter(
              AbstractOnly.wrap(Comm.class, tcp.comm()),
              AbstractOnly.wrap(TlsTrust.class, tcp.trust()),
              tcp.port());
        }
      };
    }
  }

  @Nested
  class OfOrdererClient extends MemoryOrdererClientContractTest {
    @Override
    protected OrdererClient newClient() {
      return AbstractOnly.wrap(OrdererClient.class, super.newClient());
    }
  }

  @Nested
  class OfCodec extends MessageCodecContract {
    @Override
    protected MessageCodec codec() {
      return AbstractOnly.wrap(MessageCodec.class, new ProtobufCodec());
    }
  }

  @Nested
  class OfBlockReader extends SimulatedLedgerContractTest {
    @Override
    protected BlockReader ledger(Map<Long, Bytes> blocks) {
      return AbstractOnly.wrap(BlockReader.class, super.ledger(blocks));
    }
  }

  @Nested
  class OfChannelStore extends ChannelStoreContract {
    private final ChannelStore store = new InMemoryChannelStore();

    @Override
    protected ChannelStore open() {
      return AbstractOnly.wrap(ChannelStore.class, store);
    }
  }

  @Nested
  class OfLedger extends SimulatedLedgerAppendTest {
    @Override
    protected Ledger open() {
      return AbstractOnly.wrap(Ledger.class, super.open());
    }
  }

  @Nested
  class OfBackfillableLedger extends SimulatedDiskTest {
    @Override
    protected BackfillableLedger open() {
      return AbstractOnly.wrap(BackfillableLedger.class, super.open());
    }
  }

  @Nested
  class OfTransientStore extends TransientStoreContract {
    @Override
    protected TransientStore open(long maxBytes) {
      return AbstractOnly.wrap(TransientStore.class, new InMemoryTransientStore(maxBytes));
    }
  }

  @Nested
  class OfScheduler extends EventQueueTest {
    @Override
    protected Scheduler<String> scheduler(Consumer<? super String> sink) {
      return AbstractOnly.wrap(Scheduler.class, super.scheduler(sink));
    }
  }

  @Nested
  class OfOffload extends SimulatedOffloadTest {
    @Override
    protected Offload<String> offload(
        Consumer<? super String> answers, Consumer<? super Throwable> failures) {
      return AbstractOnly.wrap(Offload.class, super.offload(answers, failures));
    }
  }

  @Nested
  class OfRandomness extends RandomnessContract {
    @Override
    protected Randomness randomness() {
      return AbstractOnly.wrap(Randomness.class, new SeededRandomness(1));
    }
  }
}
