// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.application.node.Reply;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.limit.BoundedCollections;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.message.SigningRules;
import dev.hearsay.domain.message.TagRules;
import dev.hearsay.domain.port.BlockMessages;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.domain.time.SlowLink;
import dev.hearsay.domain.trust.MessageSigner;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes the application's messages. Each message is checked, encoded and signed on the caller's
 * thread. The number of bytes in flight is limited, because callers might not wait for the returned
 * stages.
 */
final class MessagePublisher {

  /** The limit on bytes in flight, as a multiple of the maximum push backlog. */
  private static final int OPEN_BYTES_FACTOR = 4;

  private static final int MAX_WARNED_CHANNELS = 10_000;

  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  private final MessageCodec codec;
  private final MessageCryptoService crypto;
  private final MessageSigner signer;
  private final CommandSender commands;
  private final long maxInFlightBytes;

  /** The bytes in flight for each channel that has any. Guarded by this object. */
  private final Map<ChannelId, Long> inFlight = new HashMap<>();

  private long totalInFlight;

  private final Set<ChannelId> warnedOfBlockZero =
      Collections.synchronizedSet(BoundedCollections.set(MAX_WARNED_CHANNELS));

  MessagePublisher(NodePorts ports, CommandSender commands, long maxUnpushedBytes) {
    this.codec = ports.codec();
    this.crypto = ports.crypto();
    this.signer = new MessageSigner(ports.crypto(), ports.codec());
    this.commands = commands;
    this.maxInFlightBytes = Math.multiplyExact(OPEN_BYTES_FACTOR, maxUnpushedBytes);
  }

  /**
   * Publishes a message. If {@code accepted} is given, it completes before the backpressure
   * applies.
   */
  CompletionStage<Void> gossip(GossipMessage message, @Nullable CompletableFuture<Reply> accepted) {
    requireGossiped(message);
    return send(message, linkOf(message.content()), accepted, /* runsAhead= */ false);
  }

  /** Publishes a message that needs no checks. {@link Command.Gossip} explains the parameters. */
  CompletionStage<Void> send(
      GossipMessage message,
      BlockLink link,
      @Nullable CompletableFuture<Reply> accepted,
      boolean runsAhead) {
    SignedMessage encoded = encode(message);
    int bytes = encoded.envelope().weight();
    try {
      reserve(message.channel(), bytes);
    } catch (RejectedExecutionException full) {
      return CompletableFuture.failedStage(full);
    }
    CompletionStage<Void> sent =
        accepted == null
            ? commands.execute(new Command.Gossip(encoded, link))
            : commands.execute(
                ticket -> new Command.Gossip(encoded, link, ticket, runsAhead), accepted);
    return sent.whenComplete((done, failure) -> {
      release(message.channel(), bytes);
      if (failure == null && isBlockZero(message)) {
        warnOfBlockZero(message.channel());
      }
    });
  }

  private static boolean isBlockZero(GossipMessage message) {
    return message.content() instanceof Content.DataMessage(Content.Payload block)
        && block.number() == 0;
  }

  private void warnOfBlockZero(ChannelId channel) {
    if (warnedOfBlockZero.add(channel)) {
      LOG.warn(
          "channel {}: no peer will deliver block 0, because block 0 is the join block and a"
              + " channel starts at height 1; number your blocks from 1",
          channel);
    }
  }

  /** A channel with little in flight is never rejected because of the backlog of other channels. */
  private synchronized void reserve(ChannelId channel, long bytes) {
    if (totalInFlight > maxInFlightBytes
        && inFlight.getOrDefault(channel, 0L) > Math.min(maxInFlightBytes, SlowLink.LARGE_BYTES)) {
      throw new RejectedExecutionException(
          totalInFlight
              + " bytes have not been pushed yet: wait for the stages returned by gossip()");
    }
    inFlight.merge(channel, bytes, Long::sum);
    totalInFlight += bytes;
  }

  private synchronized void release(ChannelId channel, long bytes) {
    inFlight.merge(channel, -bytes, Long::sum);
    inFlight.remove(channel, 0L);
    totalInFlight -= bytes;
  }

  private BlockLink linkOf(Content content) {
    return content instanceof Content.DataMessage(Content.Payload payload)
        ? crypto.linkOf(payload.block())
        : BlockLink.UNKNOWN;
  }

  private static void requireGossiped(GossipMessage message) {
    String name = message.content().getClass().getSimpleName();
    if (!isGossiped(message.content())) {
      throw new IllegalArgumentException(
          name
              + " cannot be gossiped: either the node creates it itself, or it must be sent with"
              + " send()");
    }
    TagRules.requireLegal(message);
  }

  /**
   * Returns whether applications may gossip this content. The node creates membership, identity and
   * StateInfo messages itself, and the remaining types are sent to individual peers.
   */
  private static boolean isGossiped(Content content) {
    return content instanceof Content.DataMessage || content instanceof Content.LeadershipMessage;
  }

  private SignedMessage encode(GossipMessage message) {
    if (SigningRules.isSigned(message.content())) {
      return signer.sign(message, Optional.empty());
    }
    // Blocks are the only unsigned messages that applications may gossip.
    long number = ((Content.DataMessage) message.content()).payload().number();
    // The decoded message shares the encoded bytes, so the node does not keep the block twice.
    Bytes encoded = codec.encode(message);
    return BlockMessages.decode(codec, encoded, message.channel(), number)
        .orElseGet(() -> new SignedMessage(Envelope.unsigned(encoded), message));
  }
}
