// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Sha256;
import dev.hearsay.domain.port.TransientStore.Purge;
import dev.hearsay.domain.port.TransientStore.WriteSets;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A reader for transaction write sets in Fabric's ledger format. Private data writes are stored in
 * a {@code KVRWSet}, and their hashes are stored in the corresponding transaction in the block. The
 * constants in this class are protobuf field numbers.
 */
public final class FabricWriteSets implements WriteSets {
  private static final int HASH_BYTES = 32;

  /**
   * This limit is far above the length of any real chaincode or collection name. Real names are
   * short because Fabric uses them in file names.
   */
  private static final int MAX_NAME_BYTES = 1024;

  /**
   * The path of field numbers from a {@code Transaction} to its results, which are a {@code
   * TxReadWriteSet}.
   */
  private static final int[] TRANSACTION_TO_RESULTS = {
    1, // actions
    2, // payload, a ChaincodeActionPayload
    2, // action
    1, // proposal_response_payload
    2, // extension, a ChaincodeAction
    1, // results
  };

  private static final int NS_RWSET = 2;
  private static final int NAMESPACE = 1;
  private static final int COLLECTION_HASHED_RWSET = 3;
  private static final int COLLECTION_NAME = 1;
  private static final int HASHED_RWSET = 2;
  private static final int HASHED_WRITES = 2;
  private static final int KEY_HASH = 1;
  private static final int IS_PURGE = 4;

  /** A field of {@code KVRWSet}. */
  private static final int WRITES = 3;

  /** A field of {@code KVWrite}. */
  private static final int KEY = 1;

  private record Collection(Bytes namespace, Bytes name) {
    boolean canExist() {
      return namespace.length() <= MAX_NAME_BYTES && name.length() <= MAX_NAME_BYTES;
    }
  }

  @Override
  public List<Purge> purges(Bytes block) {
    Map<Collection, Map<Bytes, Long>> purges = new LinkedHashMap<>();
    long position = 0;
    for (Bytes transaction : SerializedBlocks.transactionsOrNone(block)) {
      addPurges(results(transaction), position++, purges);
    }
    List<Purge> found = new ArrayList<>();
    purges.forEach((collection, keys) ->
        found.add(new Purge(collection.namespace().toUtf8(), collection.name().toUtf8(), keys)));
    return found;
  }

  /**
   * Returns the results of an endorser transaction, or empty bytes if the transaction is malformed
   * or of another type.
   */
  private static Bytes results(Bytes envelope) {
    Bytes found =
        Transaction.read(envelope)
            .filter(transaction -> transaction.type() == Transaction.ENDORSER_TRANSACTION)
            .map(Transaction::data)
            .orElse(Bytes.EMPTY);
    for (int i = 0; i < TRANSACTION_TO_RESULTS.length && !found.isEmpty(); i++) {
      found = ProtobufFields.value(found, TRANSACTION_TO_RESULTS[i]);
    }
    return found;
  }

  private static void addPurges(
      Bytes results, long position, Map<Collection, Map<Bytes, Long>> purges) {
    forEachWithHash(
        results,
        NS_RWSET,
        writes -> {
          Bytes namespace = ProtobufFields.value(writes, NAMESPACE);
          forEachWithHash(
              writes,
              COLLECTION_HASHED_RWSET,
              hashes -> {
                Collection collection =
                    new Collection(namespace, ProtobufFields.value(hashes, COLLECTION_NAME));
                if (collection.canExist()) {
                  forEachPurgedKey(
                      hashes,
                      key ->
                          purges
                              .computeIfAbsent(collection, added -> new LinkedHashMap<>())
                              .put(key, position));
                }
              });
        });
  }

  private static void forEachPurgedKey(Bytes collection, Consumer<Bytes> action) {
    forEachWithHash(
        ProtobufFields.value(collection, HASHED_RWSET),
        HASHED_WRITES,
        write -> {
          Bytes hash = ProtobufFields.value(write, KEY_HASH);
          if (hash.length() == HASH_BYTES && ProtobufFields.varint(write, IS_PURGE) != 0) {
            action.accept(hash.compact());
          }
        });
  }

  /**
   * Visits the values of a repeated field, skipping values that are too short to contain a hash.
   */
  private static void forEachWithHash(Bytes message, int number, Consumer<Bytes> action) {
    ProtobufFields fields = new ProtobufFields(message);
    while (fields.next(number)) {
      if (fields.length() > HASH_BYTES) {
        action.accept(fields.value());
      }
    }
  }

  @Override
  public Stream<Bytes> keyHashes(Bytes writes) {
    MessageDigest digest = Sha256.digest();
    return Stream.iterate(new ProtobufFields(writes), fields -> fields.next(WRITES), same -> same)
        .map(fields -> keyHash(fields.value(), digest));
  }

  private static Bytes keyHash(Bytes write, MessageDigest digest) {
    return ProtobufFields.value(write, KEY)
        .read((array, offset, length) -> {
          digest.update(array, offset, length);
          return Bytes.wrap(digest.digest());
        });
  }

  @Override
  public Bytes without(Bytes writes, Predicate<Bytes> isRemoved) {
    ProtobufFields fields = new ProtobufFields(writes);
    MessageDigest digest = Sha256.digest();
    ByteBuffer all = writes.asByteBuffer();
    byte[] kept = new byte[writes.length()];
    int length = 0;
    while (fields.next()) {
      if (!fields.isLengthDelimited(WRITES) || !isRemoved.test(keyHash(fields.value(), digest))) {
        all.get(fields.begin(), kept, length, fields.end() - fields.begin());
        length += fields.end() - fields.begin();
      }
    }
    return fields.isMalformed() || length == writes.length()
        ? writes
        : Bytes.wrap(Arrays.copyOf(kept, length));
  }
}
