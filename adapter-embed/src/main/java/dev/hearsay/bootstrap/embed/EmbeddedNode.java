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
 * A node that runs inside your application. It discovers the other peers in its channels and passes
 * the channels' blocks to your code:
 *
 * <pre>{@code
 * EmbeddedNode.member("Org1MSP", Path.of("keys/peerOrganizations/org1/peers/peer0.org1"))
 *     .endpoint("localhost:7051")
 *     .bootstrap("localhost:7061")
 *     .channel(Path.of("mychannel.block"), block -> System.out.println(block.number()))
 *     .start()
 * }</pre>
 *
 * <p>The node uses SLF4J to log events that matter to operators, such as unreachable peers. This
 * class is thread-safe.
 */
public final class EmbeddedNode implements AutoCloseable {
  private final GossipService service;
  private final Endpoint endpoint;
  private final LedgerPublisher publisher;
  private final BlockConsumers consumers;
  private final Closer closer;
  private final AtomicBoolean closing = new AtomicBoolean();
  private final CompletableFuture<Void> ended = new CompletableFuture<>();

  /** Wraps a running node that has joined its channels. Closing {@code closer} stops the node. */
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
   * Returns a builder for a node that uses the keys of a member of an organization. The keys must
   * be in the directory layout that {@code cryptogen} and {@code hearsay crypto generate} create.
   *
   * @param mspId the organization's MSP ID, such as {@code Org1MSP}
   * @param folder the member's directory, which contains {@code msp} and {@code tls}
   */
  public static NodeBuilder member(String mspId, Path folder) {
    Path tls = folder.resolve("tls");
    return msp(mspId, folder.resolve("msp"))
        .tls(tls.resolve("server.crt"), tls.resolve("server.key"), tls.resolve("ca.crt"));
  }

  /**
   * Returns a builder for a node that uses the identity in an MSP directory. You must specify the
   * TLS files separately.
   *
   * @param mspId the organization's MSP ID, such as {@code Org1MSP}
   * @param folder the MSP directory, which contains {@code signcerts} and {@code keystore}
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
    SignatureProvider fabricProvider = SignatureProvider.select(ProviderPreference.AUTO);
    SignatureProvider provider =
        algorithm == null ? fabricProvider : fabricProvider.with(algorithm);
    BcCrypto crypto =
        keys == null
            ? BcCrypto.open(settings, provider, Instant.now())
            : BcCrypto.open(settings, keys, provider, Instant.now());
    return crypto.adapter();
  }

  /**
   * Returns a builder for a node that uses a custom crypto adapter. A single object may implement
   * all three interfaces.
   */
  public static NodeBuilder crypto(
      MessageCryptoService service, SecurityAdvisor advisor, ChannelConfigurations channels) {
    CryptoAdapter identity = new CryptoAdapter(service, advisor, channels);
    return new NodeBuilder((keys, algorithm) -> {
      if (keys != null || algorithm != null) {
        throw new IllegalStateException(
            "the crypto adapter does the signing: pass the private key or algorithm to the adapter,"
                + " not to the node");
      }
      return identity;
    });
  }

  /**
   * Returns the address at which other peers reach the node. If port 0 was requested, the address
   * contains the actual port.
   */
  public String endpoint() {
    return endpoint.text();
  }

  /**
   * Publishes a block to the peers in the local organization, and returns once they are ready for
   * the next block. The channel's consumer also receives the block. An application can publish
   * blocks that it receives from an orderer, or use {@link dev.hearsay.crypto.block.BlockMaker} to
   * create blocks without an orderer.
   *
   * @param block a serialized {@code common.Block} from fabric-protos, signed by the channel's
   *     orderers
   * @throws IllegalArgumentException if the data is not a valid block for one of this node's
   *     channels
   * @throws ForkedBlockException if the block does not extend the channel's chain
   * @throws IllegalStateException if the node or the channel's ledger has stopped, or if called
   *     from a block consumer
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

  /** Returns the node's full gossip API, for example to send messages to individual peers. */
  public GossipService service() {
    return service;
  }

  /**
   * Returns a stage that completes when the node is closed. If an exception stops the node or a
   * channel's ledger, the stage completes exceptionally with that exception. This happens, for
   * example, when a block consumer throws.
   */
  public CompletionStage<Void> termination() {
    return ended.minimalCompletionStage();
  }

  /**
   * Stops the node after any running block consumers have returned. Subsequent calls have no
   * effect.
   *
   * @throws IllegalStateException if called from a block consumer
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
