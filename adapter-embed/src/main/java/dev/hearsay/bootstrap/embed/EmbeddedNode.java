// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.embed;

import dev.hearsay.application.base.Closer;
import dev.hearsay.application.commit.LedgerPublisher;
import dev.hearsay.application.service.ForkedBlockException;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.crypto.BcCrypto;
import dev.hearsay.crypto.CryptoSettings;
import dev.hearsay.crypto.block.BlockHeadline;
import dev.hearsay.crypto.msp.PrivateKeySource;
import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.ChannelConfigurations;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.domain.port.SecurityAdvisor;
import dev.hearsay.domain.provider.CryptoAdapter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * A node within the program that starts it. It finds the other peers of its channels, and hands
 * over their blocks:
 *
 * <pre>{@code
 * EmbeddedNode.member("Org1MSP", Path.of("keys/peerOrganizations/org1/peers/peer0.org1"))
 *     .endpoint("localhost:7051")
 *     .bootstrap("localhost:7061")
 *     .channel(Path.of("mychannel.block"), block -> System.out.println(block.number()))
 *     .start()
 * }</pre>
 *
 * <p>It logs to SLF4J what an operator should know, such as peers that cannot be reached.
 * Thread-safe.
 */
public final class EmbeddedNode implements AutoCloseable {
  private final GossipService service;
  private final Endpoint endpoint;
  private final LedgerPublisher publisher;
  private final BlockConsumers consumers;
  private final Closer closer;
  private final AtomicBoolean closing = new AtomicBoolean();
  private final CompletableFuture<Void> ended = new CompletableFuture<>();

  /** A node that runs and has joined its channels; {@code closer} ends it. */
  EmbeddedNode(
      GossipService service,
      Endpoint endpoint,
      LedgerPublisher publisher,
      BlockConsumers consumers,
      CompletionStage<Void> ledgerFailure,
      Closer closer) {
    this.service = service;
    this.endpoint = endpoint;
    this.publisher = publisher;
    this.consumers = consumers;
    this.closer = closer;
    var ignored =
        CompletableFuture.anyOf(
                ledgerFailure.toCompletableFuture(), service.termination().toCompletableFuture())
            .whenComplete((closed, failure) -> {
              if (failure != null) {
                ended.completeExceptionally(failure);
              }
            });
  }

  /**
   * A node with the keys of a member of an organization, in the folders that {@code cryptogen} and
   * {@code hearsay crypto generate} create.
   *
   * @param mspId the MSP ID of the organization, such as {@code Org1MSP}
   * @param folder the folder of the member, which contains {@code msp} and {@code tls}
   */
  public static NodeBuilder member(String mspId, Path folder) {
    Path tls = folder.resolve("tls");
    return msp(mspId, folder.resolve("msp"))
        .tls(tls.resolve("server.crt"), tls.resolve("server.key"), tls.resolve("ca.crt"));
  }

  /**
   * A node with the identity in an MSP folder. Name its TLS files as well.
   *
   * @param mspId the MSP ID of the organization, such as {@code Org1MSP}
   * @param folder the MSP folder, with {@code signcerts} and {@code keystore}
   */
  public static NodeBuilder msp(String mspId, Path folder) {
    return new NodeBuilder((keys, algorithm) -> bouncyCastle(mspId, folder, keys, algorithm));
  }

  private static CryptoAdapter bouncyCastle(
      String mspId,
      Path folder,
      @Nullable PrivateKeySource keys,
      @Nullable SignatureAlgorithm algorithm) {
    CryptoSettings settings = CryptoSettings.of(folder, mspId);
    SignatureProvider ofFabric = SignatureProvider.select(ProviderPreference.AUTO);
    SignatureProvider provider = algorithm == null ? ofFabric : ofFabric.with(algorithm);
    BcCrypto crypto =
        keys == null
            ? BcCrypto.open(settings, provider, Instant.now())
            : BcCrypto.open(settings, keys, provider, Instant.now());
    return crypto.adapter();
  }

  /** A node with another crypto adapter, which may implement all three ports. */
  public static NodeBuilder crypto(
      MessageCryptoService service, SecurityAdvisor advisor, ChannelConfigurations channels) {
    CryptoAdapter identity = new CryptoAdapter(service, advisor, channels);
    return new NodeBuilder((keys, algorithm) -> {
      if (keys != null || algorithm != null) {
        throw new IllegalStateException(
            "the crypto adapter signs: give it the private key or algorithm, not the node");
      }
      return identity;
    });
  }

  /** Where other peers reach the node. The port is the real one if any free one was asked for. */
  public String endpoint() {
    return endpoint.text();
  }

  /**
   * Publishes a block to the peers of the own organization, and returns when they can take the next
   * one. The consumer of the channel gets it as well. A program can publish the blocks that it
   * receives from an orderer; {@link dev.hearsay.crypto.block.BlockMaker} creates some without one.
   *
   * @param block {@code common.Block} of fabric-protos, signed by orderers of the channel
   * @throws IllegalArgumentException if it is not a valid block of a channel of this node
   * @throws ForkedBlockException if it does not continue the chain of its channel
   * @throws IllegalStateException if the node or the ledger of the channel has ended, or a consumer
   *     of blocks calls this
   */
  public void publish(Bytes block) {
    consumers.requireOtherThread("publish");
    ChannelId channel =
        BlockHeadline.of(block, BlockLink.UNKNOWN)
            .map(BlockHeadline::channel)
            .orElseThrow(() -> new IllegalArgumentException("not a block, or a damaged one"));
    publisher
        .publish(channel, block)
        .ifPresent(reason -> {
          throw new IllegalArgumentException("channel " + channel + ": " + reason);
        });
  }

  /** Everything else that a node can do, such as messages to single peers. */
  public GossipService service() {
    return service;
  }

  /**
   * Completes when the node was closed. Fails with the exception that ended the node, or the ledger
   * of a channel: that of its consumer, for example.
   */
  public CompletionStage<Void> termination() {
    return ended.minimalCompletionStage();
  }

  /**
   * Ends the node when the consumers have returned. Further calls have no effect.
   *
   * @throws IllegalStateException if a consumer of blocks calls this
   */
  @Override
  public void close() {
    consumers.requireOtherThread("close the node");
    if (closing.compareAndSet(false, true)) {
      try {
        closer.close();
      } finally {
        ended.complete(null);
      }
    }
  }
}
