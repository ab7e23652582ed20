// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Timestamp;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.wire.common.ChannelHeader;
import dev.hearsay.wire.common.Envelope;
import dev.hearsay.wire.common.Header;
import dev.hearsay.wire.common.Payload;
import java.util.Optional;

/**
 * A view of a transaction, which is an {@code Envelope} with its {@code Payload} and headers.
 *
 * <p>Any client of a channel can put any number of fields into a transaction, and orderers still
 * sign the block that contains it. Rejecting such a block would stall the ledger, so transactions
 * do not go through the {@link BoundedParser}. Instead, this class reads the fields in place, in
 * constant memory.
 *
 * @param payload the signed bytes, which consist of the headers and the data
 * @param signature the creator's signature
 * @param channelHeader a serialized {@code ChannelHeader}
 * @param signatureHeader a serialized {@code SignatureHeader}
 */
@InternalApi
public record Transaction(
    Bytes payload, Bytes signature, Bytes channelHeader, Bytes signatureHeader) {

  /** The type of a transaction that contains a channel configuration. */
  public static final int CONFIG = 1;

  /** The type of a transaction that requests a configuration update. */
  public static final int CONFIG_UPDATE = 2;

  /** The type of a transaction that contains the results of a chaincode invocation. */
  public static final int ENDORSER_TRANSACTION = 3;

  /**
   * Reads a serialized envelope, or returns empty if the envelope, its payload or a header is
   * malformed.
   */
  public static Optional<Transaction> read(Bytes envelope) {
    return ProtobufFields.isWellFormed(envelope)
        ? read(
            ProtobufFields.value(envelope, Envelope.PAYLOAD_FIELD_NUMBER),
            ProtobufFields.value(envelope, Envelope.SIGNATURE_FIELD_NUMBER))
        : Optional.empty();
  }

  /**
   * Reads a transaction from the two fields of its envelope, or returns empty if the payload or a
   * header is malformed.
   */
  public static Optional<Transaction> read(Bytes payload, Bytes signature) {
    return header(payload, Header.CHANNEL_HEADER_FIELD_NUMBER)
        .filter(ProtobufFields::isWellFormed)
        .flatMap(channelHeader ->
            header(payload, Header.SIGNATURE_HEADER_FIELD_NUMBER)
                .map(signer -> new Transaction(payload, signature, channelHeader, signer)));
  }

  private static Optional<Bytes> header(Bytes payload, int number) {
    return ProtobufFields.nestedValue(payload, Payload.HEADER_FIELD_NUMBER, number);
  }

  /**
   * Returns whether an envelope has the type {@link #CONFIG}. This allocates less than {@link
   * #read}.
   */
  public static boolean isConfiguration(Bytes envelope) {
    Bytes payload = ProtobufFields.value(envelope, Envelope.PAYLOAD_FIELD_NUMBER);
    return typeOf(header(payload, Header.CHANNEL_HEADER_FIELD_NUMBER).orElse(Bytes.EMPTY))
        == CONFIG;
  }

  /**
   * Returns whether an envelope has a payload and a signature, and is encoded the way Fabric
   * encodes it. A block's data hash covers the concatenated envelopes, so this check is the only
   * thing that pins down where one transaction ends and the next begins. A configuration may lack
   * the signature, as it does in a genesis block.
   */
  public static boolean isCanonical(Bytes envelope) {
    return isCanonical(envelope, /* isSigned= */ true)
        || (isCanonical(envelope, /* isSigned= */ false) && isConfiguration(envelope));
  }

  private static boolean isCanonical(Bytes envelope, boolean isSigned) {
    ProtobufFields fields = new ProtobufFields(envelope);
    if (!isNextCanonical(fields, Envelope.PAYLOAD_FIELD_NUMBER)
        || (isSigned && !isNextCanonical(fields, Envelope.SIGNATURE_FIELD_NUMBER))) {
      return false;
    }
    // Fabric keeps unknown fields and writes them last.
    while (fields.next()) {
      if (fields.isLengthDelimited(Envelope.PAYLOAD_FIELD_NUMBER)
          || fields.isLengthDelimited(Envelope.SIGNATURE_FIELD_NUMBER)) {
        return false;
      }
    }
    return !fields.isMalformed();
  }

  /**
   * Returns whether the next field has the given number, a non-empty value and the shortest
   * possible encoding.
   */
  private static boolean isNextCanonical(ProtobufFields fields, int number) {
    return fields.next()
        && fields.isLengthDelimited(number)
        && fields.length() > 0
        && fields.end() - fields.begin()
            == CodedOutputStream.computeUInt32Size(number, fields.length()) + fields.length();
  }

  /** Returns the transaction's data, whose format depends on the {@link #type}. */
  public Bytes data() {
    return ProtobufFields.value(payload, Payload.DATA_FIELD_NUMBER);
  }

  /** Returns the transaction type, such as {@link #CONFIG}. */
  public int type() {
    return typeOf(channelHeader);
  }

  private static int typeOf(Bytes channelHeader) {
    return (int) ProtobufFields.varint(channelHeader, ChannelHeader.TYPE_FIELD_NUMBER);
  }

  /** Returns the channel, without validating it. */
  public ChannelId channel() {
    return new ChannelId(
        ProtobufFields.value(channelHeader, ChannelHeader.CHANNEL_ID_FIELD_NUMBER));
  }

  /** Returns the transaction ID as UTF-8 bytes, without validating it. */
  public Bytes id() {
    return ProtobufFields.value(channelHeader, ChannelHeader.TX_ID_FIELD_NUMBER);
  }

  /** Returns the epoch, which is 0 in a valid transaction. */
  public long epoch() {
    return ProtobufFields.varint(channelHeader, ChannelHeader.EPOCH_FIELD_NUMBER);
  }

  /**
   * Returns the creation time claimed by the creator, in Unix seconds, or empty if there is no
   * timestamp.
   */
  public Optional<Long> creationSeconds() {
    Bytes timestamp = ProtobufFields.value(channelHeader, ChannelHeader.TIMESTAMP_FIELD_NUMBER);
    return timestamp.isEmpty()
        ? Optional.empty()
        : Optional.of(ProtobufFields.varint(timestamp, Timestamp.SECONDS_FIELD_NUMBER));
  }
}
