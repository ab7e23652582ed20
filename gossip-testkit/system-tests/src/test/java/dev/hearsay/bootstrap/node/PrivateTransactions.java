// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Sha256;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.common.Payload;
import org.hyperledger.fabric.protos.ledger.rwset.TxReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.HashedRWSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.hyperledger.fabric.protos.peer.ChaincodeAction;
import org.hyperledger.fabric.protos.peer.ChaincodeActionPayload;
import org.hyperledger.fabric.protos.peer.ProposalResponsePayload;
import org.hyperledger.fabric.protos.peer.Transaction;

/** Builds the parts of transactions that concern private data, with Fabric's own classes. */
final class PrivateTransactions {
  private PrivateTransactions() {}

  /** Returns private data that writes the given keys. */
  static Bytes writing(String... keys) {
    KVRWSet.Builder data = KVRWSet.newBuilder();
    for (String key : keys) {
      data.addWritesBuilder().setKey(key).setValue(ByteString.copyFromUtf8("value of " + key));
    }
    return Bytes.wrap(data.build().toByteArray());
  }

  /** Returns the envelope of an empty transaction. */
  static Bytes withId(ChannelId channel, String txId) {
    ChannelHeader header =
        ChannelHeader.newBuilder()
            .setType(HeaderType.ENDORSER_TRANSACTION_VALUE)
            .setChannelId(channel.toString())
            .setTxId(txId)
            .build();
    Payload.Builder payload = Payload.newBuilder();
    payload.getHeaderBuilder().setChannelHeader(header.toByteString());
    return Bytes.wrap(
        Envelope.newBuilder()
            .setPayload(payload.build().toByteString())
            .setSignature(ByteString.copyFromUtf8("unchecked"))
            .build()
            .toByteArray());
  }

  /** Returns the payload of a transaction that purges a key. */
  static Bytes purging(String namespace, String collection, String key) {
    HashedRWSet.Builder writes = HashedRWSet.newBuilder();
    writes
        .addHashedWritesBuilder()
        .setKeyHash(ByteString.copyFrom(Sha256.digest().digest(key.getBytes(UTF_8))))
        .setIsDelete(true)
        .setIsPurge(true);
    TxReadWriteSet.Builder results = TxReadWriteSet.newBuilder();
    results
        .addNsRwsetBuilder()
        .setNamespace(namespace)
        .addCollectionHashedRwsetBuilder()
        .setCollectionName(collection)
        .setHashedRwset(writes.build().toByteString());
    ChaincodeAction action =
        ChaincodeAction.newBuilder().setResults(results.build().toByteString()).build();
    ProposalResponsePayload response =
        ProposalResponsePayload.newBuilder().setExtension(action.toByteString()).build();
    ChaincodeActionPayload.Builder payload = ChaincodeActionPayload.newBuilder();
    payload.getActionBuilder().setProposalResponsePayload(response.toByteString());
    Transaction.Builder transaction = Transaction.newBuilder();
    transaction.addActionsBuilder().setPayload(payload.build().toByteString());
    return Bytes.wrap(transaction.build().toByteArray());
  }
}
