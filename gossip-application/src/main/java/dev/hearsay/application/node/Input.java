// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.domain.block.RequiredBlocks;
import dev.hearsay.domain.block.serve.StateTransferResponder;
import dev.hearsay.domain.channel.ChannelPeer;
import dev.hearsay.domain.channel.ChannelTimer;
import dev.hearsay.domain.compression.CompressionQueue;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.connection.ConnectionJobResult;
import dev.hearsay.domain.connection.ConnectionTimer;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.discovery.DiscoveryTimer;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.identity.IdentityTimer;
import dev.hearsay.domain.message.ConnectionInfo;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Lane;
import dev.hearsay.domain.message.ReceivedMessage;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.LinkEnd;
import dev.hearsay.domain.port.LinkInfo;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.domain.port.MessageCryptoService.IdentityVerdict;
import dev.hearsay.domain.pull.PullTimer;
import dev.hearsay.domain.routing.PushGossip;
import dev.hearsay.domain.trust.SigningQueue;
import dev.hearsay.domain.trust.VerificationQueue;
import dev.hearsay.domain.trust.VerifiedBlock;
import dev.hearsay.domain.trust.VerifiedMessage;
import java.time.Duration;
import java.util.List;

/**
 * An input to a node. Inputs are values, so they can be logged, hashed, stored and replayed.
 *
 * <p>Inputs come from the transport, offloaded jobs, timers and the application.
 */
public sealed interface Input {

  /**
   * Returns whether this input is handled ahead of other pending inputs. Prioritizing inputs in
   * this way keeps messages from other peers from delaying handshakes.
   */
  default boolean isUrgent() {
    return false;
  }

  // ---- From the transport

  /**
   * A link has opened. This input is urgent. It can safely be handled ahead of other inputs,
   * because it is always the link's first event.
   */
  record LinkUp(LinkId link, LinkInfo info) implements Input {
    @Override
    public boolean isUrgent() {
      return true;
    }
  }

  /** An envelope has arrived. Holds the decoded message, or the reason why decoding failed. */
  record Received(LinkId link, Decoded<SignedMessage> message, int bytes) implements Input {}

  /** More bytes of a large message have arrived. */
  record Receiving(LinkId link, int bytes) implements Input {}

  /** A link is ready to accept more data. */
  record Writable(LinkId link) implements Input {}

  /** A link has closed. */
  record LinkDown(LinkId link, LinkEnd cause, String detail) implements Input {}

  /** A ping has completed or failed. */
  record Pinged(long token, boolean answered, String detail) implements Input {}

  // ---- From offloaded jobs

  /** A connection job has finished signing or verifying a handshake. */
  record ConnectionJobDone(ConnectionJobResult result) implements Input {
    @Override
    public boolean isUrgent() {
      return true;
    }
  }

  /** The verification of a message has finished. */
  record MessageVerified(VerificationQueue.Completed<VerifiedMessage> completed) implements Input {}

  /** The verification of a block has finished. */
  record BlockVerified(VerificationQueue.Completed<VerifiedBlock> completed) implements Input {}

  /**
   * The blocks that a peer requested have been read, or the peer is not allowed to receive them.
   */
  record BlocksRead(StateTransferResponder.Completed completed) implements Input {}

  /** The addresses of a seed name have been looked up. */
  record Resolved(Endpoint name, List<String> addresses) implements Input {}

  /** Blocks have been compressed or decompressed. */
  record CompressionDone(CompressionQueue.Completed completed) implements Input {}

  /** The signing of an outgoing message has finished. */
  record MessageSigned(SigningQueue.Completed completed) implements Input {}

  /**
   * The revalidation of a stored identity has finished.
   *
   * @param advisorFailure why the verdict lacks the security advisor's answer, or an empty string
   */
  record Revalidated(ValidatedIdentity identity, IdentityVerdict verdict, String advisorFailure)
      implements Input {

    /** Creates the input for a complete verdict. */
    public Revalidated(ValidatedIdentity identity, IdentityVerdict verdict) {
      this(identity, verdict, "");
    }
  }

  /**
   * The crypto and transport adapters have accepted a configuration and are now using it.
   *
   * @param ticket the ticket of the join command
   */
  record ConfigAccepted(long ticket, ChannelConfig config) implements Input {}

  /**
   * The crypto or transport adapter has rejected a configuration.
   *
   * @param ticket the ticket of the join command
   * @param isAdapterFailure whether an adapter has failed, so that the configuration may be valid
   */
  record ConfigRefused(long ticket, ChannelConfig config, String detail, boolean isAdapterFailure)
      implements Input {

    /** Creates the input for an unusable configuration. */
    public ConfigRefused(long ticket, ChannelConfig config, String detail) {
      this(ticket, config, detail, false);
    }
  }

  /** The crypto and transport adapters have removed a channel's configuration. */
  record TrustEnded(ChannelId channel) implements Input {}

  // ---- From timers

  /** A timer has expired. */
  sealed interface TimerDue extends Input {}

  /** A connection timer has expired. */
  record ConnectionDue(ConnectionTimer timer) implements TimerDue {}

  /** A discovery timer has expired. */
  record DiscoveryDue(DiscoveryTimer timer) implements TimerDue {}

  /** An identity mapper timer has expired. */
  record IdentityDue(IdentityTimer timer) implements TimerDue {}

  /** An identity pull timer has expired. */
  record IdentityPullDue(PullTimer timer) implements TimerDue {}

  /** It is time to retry signing this node's identity message. */
  record IntroductionDue() implements TimerDue {}

  /** A channel timer has expired. */
  record ChannelDue(ChannelTimer timer) implements TimerDue {}

  /** It is time to check on a subscriber that had too many unread blocks. */
  record SubscriberDue(long subscription) implements TimerDue {}

  /** A batch of messages to push has reached its maximum delay. */
  record PushDue(PushGossip.Buffer buffer) implements TimerDue {}

  /** It is time to check the messages that topics are sending. */
  record TopicsDue() implements TimerDue {}

  /** The time for a stopping node's messages to leave has expired. */
  record StopDue() implements TimerDue {}

  // ---- From the application

  /**
   * The application has sent a command.
   *
   * @param ticket the number that is returned with the {@link Reply}, or 0 if no reply is needed
   */
  record Commanded(long ticket, Command command) implements Input {}

  /** A command from the application. */
  sealed interface Command {

    /** Returns the size of the command's data, except for a block, which has its own limit. */
    default int dataBytes() {
      return 0;
    }

    /** A command that always succeeds, within the step that receives it. */
    sealed interface Immediate extends Command {}

    /** A command that only a channel's state machines send. */
    sealed interface OfPeer extends Command {}

    /** A command that takes effect after the earlier commands for its channel. */
    sealed interface InChannel extends Command {

      /** Returns the channel, or {@link ChannelId#NONE} if the command waits for nothing. */
      ChannelId channel();
    }

    /** Connects to a bootstrap or anchor peer, retrying until it responds. */
    record Connect(Seed seed) implements Immediate {}

    /** Introduces the node to a peer without making that peer a seed. */
    record Contact(Seed peer) implements Immediate {}

    /** Changes the metadata in future heartbeats. */
    record UpdateMetadata(Bytes metadata) implements Immediate {}

    /**
     * Revalidates identities and repeats all pending verifications.
     *
     * @param cleared the identities to skip, in ascending order
     */
    record Suspect(List<PkiId> cleared) implements Immediate {}

    /**
     * Joins a channel, or updates its configuration if the given one is newer.
     *
     * @param mayBeRemoved whether the configuration may omit the local organization. The node then
     *     stays in contact with the members, who accept it once an update adds the organization
     */
    record JoinChannel(ChannelConfig config, boolean mayBeRemoved) implements InChannel {

      /** Creates a command whose configuration must list the local organization. */
      public JoinChannel(ChannelConfig config) {
        this(config, /* mayBeRemoved= */ false);
      }

      @Override
      public ChannelId channel() {
        return config.channel();
      }
    }

    /** Leaves a channel. The channel can be joined again later. */
    record LeaveChannel(ChannelId channel) implements InChannel {}

    /** Forgets a delivered block that a ledger has discarded, so that another copy is fetched. */
    record WithdrawBlock(ChannelId channel, long number) implements InChannel {}

    /** Withholds the blocks from {@code number} on, which is unsigned, from all peers. */
    record ShareBelow(ChannelId channel, long number) implements InChannel {}

    /**
     * Reports that the application's ledger holds all blocks below {@code height}, which is
     * unsigned.
     *
     * @param lastHash the hash of the ledger's last block, or empty if unknown
     * @param advertised the height to publish in the StateInfo
     * @param wantsSkipped whether the ledger still needs the blocks that the channel skips, because
     *     the application fills it. Otherwise, the node fills the ledger, and the height also shows
     *     that every configuration update below it has been judged
     */
    record UpdateLedgerHeight(
        ChannelId channel, long height, Bytes lastHash, long advertised, boolean wantsSkipped)
        implements InChannel {
      /** Creates the command for a ledger that the node fills, which knows about skipped blocks. */
      public UpdateLedgerHeight(ChannelId channel, long height, Bytes lastHash, long advertised) {
        this(channel, height, lastHash, advertised, /* wantsSkipped= */ false);
      }

      /** Creates the command for a node that advertises its whole ledger. */
      public UpdateLedgerHeight(ChannelId channel, long height, Bytes lastHash) {
        this(channel, height, lastHash, height);
      }

      /** Creates the command for a ledger that the application fills from a subscription. */
      public UpdateLedgerHeight(ChannelId channel, long height) {
        this(channel, height, Bytes.EMPTY, height, /* wantsSkipped= */ true);
      }

      @Override
      public int dataBytes() {
        return lastHash.length();
      }
    }

    /** Replaces the chaincodes in this node's StateInfo. */
    record UpdateChaincodes(ChannelId channel, List<Content.Chaincode> chaincodes)
        implements InChannel {
      /** Makes an unmodifiable copy of the chaincodes. */
      public UpdateChaincodes {
        chaincodes = List.copyOf(chaincodes);
      }
    }

    /**
     * Limits the total size of the blocks that the node keeps for other peers, across all channels.
     */
    record LimitStoredBlocks(long maxBytes) implements Immediate {}

    /**
     * Limits the total size of the StateInfos in all channels, of the unread blocks in all
     * subscriptions, and of the blocks in all send queues. Initially, only the limits in the
     * settings apply.
     *
     * <p>This is a command and not a setting, because the limits follow from the heap of the
     * process that runs the node.
     *
     * @param responseBytes the maximum size of a response to {@link FetchBlocks} after
     *     decompression
     */
    record LimitMemory(long stateInfoBytes, long unreadBytes, long unsentBytes, int responseBytes)
        implements Immediate {}

    /** Sets whether Fabric's service discovery lists this node. */
    record ListInServiceDiscovery(boolean listed) implements Command {}

    /** Sets which missing blocks a channel waits for indefinitely instead of skipping them. */
    record RequireEveryBlock(ChannelId channel, RequiredBlocks required) implements Immediate {
      /** Creates the command for a channel that either has a ledger or may skip any block. */
      public RequireEveryBlock(ChannelId channel, boolean hasLedger) {
        this(channel, hasLedger ? RequiredBlocks.ALL : RequiredBlocks.NONE);
      }
    }

    /** Reports that the node has received one of a channel's blocks from an orderer. */
    record OrdererDelivers(ChannelId channel) implements OfPeer {}

    /**
     * Gossips a message from this node. The message is already encoded, and signed if its content
     * requires a signature.
     *
     * @param link if the message is a block, its hash and the hash of the previous block, if known
     * @param acceptedTicket a second ticket, which is answered as soon as the node has accepted the
     *     message, or 0
     * @param runsAhead whether the caller publishes more blocks before it has this command's reply
     */
    record Gossip(SignedMessage message, BlockLink link, long acceptedTicket, boolean runsAhead)
        implements InChannel {
      /** Creates the command with a single reply. */
      public Gossip(SignedMessage message, BlockLink link) {
        this(message, link, 0, /* runsAhead= */ false);
      }

      /**
       * Creates the command for a message that is not a block, or for a block whose hashes are
       * unknown.
       */
      public Gossip(SignedMessage message) {
        this(message, BlockLink.UNKNOWN);
      }

      @Override
      public ChannelId channel() {
        return message.message().channel();
      }
    }

    /** Sends an envelope to each target. */
    record Send(ChannelId channel, Envelope envelope, Lane lane, List<PeerAddress> targets)
        implements InChannel {
      /** Makes an unmodifiable copy of the targets. */
      public Send {
        targets = List.copyOf(targets);
      }

      @Override
      public int dataBytes() {
        return envelope.weight();
      }
    }

    /**
     * Sends a message to random peers and collects their acknowledgments.
     *
     * @param message the message, whose nonce will be replaced
     * @param dataBytes the size of the encoded message
     * @param candidates the peers to choose from, in ascending order
     * @param among the channel that a candidate must still be in, or {@link ChannelId#NONE}
     * @param maxPeers the maximum number of peers to choose
     * @param minAck the number of acknowledgments after which the command completes, or 0 to wait
     *     for all responses
     * @param timeout the timeout for each peer, including the time to connect
     */
    record SendByCriteria(
        GossipMessage message,
        int dataBytes,
        List<PeerAddress> candidates,
        ChannelId among,
        int maxPeers,
        int minAck,
        Duration timeout)
        implements InChannel {
      /** Makes an unmodifiable copy of the candidates. */
      public SendByCriteria {
        candidates = List.copyOf(candidates);
      }

      @Override
      public ChannelId channel() {
        return among.isNone() ? message.channel() : among;
      }
    }

    /** Sends a response over the connection on which the original message arrived. */
    record Respond(ConnectionInfo to, ChannelId channel, Envelope envelope, Lane lane)
        implements Immediate {
      @Override
      public int dataBytes() {
        return envelope.weight();
      }
    }

    /**
     * Acknowledges a message.
     *
     * @param error the reason why processing failed, or empty on success
     */
    record Acknowledge(ReceivedMessage message, String error) implements Immediate {
      @Override
      public int dataBytes() {
        return message.signed().weight() + error.length();
      }
    }

    /** Reports that a pass-through subscriber's predicate has not selected a message. */
    record Decline(ReceivedMessage message) implements Immediate {
      @Override
      public int dataBytes() {
        return message.signed().weight();
      }

      /** Returns whether the node needs to know that such content was declined. */
      public static boolean appliesTo(Content content) {
        return content instanceof Content.RemoteStateRequest
            || content instanceof Content.PrivateDataMessage
            || content instanceof Content.RemotePrivateDataRequest
            || content instanceof Content.RemotePrivateDataResponse;
      }
    }

    /**
     * Subscribes to verified channel messages.
     *
     * @param subscription a unique number chosen by the application
     */
    record Subscribe(long subscription, Interest interest) implements Immediate {}

    /**
     * Subscribes to messages as they arrive, before they are checked.
     *
     * @param subscription a unique number chosen by the application
     */
    record SubscribePassThrough(long subscription, Interest interest) implements Immediate {}

    /** Subscribes to the private data messages that no pass-through subscriber selects. */
    record SubscribeUnclaimed(long subscription, Interest interest) implements Immediate {}

    /**
     * Reports that a subscriber has read messages, which frees space in its queue.
     *
     * @param blocks the count and size of the blocks read
     * @param others the count and size of the other messages read
     */
    record SubscriberRead(long subscription, Load blocks, Load others) implements Command {

      /** A subscriber reports at the latest when it has read this many bytes. */
      public static final long MAX_UNREPORTED_BYTES = 64 << 10;
    }

    /** Subscribes to a topic's events and questions. */
    record OpenTopic(long subscription, TopicMessage.Name name) implements Immediate {}

    /** Reports that a topic's handler has finished with its oldest message. */
    record Handled(long subscription, Bytes answer, boolean hasFailed) implements Immediate {
      @Override
      public int dataBytes() {
        return answer.length();
      }
    }

    /**
     * Sends a message to a topic's members, and replies with a {@link TopicReport}.
     *
     * @param only the one recipient, or {@link PkiId#NONE} for all members
     * @param timeout the time for the answers, which does not apply to an event
     */
    record SendToTopic(TopicMessage message, PkiId only, Duration timeout) implements InChannel {
      @Override
      public ChannelId channel() {
        return message.topic().channel();
      }

      @Override
      public int dataBytes() {
        return message.data().length();
      }
    }

    /** Cancels a subscription. */
    record Unsubscribe(long subscription) implements Immediate {}

    /** Counts the messages that are queued for each peer. */
    record CountQueued() implements Command {}

    /**
     * Requests a range of blocks from a peer, and replies with the unverified blocks if the peer
     * responds. The node does not have to be in the channel.
     */
    record FetchBlocks(ChannelId channel, PeerAddress peer, Content.RemoteStateRequest range)
        implements OfPeer {}

    /** Asks a peer whether it has stored a block, and replies if the peer answers. */
    record AskForCopy(ChannelId channel, ChannelPeer peer, long number) implements OfPeer {}

    /** Lists the peers that may be sending a large response to a request of the given age. */
    record ListResponding(Duration requestAge) implements OfPeer {}

    /** Tells peers that this node stands in for failed leaders. */
    record StandBy() implements OfPeer {}

    /**
     * Replies with a block's {@link dev.hearsay.domain.channel.BlockSupply}.
     *
     * @param exists whether an orderer has the block
     */
    record InspectSupply(ChannelId channel, long number, boolean exists) implements OfPeer {}

    /** Replies once a channel's leader is no longer alive, or another leader is watched instead. */
    record WatchLeader(ChannelId channel, PkiId leader) implements OfPeer {}

    /**
     * Stops the node and closes its links. The reply means that the node has begun to stop.
     *
     * @param timeout the maximum time for the node's messages to leave
     */
    record Stop(Duration timeout) implements Immediate {
      /** Creates the command that stops the node within its step. */
      public Stop() {
        this(Duration.ZERO);
      }
    }
  }
}
