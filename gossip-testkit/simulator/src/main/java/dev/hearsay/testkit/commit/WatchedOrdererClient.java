// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.commit;

import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.domain.port.OrdererClient.DeliverRequest;
import dev.hearsay.domain.port.OrdererListener;
import dev.hearsay.domain.port.TlsFailure;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** Records what the open deliveries of an orderer client have handed to a channel. */
final class WatchedOrdererClient implements OrdererClient {
  private final OrdererClient client;
  private final SimulatedLoop loop;
  private final Runnable onBlock;
  private final Map<Long, Open> deliveries = new HashMap<>();

  private static final class Open {
    private final HandedBlocks blocks = new HandedBlocks();

    /** Whether the receiver only waits for a block to exist, and does not keep it. */
    private final boolean isWatch;

    private long next;

    Open(DeliverRequest request) {
      this.next =
          request instanceof DeliverRequest.Range range ? range.first() : BlockNumbers.HIGHEST;
      this.isWatch =
          request instanceof DeliverRequest.Range && request.content() == Content.HEADERS;
    }
  }

  WatchedOrdererClient(SimulatedOrderers orderers, SimulatedLoop loop, Runnable onBlock) {
    this.client = orderers.newClient();
    this.loop = loop;
    this.onBlock = onBlock;
  }

  Stream<HandedBlocks> handed() {
    return deliveries.values().stream().map(open -> open.blocks);
  }

  @Override
  public void start(OrdererListener listener) {
    client.start(
        new OrdererListener() {
          @Override
          public void received(long delivery, Bytes block) {
            Open open = deliveries.get(delivery);
            if (open != null && !open.isWatch) {
              open.blocks.add(open.next++, block);
              onBlock.run();
            }
            listener.received(delivery, block);
          }

          @Override
          public void receiving(long delivery, int bytes) {
            listener.receiving(delivery, bytes);
          }

          @Override
          public void probed(long delivery, ProbeResult finding) {
            listener.probed(delivery, finding);
          }

          @Override
          public void ended(long delivery, DeliveryEnd cause, String detail) {
            deliveries.remove(delivery);
            listener.ended(delivery, cause, detail);
          }

          @Override
          public void tlsFailed(long delivery, TlsFailure cause) {}
        });
  }

  @Override
  public void deliver(long delivery, Orderer orderer, DeliverRequest request) {
    deliveries.put(delivery, new Open(request));
    client.deliver(delivery, orderer, request);
  }

  @Override
  public void request(long delivery, int blocks) {
    loop.emit(() -> client.request(delivery, blocks));
  }

  @Override
  public void cancel(long delivery) {
    deliveries.remove(delivery);
    client.cancel(delivery);
  }

  @Override
  public void close() {
    client.close();
  }
}
