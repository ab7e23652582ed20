// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.msp;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.wire.BoundedParser;
import dev.hearsay.wire.HashFunction;
import dev.hearsay.wire.msp.SerializedIdentity;
import java.util.Optional;

/**
 * The two parts of a serialized identity: an MSP ID and a certificate. Neither is verified here;
 * that is the job of {@link Msp}.
 *
 * @param identity the serialized identity
 * @param org the organization that the identity claims to belong to
 * @param idBytes the certificate as received. It must not be re-encoded, because the PKI-ID is a
 *     hash of these bytes
 */
@InternalApi
public record ParsedIdentity(PeerIdentity identity, OrgId org, Bytes idBytes) {

  /** Parses an identity, or returns empty if it is malformed, absent or too large. */
  public static Optional<ParsedIdentity> parse(PeerIdentity identity) {
    if (identity.isNone() || isTooLarge(identity)) {
      return Optional.empty();
    }
    try {
      SerializedIdentity wire =
          BoundedParser.parseAlone(SerializedIdentity.getDefaultInstance(), identity.serialized());
      return Optional.of(
          new ParsedIdentity(
              new PeerIdentity(identity.serialized().compact()),
              new OrgId(wire.getMspid()),
              Bytes.wrap(wire.getIdBytes().toByteArray())));
    } catch (InvalidProtocolBufferException malformed) {
      return Optional.empty();
    }
  }

  static boolean isTooLarge(PeerIdentity identity) {
    return identity.serialized().length() > PeerIdentity.MAX_BYTES;
  }

  /** Creates the identity of a member of {@code org} from a PEM-encoded certificate. */
  public static ParsedIdentity of(OrgId org, Bytes pem) {
    SerializedIdentity wire =
        SerializedIdentity.newBuilder()
            .setMspid(org.mspId())
            .setIdBytes(ByteString.copyFrom(pem.asByteBuffer()))
            .build();
    return new ParsedIdentity(new PeerIdentity(Bytes.wrap(wire.toByteArray())), org, pem);
  }

  /** Returns the PKI-ID, which is the hash of the MSP ID and the certificate. */
  public PkiId pkiId(HashFunction function) {
    return new PkiId(function.hash(Bytes.utf8(org.mspId()), idBytes));
  }
}
