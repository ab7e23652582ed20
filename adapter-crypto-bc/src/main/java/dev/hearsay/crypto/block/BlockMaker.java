// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.block;

import static dev.hearsay.wire.ZeroCopy.toByteString;

import com.google.protobuf.ByteString;
import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.crypto.msp.SigningIdentity;
import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.wire.BlockHashes;
import dev.hearsay.wire.HashFunction;
import dev.hearsay.wire.SerializedBlocks;
import dev.hearsay.wire.Transaction;
import dev.hearsay.wire.TransactionPayloads;
import dev.hearsay.wire.ZeroCopy;
import dev.hearsay.wire.common.BlockHeader;
import dev.hearsay.wire.common.ConfigEnvelope;
import dev.hearsay.wire.common.Metadata;
import dev.hearsay.wire.common.MetadataSignature;
import dev.hearsay.wire.der.BoundedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * A factory that creates signed blocks the way an orderer does, for demos and benchmarks that have
 * no ordering service. Each block contains one transaction, whose payload is random unless you
 * supply one.
 *
 * <p>The first block has number 1 unless {@link #after(Bytes) after} is called, because block 0 is
 * the genesis block, which is not gossiped. Not thread-safe.
 */
public final class BlockMaker {

  /**
   * The maximum size of a transaction payload in bytes. Peers reject messages that are much larger.
   */
  public static final int MAX_PAYLOAD_BYTES = 64 << 20;

  private static final long FIRST = 1;

  private final ByteString channel;
  private final Signer orderer;
  private final HashFunction hash;
  private final RandomGenerator random;
  private long nextNumber = FIRST;
  private Bytes previousHash = Bytes.wrap(new byte[32]);
  private long lastConfiguration;

  /**
   * Creates a block maker for one channel.
   *
   * @param channel the channel
   * @param orderer the identity that signs the transactions and blocks
   * @param random the source of random payloads and nonces
   */
  public BlockMaker(ChannelId channel, SigningIdentity orderer, RandomGenerator random) {
    this(channel, Signer.of(orderer), orderer.key().hash(), random);
  }

  /**
   * Creates a block maker that signs with a node's crypto service. The service can come from any
   * crypto adapter.
   *
   * @param hash the hash function that the network uses for blocks
   */
  public BlockMaker(
      ChannelId channel, MessageCryptoService orderer, HashFunction hash, RandomGenerator random) {
    this(channel, Signer.of(orderer), hash, random);
  }

  private BlockMaker(ChannelId channel, Signer orderer, HashFunction hash, RandomGenerator random) {
    this.channel = toByteString(channel.name());
    this.orderer = orderer;
    this.hash = hash;
    this.random = random;
  }

  /**
   * Creates a block maker that continues a channel's chain from an existing block. It signs with
   * the key of one of the channel's orderers.
   *
   * @param mspId the MSP ID of the orderer's organization, such as {@code OrdererMSP}
   * @param member the orderer's directory, which contains its {@code msp} directory
   * @param block a file that contains the channel's latest block (for a new channel, the genesis
   *     block)
   * @throws CryptoConfigurationException if a directory or file cannot be used; the message is a
   *     single line
   */
  public static BlockMaker open(String mspId, Path member, Path block) {
    return open(mspId, member, block, SignatureProvider.select(ProviderPreference.AUTO));
  }

  /**
   * Works like {@link #open(String, Path, Path)}, but takes a provider for key types that Fabric
   * does not support.
   */
  public static BlockMaker open(String mspId, Path member, Path block, SignatureProvider provider) {
    SigningIdentity orderer =
        SigningIdentity.open(member.resolve("msp"), mspId, provider, Instant.now());
    BlockHeadline last = read(block, provider.hash());
    return new BlockMaker(last.channel(), orderer, new SecureRandom())
        .after(last.number(), last.hash(), last.lastConfiguration());
  }

  private static BlockHeadline read(Path file, HashFunction function) {
    // Reading a file takes twice its size in memory.
    int limit = (int) Math.min(2L * MAX_PAYLOAD_BYTES, Runtime.getRuntime().maxMemory() / 4);
    try {
      Bytes content =
          BoundedFile.read(file, limit)
              .orElseThrow(() -> unusable(file, "larger than " + (limit >> 20) + " MiB"));
      return BlockHeadline.of(content, function)
          .orElseThrow(() -> unusable(file, "not a block, or a damaged one"));
    } catch (IOException e) {
      throw unusable(file, "cannot be read (" + e.getClass().getSimpleName() + ")");
    }
  }

  private static CryptoConfigurationException unusable(Path file, String reason) {
    return new CryptoConfigurationException(
        file.toString(), reason, "specify a file that contains the channel's last block");
  }

  /**
   * Makes the next block follow an existing block. The block's signatures are not verified.
   *
   * @param block the channel's latest block, serialized (for a new channel, the genesis block)
   * @return this block maker
   * @throws IllegalArgumentException if the block is damaged, uses another hash function, or
   *     belongs to another channel
   */
  public BlockMaker after(Bytes block) {
    BlockHeadline last =
        BlockHeadline.of(block, hash)
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "not a block, a damaged one, or one that uses another hash function"));
    if (!toByteString(last.channel().name()).equals(channel)) {
      throw new IllegalArgumentException(
          "the block belongs to channel %s, not to %s"
              .formatted(last.channel(), channel.toStringUtf8()));
    }
    return after(last.number(), last.hash(), last.lastConfiguration());
  }

  /**
   * Works like {@link #after(Bytes)}, but needs only a summary of the existing block.
   *
   * @param number the number of the existing block (unsigned)
   * @param hash the hash of its header
   * @param configuration the number of the latest configuration block (unsigned)
   * @return this block maker
   */
  public BlockMaker after(long number, Bytes hash, long configuration) {
    nextNumber = number + 1;
    previousHash = hash;
    lastConfiguration = configuration;
    return this;
  }

  /**
   * Creates the next block with a random payload.
   *
   * @param payloadBytes the size of the transaction's payload, from 0 to {@value
   *     #MAX_PAYLOAD_BYTES}; the block is about 2 KiB larger
   */
  public MadeBlock next(int payloadBytes) {
    requireSize(payloadBytes);
    byte[] payload = new byte[payloadBytes];
    random.nextBytes(payload);
    return next(Bytes.wrap(payload));
  }

  private static void requireSize(int payloadBytes) {
    if (payloadBytes < 0 || payloadBytes > MAX_PAYLOAD_BYTES) {
      throw new IllegalArgumentException(
          "a payload of %s bytes: it must be between 0 and %s"
              .formatted(payloadBytes, MAX_PAYLOAD_BYTES));
    }
  }

  /**
   * Creates the next block with one transaction.
   *
   * @param payload the transaction's payload, at most {@value #MAX_PAYLOAD_BYTES} bytes; use {@link
   *     TransactionPayloads} to read it back
   */
  public MadeBlock next(Bytes payload) {
    return containing(transaction(payload));
  }

  /** Creates the next block like {@link #next(Bytes)}, with UTF-8 text as the payload. */
  public MadeBlock next(String payload) {
    return next(Bytes.utf8(payload));
  }

  /**
   * Creates a standalone transaction that can be submitted to one of the channel's orderers.
   *
   * @param payload the payload, as in {@link #next(Bytes)}
   * @return the serialized envelope
   */
  public Bytes transaction(Bytes payload) {
    requireSize(payload.length());
    return transaction(Transaction.ENDORSER_TRANSACTION, toByteString(payload));
  }

  /**
   * Creates the next block as a configuration block.
   *
   * @param transaction the serialized envelope that contains the new channel configuration
   */
  public MadeBlock configuring(Bytes transaction) {
    lastConfiguration = nextNumber;
    return containing(transaction);
  }

  /**
   * Creates the next block as a configuration block, wrapping the configuration in a transaction
   * signed by the orderer.
   *
   * @param configuration the new configuration, for example the result of an update from {@link
   *     ConfigUpdateMaker}
   */
  public MadeBlock configuring(ConfigEnvelope configuration) {
    return configuring(transaction(Transaction.CONFIG, configuration.toByteString()));
  }

  /**
   * Creates the next block from serialized envelopes, such as those of a {@link TransactionMaker}.
   */
  @InternalApi
  public MadeBlock containing(Bytes... transactions) {
    List<ByteString> data = Stream.of(transactions).map(ZeroCopy::toByteString).toList();
    BlockHeader header =
        BlockHeader.newBuilder()
            .setNumber(nextNumber)
            .setPreviousHash(toByteString(previousHash))
            .setDataHash(toByteString(hash.hash(transactions)))
            .build();
    Bytes headerBytes = BlockHashes.headerBytes(header);
    Bytes block = SerializedBlocks.encode(header, data, signatures(headerBytes));
    previousHash = hash.hash(headerBytes);
    return new MadeBlock(nextNumber++, block);
  }

  private Bytes transaction(int type, ByteString data) {
    return Bytes.wrap(orderer.transaction(type, channel, data, random).toByteArray());
  }

  private Metadata signatures(Bytes headerBytes) {
    ByteString signatureHeader = orderer.newHeader(random);
    ByteString value = SerializedBlocks.signedValue(lastConfiguration);
    ByteString signed = value.concat(signatureHeader).concat(toByteString(headerBytes));
    return Metadata.newBuilder()
        .setValue(value)
        .addSignatures(
            MetadataSignature.newBuilder()
                .setSignatureHeader(signatureHeader)
                .setSignature(orderer.sign(signed)))
        .build();
  }
}
