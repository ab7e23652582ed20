// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.testkit.contracts.OrdererClientContract;
import dev.hearsay.testkit.contracts.OrdererStation;
import dev.hearsay.testkit.crypto.KeylessAuthority;
import dev.hearsay.testkit.simulation.EventQueue;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Blocks of simulated orderers arrive in virtual time. */
public class MemoryOrdererClientContractTest extends OrdererClientContract {

  private final KeylessAuthority authority = new KeylessAuthority("contract");
  private final EventQueue events = new EventQueue(Instant.EPOCH);
  private final MemoryOrderers service =
      new MemoryOrderers(
          (transit, action) -> events.plan(Duration.ofMillis(1), action),
          KeylessAuthority::headerOf);
  private int orderers;
  private int height;

  @Override
  protected OrdererClient newClient() {
    order(0);
    return service.newClient();
  }

  private Bytes order(int bytes) {
    Bytes block = authority.newBlock(CHANNEL, height++, Bytes.wrap(new byte[bytes]));
    service.append(CHANNEL, block);
    return block;
  }

  @Override
  protected OrdererStation newStation() {
    MemoryOrderer orderer = service.add("orderer" + orderers++);
    return new OrdererStation() {
      @Override
      public Orderer orderer() {
        return new Orderer(orderer.endpoint(), tlsRoots());
      }

      @Override
      public long height() {
        return height;
      }

      @Override
      public Bytes order(int bytes) {
        return MemoryOrdererClientContractTest.this.order(bytes);
      }

      @Override
      public void refuse(DeliveryEnd status) {
        orderer.fail(status);
      }

      @Override
      public void stop() {
        orderer.stop();
      }
    };
  }

  /** Simulated orderers do not use TLS. */
  List<Bytes> tlsRoots() {
    return List.of();
  }

  @Override
  protected Orderer nobody() {
    return new Orderer(Endpoint.of("nobody", 7050), List.of());
  }

  @Override
  protected boolean advance() {
    return events.step();
  }
}
