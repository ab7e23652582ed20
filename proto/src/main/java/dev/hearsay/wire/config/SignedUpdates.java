// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire.config;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.hearsay.domain.config.ConfigElements;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.port.BlockFormat.SignedUpdate;
import dev.hearsay.domain.port.MessageCryptoService.SignedData;
import dev.hearsay.wire.BoundedParser;
import dev.hearsay.wire.Transaction;
import dev.hearsay.wire.ZeroCopy;
import dev.hearsay.wire.common.ConfigGroup;
import dev.hearsay.wire.common.ConfigSignature;
import dev.hearsay.wire.common.ConfigUpdate;
import dev.hearsay.wire.common.ConfigUpdateEnvelope;
import dev.hearsay.wire.common.Envelope;
import dev.hearsay.wire.common.SignatureHeader;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;

/** A parser for configuration updates and the administrators' signatures on them. */
final class SignedUpdates {

  private static final String MALFORMED = "last_update is malformed";

  /**
   * The number of signatures is limited because each one can take milliseconds to verify. The limit
   * is generous: even a majority of 500 organizations needs only 251 signatures.
   */
  private static final int MAX_SIGNATURES = 1000;

  private SignedUpdates() {}

  /**
   * Reads an update. The envelope itself does not have to be signed.
   *
   * @throws UnusableConfigException if the envelope is malformed or is not a configuration update
   */
  static SignedUpdate read(Envelope envelope) {
    Transaction transaction =
        Transaction.read(
                ZeroCopy.toBytes(envelope.getPayload()), ZeroCopy.toBytes(envelope.getSignature()))
            .orElseThrow(() -> new UnusableConfigException(MALFORMED));
    if (transaction.type() != Transaction.CONFIG_UPDATE) {
      throw new UnusableConfigException(
          "last_update has type " + transaction.type() + ", which is not a configuration update");
    }
    BoundedParser parser = BoundedParser.of(transaction.data());
    try {
      var signed = parser.parse(ConfigUpdateEnvelope.getDefaultInstance(), transaction.data());
      if (signed.getSignaturesCount() > MAX_SIGNATURES) {
        throw new UnusableConfigException(
            "last_update has more than " + MAX_SIGNATURES + " signatures");
      }
      List<PeerIdentity> signers = new ArrayList<>();
      for (ConfigSignature signature : signed.getSignaturesList()) {
        var header =
            parser.parse(SignatureHeader.getDefaultInstance(), signature.getSignatureHeader());
        signers.add(new PeerIdentity(ZeroCopy.toBytes(header.getCreator())));
      }
      ConfigUpdate update =
          parser.parse(ConfigUpdate.getDefaultInstance(), signed.getConfigUpdate());
      return new SignedUpdate(
          ChannelId.of(update.getChannelId()),
          elements(update.hasReadSet(), update.getReadSet()),
          elements(update.hasWriteSet(), update.getWriteSet()),
          new Signatures(signed, signers));
    } catch (InvalidProtocolBufferException rejected) {
      throw UnusableConfigException.unparsed(MALFORMED, rejected);
    }
  }

  private static ConfigElements elements(boolean exist, ConfigGroup root) {
    return exist ? ConfigTrees.flatten(root) : new ConfigElements(List.of());
  }

  /**
   * A lazy list of the signed data. Each signature covers its own header followed by the whole
   * update. This list concatenates the header and the update only when an element is read, so only
   * one such concatenation is in memory at a time.
   */
  private static final class Signatures extends AbstractList<SignedData> {
    private final ConfigUpdateEnvelope signed;
    private final List<PeerIdentity> signers;

    Signatures(ConfigUpdateEnvelope signed, List<PeerIdentity> signers) {
      this.signed = signed;
      this.signers = signers;
    }

    @Override
    public SignedData get(int index) {
      ConfigSignature signature = signed.getSignatures(index);
      return new SignedData(
          signers.get(index),
          ZeroCopy.toBytes(signature.getSignatureHeader().concat(signed.getConfigUpdate())),
          ZeroCopy.toBytes(signature.getSignature()));
    }

    @Override
    public int size() {
      return signers.size();
    }
  }
}
