// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.parts;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.PullType;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.message.TagRules;
import dev.hearsay.domain.parts.PartMessage.Announcement;
import dev.hearsay.domain.parts.PartMessage.Held;
import dev.hearsay.domain.parts.PartMessage.Part;
import dev.hearsay.domain.parts.PartMessage.Status;
import dev.hearsay.domain.port.BlockMessages;
import dev.hearsay.domain.port.MessageCodec;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Wraps a {@link PartMessage} in a pull message, so that every codec and transport can send it. The
 * nonce of the enclosing gossip message identifies the kind of part message. In a regular pull
 * message, that nonce is 0.
 */
final class PartCodec {

  private static final long ANNOUNCEMENT = 1;
  private static final long DEALT_PART = 2;
  private static final long PART = 3;
  private static final long STATUS = 4;
  private static final long HELD = 5;

  /** An extra field in the manifest. It makes older nodes reject the parts instead of the block. */
  private static final Bytes COMPRESSED = Bytes.utf8("deflate");

  private static final int LAYOUT_BYTES = 3 * Integer.BYTES;

  /**
   * An upper bound on the size of a manifest's fields. The bound holds even for the longest channel
   * name.
   */
  private static final int MAX_MANIFEST_BYTES = 512;

  private final ChannelId channel;
  private final MessageCodec codec;
  private final int maxBlockBytes;

  PartCodec(ChannelId channel, MessageCodec codec, int maxBlockBytes) {
    this.channel = channel;
    this.codec = codec;
    this.maxBlockBytes = maxBlockBytes;
  }

  static boolean isPartMessage(GossipMessage message) {
    return message.nonce() >= ANNOUNCEMENT
        && message.nonce() <= HELD
        && message.content() instanceof Content.Pull pull
        && pull.type() == PullType.BLOCK;
  }

  // ---- encoding

  /** Returns the message that the source must sign. */
  GossipMessage draft(Manifest manifest) {
    Layout layout = manifest.layout();
    ByteBuffer numbers = ByteBuffer.allocate(LAYOUT_BYTES);
    numbers.putInt(layout.size()).putInt(layout.shares()).putInt(layout.rounds());
    List<Bytes> fields =
        new ArrayList<>(
            List.of(manifest.source().value(), manifest.root(), Bytes.wrap(numbers.array())));
    if (manifest.isCompressed()) {
      fields.add(COMPRESSED);
    }
    return message(ANNOUNCEMENT, new Content.DataDigest(manifest.number(), fields, PullType.BLOCK));
  }

  /** Returns the bytes from which the parts of a compressed block are cut. */
  Bytes encode(Content.Payload compressed) {
    return BlockMessages.encode(codec, channel, compressed).envelope().payload();
  }

  SignedMessage encode(Part part) {
    List<Envelope> fields =
        new ArrayList<>(
            List.of(
                part.announcement().signed().envelope(),
                Envelope.signed(part.bytes(), part.proof())));
    part.leftOut().forEach(member -> fields.add(Envelope.unsigned(member.value())));
    Content content = new Content.DataUpdate(part.index(), fields, PullType.BLOCK);
    return encode(message(part.isDealt() ? DEALT_PART : PART, content));
  }

  SignedMessage encode(Status status) {
    List<Bytes> fields = List.of(status.root(), Bytes.wrap(status.missing().toByteArray()));
    return encode(
        message(STATUS, new Content.DataRequest(status.number(), fields, PullType.BLOCK)));
  }

  SignedMessage encode(Held held) {
    return encode(
        message(
            HELD, new Content.DataRequest(held.number(), List.of(held.root()), PullType.BLOCK)));
  }

  private SignedMessage encode(GossipMessage message) {
    return new SignedMessage(Envelope.unsigned(codec.encode(message)), message);
  }

  private GossipMessage message(long kind, Content content) {
    return new GossipMessage(kind, channel, TagRules.tagFor(content), content);
  }

  // ---- decoding

  /** Decodes a message. Returns empty if it is malformed. */
  Optional<? extends PartMessage> decode(SignedMessage signed) {
    long kind = signed.message().nonce();
    return switch (signed.content()) {
      case Content.DataUpdate update when kind == DEALT_PART || kind == PART ->
          part(update, kind == DEALT_PART);
      case Content.DataRequest request when kind == STATUS -> status(request);
      case Content.DataRequest request when kind == HELD -> held(request);
      default -> announcement(signed.envelope());
    };
  }

  private Optional<Part> part(Content.DataUpdate update, boolean isDealt) {
    int index = (int) update.nonce();
    List<Envelope> fields = update.data();
    if (fields.size() < 2 || index != update.nonce()) {
      return Optional.empty();
    }
    Envelope body = fields.get(1);
    Set<PkiId> leftOut = new LinkedHashSet<>();
    fields.subList(2, fields.size()).forEach(field -> leftOut.add(new PkiId(field.payload())));
    return announcement(fields.getFirst())
        .map(announced ->
            new Part(announced, index, body.payload(), body.signature(), isDealt, leftOut));
  }

  private static Optional<Held> held(Content.DataRequest request) {
    return request.digests().size() == 1
        ? Optional.of(new Held(request.nonce(), request.digests().getFirst()))
        : Optional.empty();
  }

  private Optional<Status> status(Content.DataRequest request) {
    List<Bytes> fields = request.digests();
    int maxBitmapBytes = maxBlockBytes / Layout.MIN_PART_BYTES / Byte.SIZE + 1;
    if (fields.size() != 2 || fields.getLast().length() > maxBitmapBytes) {
      return Optional.empty();
    }
    BitSet missing = BitSet.valueOf(fields.getLast().toArray());
    return Optional.of(new Status(request.nonce(), fields.getFirst(), missing));
  }

  /**
   * Decodes an announcement from a copy of its bytes. Without the copy, a stored announcement would
   * keep the accompanying part in memory.
   */
  private Optional<Announcement> announcement(Envelope envelope) {
    if (envelope.payload().length() > MAX_MANIFEST_BYTES
        || envelope.signature().length() > PeerIdentity.MAX_MESSAGE_BYTES
        || !(codec.decode(envelope.withoutSecret().compact())
            instanceof Decoded.Value<SignedMessage>(SignedMessage signed))) {
      return Optional.empty();
    }
    return manifest(signed.message()).map(manifest -> new Announcement(manifest, signed));
  }

  private Optional<Manifest> manifest(GossipMessage message) {
    if (message.nonce() != ANNOUNCEMENT
        || !message.channel().equals(channel)
        || !(message.content() instanceof Content.DataDigest(long number, var fields, var _))
        || !(fields.size() == 3 || (fields.size() == 4 && fields.getLast().equals(COMPRESSED)))
        || fields.get(2).length() != LAYOUT_BYTES) {
      return Optional.empty();
    }
    ByteBuffer numbers = fields.get(2).asByteBuffer();
    Layout layout = new Layout(numbers.getInt(), numbers.getInt(), numbers.getInt());
    return layout.isValid()
        ? Optional.of(
            new Manifest(
                number, new PkiId(fields.get(0)), fields.get(1), layout, fields.size() == 4))
        : Optional.empty();
  }

  /** Decodes a reassembled message. Returns empty if it is not the block that was announced. */
  Optional<SignedMessage> block(Manifest manifest, Bytes whole) {
    return BlockMessages.decode(codec, whole, channel, manifest.number());
  }
}
