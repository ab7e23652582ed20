// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire.config;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.wire.BoundedParser;
import dev.hearsay.wire.ZeroCopy;
import dev.hearsay.wire.common.ChannelHeader;
import dev.hearsay.wire.common.Config;
import dev.hearsay.wire.common.ConfigEnvelope;
import dev.hearsay.wire.common.ConfigUpdate;
import dev.hearsay.wire.common.Envelope;
import dev.hearsay.wire.common.Payload;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The kinds of non-block files that Fabric's tools write, often next to a block file. The kind is
 * used only in error messages, because it is guessed from the file's structure and the file may be
 * damaged.
 */
@InternalApi
public enum FileKind {
  /** A transaction envelope, as written by {@code configtxgen}. */
  TRANSACTION("a transaction, such as one that creates or updates a channel"),
  /** A configuration extracted from its block, or the difference between two configurations. */
  CONFIGURATION("a bare configuration or configuration update"),
  /** JSON, as written by {@code configtxlator}. */
  JSON("JSON"),
  /** A key or certificate. */
  PEM("a PEM key or certificate"),
  /** Any other text. */
  TEXT("text");

  /** The number of leading bytes examined to decide whether a file is text. */
  private static final int BEGINNING = 1024;

  private final String words;

  FileKind(String words) {
    this.words = words;
  }

  /**
   * Detects the kind of a file, or returns empty if the content might be a block or part of one.
   */
  public static Optional<FileKind> of(Bytes content) {
    byte[] start = content.slice(0, Math.min(BEGINNING, content.length())).toArray();
    String text = new String(start, StandardCharsets.ISO_8859_1);
    // In UTF-16, every other byte is zero.
    boolean isUtf16 = text.startsWith("\u00ff\u00fe") || text.startsWith("\u00fe\u00ff");
    String plain = isUtf16 ? text.substring(2).replace("\0", "") : text;
    if (isUtf16 || isText(plain)) {
      return Optional.of(ofText(plain.replace("\u00ef\u00bb\u00bf", "").strip()));
    }
    if (isTransaction(content)) {
      return Optional.of(TRANSACTION);
    }
    return isConfiguration(content) ? Optional.of(CONFIGURATION) : Optional.empty();
  }

  /**
   * Returns whether the content is free of control characters. A block header always contains
   * control characters.
   */
  private static boolean isText(String content) {
    return !content.isBlank()
        && content.chars().noneMatch(c -> Character.isISOControl(c) && "\t\n\f\r".indexOf(c) < 0);
  }

  private static FileKind ofText(String text) {
    if (text.contains("-----BEGIN ")) {
      return PEM;
    }
    return text.startsWith("{") || text.startsWith("[") ? JSON : TEXT;
  }

  private static boolean isTransaction(Bytes content) {
    return parse(Envelope.getDefaultInstance(), content)
        .flatMap(envelope ->
            parse(Payload.getDefaultInstance(), ZeroCopy.toBytes(envelope.getPayload())))
        .map(payload -> payload.getHeader().getChannelHeader())
        .flatMap(header -> parse(ChannelHeader.getDefaultInstance(), ZeroCopy.toBytes(header)))
        .filter(header -> ChannelId.of(header.getChannelId()).isWellFormed())
        .isPresent();
  }

  private static boolean isConfiguration(Bytes content) {
    return parse(Config.getDefaultInstance(), content)
            .or(() ->
                parse(ConfigEnvelope.getDefaultInstance(), content).map(ConfigEnvelope::getConfig))
            .filter(Config::hasChannelGroup)
            .isPresent()
        || parse(ConfigUpdate.getDefaultInstance(), content)
            .filter(ConfigUpdate::hasWriteSet)
            .isPresent();
  }

  /**
   * Parses a message, or returns empty if it has unknown fields. Unknown fields indicate that the
   * message is of a different type.
   */
  private static <M extends Message> Optional<M> parse(M type, Bytes content) {
    try {
      return Optional.of(BoundedParser.keepingUnknownFields(content).parse(type, content))
          .filter(message -> message.getUnknownFields().isEmpty());
    } catch (InvalidProtocolBufferException other) {
      return Optional.empty();
    }
  }

  /** Returns a description of the file's content that can be used in a sentence. */
  @Override
  public String toString() {
    return words;
  }
}
