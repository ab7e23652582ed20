// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.embed;

import dev.hearsay.application.base.Closer;
import dev.hearsay.application.base.Shutdown;
import dev.hearsay.application.service.Await;
import dev.hearsay.application.service.ForkedBlockException;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.UnknownChannelException;
import dev.hearsay.crypto.BcCrypto;
import dev.hearsay.crypto.CryptoSettings;
import dev.hearsay.crypto.block.BlockHeadline;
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
import dev.hearsay.peer.channel.ChannelLifecycle;
import dev.hearsay.peer.channel.ChannelManager;
import dev.hearsay.peer.channel.LedgerPublisher;
import dev.hearsay.peer.startup.FullNode;
import dev.hearsay.platform.Threads;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A node that runs inside your application. It discovers the other peers in its channels and passes
 * the channels' blocks to your code:
 *
 * <pre>{@code
 * try (EmbeddedNode node =
 *     EmbeddedNode.member("Org1MSP", Path.of("keys/peerOrganizations/org1/peers/peer0.org1"))
 *         .endpoint("localhost:7051")
 *         .bootstrap("localhost:7061")
 *         .channel(Path.of("mychannel.block"), block -> System.out.println(block.number()))
 *         .start()) {
 *   node.awaitTermination();
 * }
 * }</pre>
 *
 * <p>The node's threads are daemon threads, so they do not keep the JVM running.
 *
 * <p>The node uses SLF4J to log events that matter to operators, such as unreachable peers. This
 * class is thread-safe.
 */
public final class EmbeddedNode implements AutoCloseable {
  private static final Executor BACKGROUND = task -> Threads.start("shutdown", task);

  private final GossipService service;
  private final Endpoint endpoint;
  private final LedgerPublisher publisher;
  private final ChannelManager channels;
  private final Callbacks callbacks;

  private final Shutdown shutdown;
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private final CompletionStage<Void> termination = ended.minimalCompletionStage();

  /**
   * Wraps a running node that has joined its channels. Closing {@code resources} stops the node.
   */
  EmbeddedNode(
      FullNode node,
      Endpoint endpoint,
      ChannelManager channels,
      Callbacks callbacks,
      Closer resources) {
    this.service = node.service();
    this.endpoint = endpoint;
    this.publisher = node.publisher();
    this.channels = channels;
    this.callbacks = callbacks;
    this.shutdown = new Shutdown(resources, ended);
    var _ = ended.whenComplete((_, _) -> callbacks.endProgress());
    channels.all().forEach(channel -> failWith(channel.refusal()));
    failWith(callbacks.node().listeners().overflow());
    var _ =
        CompletableFuture.anyOf(
                channels.failure().toCompletableFuture(),
                service.termination().toCompletableFuture())
            .whenComplete((closed, failure) -> {
              if (failure != null) {
                ended.completeExceptionally(failure);
              } else {
                closeInBackground();
              }
            });
  }

  /** The application's dependent stages may block, so they must not run on the node's loops. */
  private void failWith(CompletionStage<Throwable> cause) {
    var _ = cause.thenAcceptAsync(ended::completeExceptionally, BACKGROUND);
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
      NodeBuilder.@Nullable ExternalKey keys,
      @Nullable SignatureAlgorithm algorithm) {
    CryptoSettings settings = CryptoSettings.of(folder, mspId);
    SignatureProvider fabricProvider =
        SignatureProvider.select(ProviderPreference.AUTO)
            .withAdapterHint("call NodeBuilder.algorithm, the equivalent of hearsay.crypto");
    SignatureProvider provider =
        algorithm == null ? fabricProvider : fabricProvider.with(algorithm);
    BcCrypto crypto =
        keys == null
            ? BcCrypto.open(settings, provider, Instant.now())
            : keys.open(settings, provider, Instant.now());
    return crypto.adapter();
  }

  /**
   * Returns a builder for a node whose identity and TLS credentials are three PEM files, as
   * cert-manager or Vault issue them. {@link BcCrypto#fromPem} describes the files. They are read
   * once, so replace the node to renew its certificate.
   *
   * @param organization any name, which must be the same on all nodes
   * @param caBundle the trusted CAs. <b>Every certificate that they issue can join</b>
   */
  public static NodeBuilder pem(String organization, Path certificate, Path key, Path caBundle) {
    NodeBuilder.Identity identity =
        (keys, algorithm) -> {
          if (keys != null || algorithm != null) {
            throw new IllegalStateException(
                "the PEM files determine the key and its algorithm: call neither privateKey nor"
                    + " algorithm nor signer");
          }
          return BcCrypto.fromPem(organization, certificate, key, caBundle).adapter();
        };
    return new NodeBuilder(identity).tls(certificate, key, caBundle);
  }

  /**
   * Returns a builder for a node that uses a custom crypto adapter. A single object may implement
   * all three interfaces.
   */
  public static NodeBuilder crypto(
      MessageCryptoService service, SecurityAdvisor advisor, ChannelConfigurations channels) {
    return crypto(new CryptoAdapter(service, advisor, channels));
  }

  /** Returns a builder for a node that uses a custom crypto adapter, as a provider creates it. */
  public static NodeBuilder crypto(CryptoAdapter adapter) {
    return new NodeBuilder((keys, algorithm) -> {
      if (keys != null || algorithm != null) {
        throw new IllegalStateException(
            "the crypto adapter does the signing: pass the private key or algorithm to the adapter,"
                + " not to the node");
      }
      return adapter;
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
   * create blocks without an orderer. If the consumer throws an exception, so does this method.
   *
   * @param block a serialized {@code common.Block} from fabric-protos, signed by the channel's
   *     orderers
   * @throws IllegalArgumentException if the data is not a valid block for one of this node's
   *     channels
   * @throws ForkedBlockException if the block does not extend the channel's chain
   * @throws IllegalStateException if the node or the channel's ledger has stopped, if called from a
   *     block consumer, or if the channel is {@linkplain #waiting waiting} for an earlier block and
   *     has no room for more blocks
   */
  public void publish(Bytes block) {
    if (callbacks.isConsuming() || isLedgerThread()) {
      throw new IllegalStateException(
          "a block consumer or ledger cannot publish: do it on another thread");
    }
    requireOpen();
    ChannelId channel = headlineOf(block).channel();
    try {
      publisher
          .publish(channel, block)
          .ifPresent(reason -> {
            throw new IllegalArgumentException("channel " + channel + ": " + reason);
          });
    } catch (UnknownChannelException left) {
      requireOpen();
      throw left;
    }
    callbacks.flush();
  }

  /**
   * Waits until enough other peers have durably stored a block, such as one that this node has
   * published. A peer counts only if, in its current run, its ledger has this very block. A Fabric
   * peer or a node of an earlier release takes up to a few seconds to show that.
   *
   * @throws TimeoutException if too few peers confirmed the block in time
   * @throws ForkedBlockException if too few peers confirmed the block in time, and one of them has
   *     another valid block with this number
   * @throws IllegalArgumentException if the data is not a block, or {@code peers} is negative
   * @throws UnknownChannelException if the node is not in the block's channel
   * @throws IllegalStateException if the node has stopped
   */
  public void awaitCopies(Bytes block, int peers, Duration timeout)
      throws InterruptedException, TimeoutException {
    BlockHeadline headline = headlineOf(block);
    publisher
        .checkCopies(headline.channel(), headline.number(), block, peers)
        .await(timeout, this::requireOpen);
  }

  /**
   * Waits until a channel's consumer has returned from a block, in this run or an earlier one. The
   * caller then sees the consumer's effects. A block also counts if the channel has skipped it. A
   * consumer cannot wait for its current block or a later one.
   *
   * @throws TimeoutException if the consumer has not had the block in time; the message says what
   *     the channel is {@linkplain #waiting waiting} for
   * @throws UnknownChannelException if the node was not started with this channel
   * @throws IllegalStateException if the node {@linkplain #termination terminates} first
   */
  public void awaitConsumed(ChannelId channel, long number, Duration timeout)
      throws InterruptedException, TimeoutException {
    callbacks.progress(channel).await(number, timeout, () -> waiting(channel));
  }

  private static BlockHeadline headlineOf(Bytes block) {
    return BlockHeadline.of(block, BlockLink.UNKNOWN)
        .orElseThrow(() -> new IllegalArgumentException("not a block, or a damaged one"));
  }

  private void requireOpen() {
    if (callbacks.isClosing() || service.hasFailed()) {
      throw new IllegalStateException("the node has stopped");
    }
  }

  /**
   * Returns why a channel is not receiving blocks, or empty if nothing is known to hold it up. For
   * example, a block is missing, a configuration was rejected, or no peer or orderer is reachable.
   * The text is meant for people, and may change. Never blocks.
   *
   * @throws UnknownChannelException if the node is running, and was not started with this channel
   */
  public Optional<String> waiting(ChannelId channel) {
    Optional<ChannelLifecycle> joined = channels.find(channel);
    return callbacks.isClosing() || service.hasFailed()
        ? Optional.of("the node has stopped")
        : joined.orElseThrow(() -> new UnknownChannelException(channel)).obstacle();
  }

  /**
   * Returns the node's full gossip API, for example to send messages to individual peers.
   *
   * <p>In the channels that the node was started with, use {@link #publish} instead of gossiping a
   * block or reporting a ledger height. Those calls bypass the node's ledger and can stall it, so
   * the first one logs a warning.
   *
   * <p>Closing the service also closes this node, but in the background. Only {@link #close} waits
   * for a running block consumer.
   */
  public GossipService service() {
    return service;
  }

  /**
   * Returns a stage that completes when the node is closed. If an exception stops the node or a
   * channel's ledger, the stage completes exceptionally with that exception. This happens, for
   * example, when a block consumer throws, or when the node receives a configuration that it has to
   * reject. The node must still be closed afterward.
   */
  public CompletionStage<Void> termination() {
    return termination;
  }

  /**
   * Waits until the node is closed or has failed, which keeps a {@code main} method from returning.
   * If {@link #termination} completes exceptionally, this method throws that exception, and the
   * node must still be closed. Only a checked exception is wrapped, in an {@link
   * IllegalStateException}.
   *
   * @throws IllegalStateException if called from a callback, such as a block consumer, listener or
   *     ledger, or on any other thread of a node, because a node waits for its callbacks to return
   * @throws InterruptedException if the caller is interrupted while waiting; the node keeps running
   */
  public void awaitTermination() throws InterruptedException {
    if (Threads.ownsCurrentThread() || shutdown.isCurrentThread()) {
      throw new IllegalStateException(
          "a callback cannot wait for the node to stop: do it on another thread, or add a stage to"
              + " termination()");
    }
    try {
      Await.result(ended, ChronoUnit.FOREVER.getDuration());
    } catch (TimeoutException impossible) {
      throw new AssertionError(impossible);
    }
  }

  /**
   * Stops the node, and releases its port, files and threads. Any thread may call this method, any
   * number of times. No block consumer or listener is called after it has returned.
   *
   * <p>The method first waits for the running block consumers and listeners, but interrupts and
   * abandons them after 20 seconds. Blocks that were not consumed are not stored. It then closes
   * the gossip service as {@link GossipService#close} describes, so the listeners also receive the
   * events that closing causes, such as the end of the node's leadership. If a block consumer,
   * listener or ledger calls this method, it returns immediately, and all of this holds for the
   * completion of {@link #termination} instead. If a failure has already completed that stage, call
   * this method again from another thread to wait.
   *
   * <p>A ledger write is never interrupted, and a ledger stays open until its thread returns.
   *
   * @throws IllegalStateException if a resource could not be closed; all others have been released
   */
  @Override
  public void close() {
    if (callbacks.isCurrentThread() || isLedgerThread()) {
      closeInBackground();
    } else {
      callbacks.node().stopWaitingForCaller();
      callbacks.beginClosing();
      shutdown.run();
    }
  }

  private boolean isLedgerThread() {
    return channels.all().stream().anyMatch(ChannelLifecycle::isCurrentThread);
  }

  private void closeInBackground() {
    callbacks.beginClosing();
    shutdown.runInBackground();
  }
}
