// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.recording;

import dev.hearsay.domain.channel.ChannelPeer;
import dev.hearsay.domain.channel.ChannelView;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.event.GossipEvent.BlockRoute;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.BlockEncoding;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.SecretEnvelope;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.domain.trust.BlockCheck;
import dev.hearsay.domain.trust.MessageCheck;
import dev.hearsay.domain.trust.MessageCheck.Signer;
import dev.hearsay.domain.trust.MessageVerifier;
import dev.hearsay.domain.trust.VerificationResult;
import dev.hearsay.domain.trust.VerifiedBlock;
import dev.hearsay.domain.trust.VerifiedMessage;
import dev.hearsay.recording.RecordCodec.Adapter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Defines how a recording stores the domain classes that are not records.
 *
 * <p>Messages are stored as their envelopes and decoded again on replay. Verified messages and
 * blocks can be created only by a verifier, so they are restored using the domain's own verifiers
 * and a crypto service that accepts every signature.
 */
final class TypeAdapters {

  private final MessageCodec codec;
  private final MessageVerifier messages;

  private record Time(long seconds, int nanos) {}

  private record StoredEndpoint(String text, String address) {}

  /** An envelope. The list holds at most one secret. */
  private record StoredEnvelope(Bytes payload, Bytes signature, List<SecretEnvelope> secret) {}

  /**
   * A verified message. If the message has no verified secret, it is restored as if the only check
   * had been that its author may read the channel.
   */
  private record StoredMessage(SignedMessage signed, ValidatedIdentity author, boolean hasSecret) {}

  private record StoredBlock(ChannelId channel, SignedMessage message, BlockLink link) {}

  /** A channel. The list holds the node's own StateInfo, if it has one. */
  private record StoredChannel(
      ChannelConfig config,
      boolean left,
      long ledgerHeight,
      List<Envelope> ownStateInfo,
      List<ChannelPeer> peers) {}

  private TypeAdapters(MessageCodec codec) {
    this.codec = codec;
    this.messages = new MessageVerifier(new AcceptAllCrypto(), codec);
  }

  /** Returns the adapters for all types that occur in a node's inputs and views. */
  static List<Adapter<?, ?>> of(MessageCodec codec) {
    return new TypeAdapters(codec).all();
  }

  private List<Adapter<?, ?>> all() {
    return List.of(
        new Adapter<>(
            Duration.class,
            Time.class,
            duration -> new Time(duration.getSeconds(), duration.getNano()),
            time -> Duration.ofSeconds(time.seconds, time.nanos)),
        new Adapter<>(
            Instant.class,
            Time.class,
            instant -> new Time(instant.getEpochSecond(), instant.getNano()),
            time -> Instant.ofEpochSecond(time.seconds, time.nanos)),
        new Adapter<>(PkiId.class, Bytes.class, PkiId::value, PkiId::new),
        new Adapter<>(
            Endpoint.class,
            StoredEndpoint.class,
            endpoint -> new StoredEndpoint(endpoint.text(), endpoint.pinnedAddress()),
            stored -> new Endpoint(stored.text).pinnedTo(stored.address)),
        new Adapter<>(
            Envelope.class,
            StoredEnvelope.class,
            envelope ->
                new StoredEnvelope(
                    envelope.payload(), envelope.signature(), envelope.secret().stream().toList()),
            TypeAdapters::envelope),
        new Adapter<>(SignedMessage.class, Envelope.class, SignedMessage::envelope, this::decoded),
        new Adapter<>(
            GossipMessage.class,
            Bytes.class,
            codec::encode,
            payload -> decoded(Envelope.unsigned(payload)).message()),
        new Adapter<>(
            VerifiedMessage.class,
            StoredMessage.class,
            message ->
                new StoredMessage(message.signed(), message.author(), message.secret().isPresent()),
            this::verified),
        new Adapter<>(
            VerifiedBlock.class,
            StoredBlock.class,
            block -> new StoredBlock(block.channel(), block.message(), block.link()),
            this::verified),
        new Adapter<>(
            ChannelView.class,
            StoredChannel.class,
            TypeAdapters::stored,
            channel -> {
              throw new UnsupportedOperationException("views are only compared, never decoded");
            }));
  }

  private static Envelope envelope(StoredEnvelope stored) {
    Envelope envelope = Envelope.signed(stored.payload, stored.signature);
    return stored.secret.isEmpty() ? envelope : envelope.withSecret(stored.secret.getFirst());
  }

  private SignedMessage decoded(Envelope envelope) {
    return switch (codec.decode(envelope)) {
      case Decoded.Value<SignedMessage>(SignedMessage message) -> message;
      case Decoded.Failed<SignedMessage> failed ->
          throw new IllegalArgumentException("a message is " + failed.explanation());
    };
  }

  private VerifiedMessage verified(StoredMessage stored) {
    ValidatedIdentity author = stored.author;
    Signer signer =
        stored.hasSecret ? new Signer.Known(author) : new Signer.Reader(author, ChannelId.NONE);
    MessageCheck request = new MessageCheck(stored.signed, author.pkiId(), signer);
    return switch (messages.verify(request, Instant.MIN, true)) {
      case VerificationResult.Passed(VerifiedMessage message) -> message;
      case VerificationResult.Failed<?> failed ->
          throw new IllegalArgumentException("a verified message is not valid: " + failed);
    };
  }

  private VerifiedBlock verified(StoredBlock stored) {
    if (stored.message.content() instanceof Content.DataMessage data
        && new MessageVerifier(new AcceptAllCrypto(stored.link), codec)
                .verify(
                    new BlockCheck(
                        stored.channel,
                        stored.message,
                        data,
                        BlockRoute.PULLED,
                        0,
                        BlockEncoding.NONE))
            instanceof VerificationResult.Passed(VerifiedBlock block)) {
      return block;
    }
    throw new IllegalArgumentException("a verified block is not valid");
  }

  private static StoredChannel stored(ChannelView channel) {
    return new StoredChannel(
        channel.config(),
        channel.left(),
        channel.ledgerHeight(),
        channel.ownStateInfo().map(SignedMessage::envelope).stream().toList(),
        channel.peers());
  }

  /** A crypto service that has no key and accepts every signature. Used only for recordings. */
  static final class AcceptAllCrypto extends NoCrypto {

    private final BlockLink link;

    AcceptAllCrypto() {
      this(BlockLink.UNKNOWN);
    }

    /** Creates a service that returns the given hashes for every block. */
    AcceptAllCrypto(BlockLink link) {
      this.link = link;
    }

    @Override
    public boolean verify(ValidatedIdentity author, Bytes signature, Bytes message) {
      return true;
    }

    @Override
    public boolean verifyByChannel(
        ChannelId channel, PeerIdentity author, Bytes signature, Bytes message) {
      return true;
    }

    @Override
    public BlockVerdict verifyBlock(ChannelId channel, long claimedNumber, Bytes block) {
      return new BlockVerdict.Valid();
    }

    @Override
    public BlockLink linkOf(Bytes block) {
      return link;
    }
  }
}
