// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.block;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static dev.hearsay.wire.RawFields.field;
import static dev.hearsay.wire.RawFields.varint;
import static dev.hearsay.wire.ZeroCopy.toByteString;
import static dev.hearsay.wire.ZeroCopy.toBytes;

import com.google.protobuf.ByteString;
import com.google.protobuf.Timestamp;
import dev.hearsay.crypto.msp.SigningIdentity;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.wire.HashFunction;
import dev.hearsay.wire.SignedEnvelopes;
import dev.hearsay.wire.Transaction;
import dev.hearsay.wire.common.ChannelHeader;
import java.math.BigInteger;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.function.BinaryOperator;
import java.util.random.RandomGenerator;

/**
 * Creates endorsed transactions for benchmarks. Each one updates a JSON record, as a chaincode
 * would, and has real signatures. With two endorsers, a transaction has about 4.3 KB, most of which
 * is certificates. Fabric peers commit the transactions as invalid, because the chaincode is not
 * deployed. Not thread-safe.
 */
@InternalApi
public final class TransactionMaker {
  private static final ByteString NAMESPACE = copyFromUtf8("shipments");
  private static final ByteString CHAINCODE =
      field(2, NAMESPACE).concat(field(3, copyFromUtf8("1")));
  private static final int UNKNOWN_FIELD = 15;

  private final ChannelId channel;
  private final List<Signer> clients;
  private final List<Signer> endorsers;
  private final InstantSource clock;
  private final RandomGenerator random;
  private int count;

  /** Creates a maker whose clients take turns, and whose endorsers all sign every transaction. */
  public TransactionMaker(
      ChannelId channel,
      List<SigningIdentity> clients,
      List<SigningIdentity> endorsers,
      InstantSource clock,
      RandomGenerator random) {
    this.channel = channel;
    this.clients = clients.stream().map(Signer::of).toList();
    this.endorsers = endorsers.stream().map(Signer::of).toList();
    this.clock = clock;
    this.random = random;
  }

  /** Returns the envelope of a new endorsed transaction. */
  public Bytes endorsed() {
    return envelope(this::action);
  }

  /** Returns the envelope of a transaction that has random bytes instead of an action. */
  public Bytes incompressible(int bytes) {
    return envelope((header, creator) -> field(UNKNOWN_FIELD, toByteString(randomBytes(bytes))));
  }

  private Bytes envelope(BinaryOperator<ByteString> dataForHeaders) {
    Signer client = clients.get(count++ % clients.size());
    Bytes nonce = randomBytes(Signer.NONCE_BYTES);
    Instant now = clock.instant();
    ChannelHeader header =
        ChannelHeader.newBuilder()
            .setType(Transaction.ENDORSER_TRANSACTION)
            .setTimestamp(
                Timestamp.newBuilder().setSeconds(now.getEpochSecond()).setNanos(now.getNano()))
            .setChannelIdBytes(toByteString(channel.name()))
            .setTxId(HashFunction.SHA256.hash(nonce, client.identity().serialized()).toHex())
            .setExtension(field(2, CHAINCODE))
            .build();
    ByteString creator = SignedEnvelopes.signatureHeader(client.identity(), nonce);
    ByteString data = dataForHeaders.apply(header.toByteString(), creator);
    return Bytes.wrap(SignedEnvelopes.create(header, creator, data, client.key()).toByteArray());
  }

  /** Encodes Fabric's {@code Transaction} by field number, because nodes have no classes for it. */
  private ByteString action(ByteString header, ByteString creator) {
    String id = "shipment-" + randomName();
    ByteString record =
        copyFromUtf8(
            """
            {"carrier":"%s","documentHash":"%s","id":"%s","owner":"%s","price":%s,"quantity":%s,"updated":"%s"}\
            """
                .formatted(
                    randomName(),
                    randomBytes(32).toHex(),
                    id,
                    randomName(),
                    random.nextDouble(1_000),
                    random.nextInt(10_000),
                    clock.instant()));
    ByteString input = field(3, field(1, copyFromUtf8("Update")), field(1, record));
    ByteString proposal = field(1, field(1, field(2, CHAINCODE), input));
    Bytes proposalHash = HashFunction.SHA256.hash(toBytes(header.concat(creator).concat(proposal)));

    ByteString key = field(1, copyFromUtf8(id));
    ByteString version =
        field(2, varint(1, random.nextInt(1_000_000)), varint(2, random.nextInt(500)));
    ByteString readAndWrite = field(2, field(1, key, version), field(3, key, field(3, record)));
    ByteString results = field(1, field(2, field(1, NAMESPACE), readAndWrite));
    ByteString outcome = field(2, results, field(3, varint(1, 200)), field(4, CHAINCODE));
    ByteString response = field(1, toByteString(proposalHash)).concat(outcome);

    ByteString endorsed = field(1, response);
    for (Signer endorser : endorsers) {
      ByteString identity = toByteString(endorser.identity().serialized());
      ByteString signature = endorser.sign(response.concat(identity));
      endorsed = endorsed.concat(field(2, field(1, identity), field(2, signature)));
    }
    return field(1, field(1, creator), field(2, field(1, proposal), field(2, endorsed)));
  }

  private String randomName() {
    return new BigInteger(1, randomBytes(16).toArray()).toString(32).toUpperCase(Locale.ROOT);
  }

  private Bytes randomBytes(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return Bytes.wrap(bytes);
  }
}
