// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.block;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.crypto.msp.SigningIdentity;
import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.wire.HashFunction;
import dev.hearsay.wire.SignedEnvelopes;
import dev.hearsay.wire.TransactionPayloads;
import dev.hearsay.wire.common.Block;
import dev.hearsay.wire.common.BlockData;
import dev.hearsay.wire.common.BlockHeader;
import dev.hearsay.wire.common.BlockMetadata;
import dev.hearsay.wire.common.ChannelHeader;
import dev.hearsay.wire.common.ConfigEnvelope;
import dev.hearsay.wire.common.LastConfig;
import dev.hearsay.wire.common.Metadata;
import dev.hearsay.wire.common.MetadataSignature;
import dev.hearsay.wire.common.OrdererBlockMetadata;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Creates signed blocks as an orderer does, for demonstrations and measurements without an ordering
 * service. Each contains one transaction, with random bytes unless others are given.
 *
 * <p>The first block has number 1, unless {@link #after} is called: block 0 is the genesis block,
 * which is not sent by gossip. Not thread-safe.
 */
public final class BlockMaker {

  /** The maximum size of a transaction in bytes; peers reject much larger messages. */
  public static final int MAX_PAYLOAD_BYTES = 64 << 20;

  private static final long FIRST = 1;
  private static final int CONFIG = 1;
  private static final int TRANSACTION = 3;
  private static final int NONCE_BYTES = 24;

  /** Last configuration, transaction filter, orderer, commit hash: empty when a block is sent. */
  private static final List<ByteString> OTHER_METADATA =
      List.of(ByteString.EMPTY, ByteString.EMPTY, ByteString.EMPTY, ByteString.EMPTY);

  private final ByteString channel;
  private final Signer orderer;
  private final HashFunction hash;
  private final RandomGenerator random;
  private long nextNumber = FIRST;
  private Bytes previousHash = Bytes.wrap(new byte[32]);
  private long lastConfiguration;

  /**
   * Creates blocks of one channel.
   *
   * @param channel the channel
   * @param orderer signs the transactions and blocks
   * @param random the source of transactions and nonces
   */
  public BlockMaker(ChannelId channel, SigningIdentity orderer, RandomGenerator random) {
    this(channel, Signer.of(orderer), orderer.key().hash(), random);
  }

  /**
   * Likewise, with the cryptography of a node, which may be any adapter.
   *
   * @param hash the hash function of the network's blocks
   */
  public BlockMaker(
      ChannelId channel, MessageCryptoService orderer, HashFunction hash, RandomGenerator random) {
    this(channel, Signer.of(orderer), hash, random);
  }

  private BlockMaker(ChannelId channel, Signer orderer, HashFunction hash, RandomGenerator random) {
    this.channel = string(channel.name());
    this.orderer = orderer;
    this.hash = hash;
    this.random = random;
  }

  /**
   * Creates the blocks that follow one of a channel, with the keys of one of its orderers.
   *
   * @param mspId the MSP ID of the orderer's organization, such as {@code OrdererMSP}
   * @param member the folder of the orderer, which contains its {@code msp}
   * @param block a file with the last block of the channel: at first its genesis block
   * @throws CryptoConfigurationException if a folder or file cannot be used; the message has one
   *     line
   */
  public static BlockMaker open(String mspId, Path member, Path block) {
    return open(mspId, member, block, SignatureProvider.select(ProviderPreference.AUTO));
  }

  /** Likewise, with keys that Fabric does not have. */
  public static BlockMaker open(String mspId, Path member, Path block, SignatureProvider provider) {
    SigningIdentity orderer =
        SigningIdentity.open(member.resolve("msp"), mspId, provider, Instant.now());
    BlockHeadline last = read(block, provider.hash());
    return new BlockMaker(last.channel(), orderer, new SecureRandom())
        .after(last.number(), last.hash(), last.lastConfiguration());
  }

  private static BlockHeadline read(Path file, HashFunction function) {
    // reading takes twice the size, and a device such as /dev/zero has no end
    int limit = (int) Math.min(2L * MAX_PAYLOAD_BYTES, Runtime.getRuntime().maxMemory() / 4);
    try (InputStream in = Files.newInputStream(file)) {
      byte[] content = in.readNBytes(limit + 1);
      if (content.length > limit) {
        throw unusable(file, "larger than " + (limit >> 20) + " MiB");
      }
      return BlockHeadline.of(Bytes.wrap(content), function)
          .orElseThrow(() -> unusable(file, "not a block, or a damaged one"));
    } catch (IOException e) {
      throw unusable(file, "cannot be read (" + e.getClass().getSimpleName() + ")");
    }
  }

  private static CryptoConfigurationException unusable(Path file, String reason) {
    return new CryptoConfigurationException(
        file.toString(), reason, "name a file with the last block of the channel");
  }

  /**
   * Continues after an existing block.
   *
   * @param number its number, unsigned
   * @param hash the hash of its header
   * @param configuration the number of the last configuration block, unsigned
   * @return this maker
   */
  public BlockMaker after(long number, Bytes hash, long configuration) {
    nextNumber = number + 1;
    previousHash = hash;
    lastConfiguration = configuration;
    return this;
  }

  /**
   * Creates the next block.
   *
   * @param payloadBytes the size of the transaction's payload, from 0 to {@value
   *     #MAX_PAYLOAD_BYTES}; the block is about 2 KiB larger
   */
  public MadeBlock next(int payloadBytes) {
    requireSize(payloadBytes);
    return create(transaction(TRANSACTION, random(payloadBytes)));
  }

  private static void requireSize(int payloadBytes) {
    if (payloadBytes < 0 || payloadBytes > MAX_PAYLOAD_BYTES) {
      throw new IllegalArgumentException(
          "a payload of %s bytes: it must be from 0 to %s"
              .formatted(payloadBytes, MAX_PAYLOAD_BYTES));
    }
  }

  /**
   * Creates the next block with one transaction.
   *
   * @param payload the content of the transaction, of at most {@value #MAX_PAYLOAD_BYTES} bytes.
   *     {@link TransactionPayloads} reads it
   */
  public MadeBlock next(Bytes payload) {
    requireSize(payload.length());
    return create(transaction(TRANSACTION, string(payload)));
  }

  /** Like {@link #next(Bytes)}, with text in UTF-8. */
  public MadeBlock next(String payload) {
    return next(Bytes.utf8(payload));
  }

  /**
   * Creates a transaction without a block, for an orderer of the channel.
   *
   * @param payload its content, as in {@link #next(Bytes)}
   * @return the serialized envelope
   */
  public Bytes transaction(Bytes payload) {
    requireSize(payload.length());
    return bytes(transaction(TRANSACTION, string(payload)));
  }

  /**
   * Creates the next block with a new configuration of the channel.
   *
   * @param transaction the serialized envelope with the configuration
   */
  public MadeBlock configuring(Bytes transaction) {
    lastConfiguration = nextNumber;
    return create(string(transaction));
  }

  /**
   * Creates the next block with a new configuration of the channel, in a transaction that the
   * orderer signs.
   *
   * @param configuration for example the result of an update by {@link ConfigUpdateMaker}
   */
  public MadeBlock configuring(ConfigEnvelope configuration) {
    return configuring(bytes(transaction(CONFIG, configuration.toByteString())));
  }

  private MadeBlock create(ByteString transaction) {
    BlockHeader header = header(hash.hash(bytes(transaction)));
    Bytes headerBytes = BlockHashes.headerBytes(header.getNumber(), previousHash, dataHash(header));
    Block block =
        Block.newBuilder()
            .setHeader(header)
            .setData(BlockData.newBuilder().addData(transaction))
            .setMetadata(metadata(headerBytes))
            .build();
    previousHash = hash.hash(headerBytes);
    return new MadeBlock(nextNumber++, Bytes.wrap(block.toByteArray()));
  }

  private BlockHeader header(Bytes dataHash) {
    return BlockHeader.newBuilder()
        .setNumber(nextNumber)
        .setPreviousHash(string(previousHash))
        .setDataHash(string(dataHash))
        .build();
  }

  private static Bytes dataHash(BlockHeader header) {
    return bytes(header.getDataHash());
  }

  private ByteString transaction(int type, ByteString content) {
    ChannelHeader header =
        ChannelHeader.newBuilder().setType(type).setChannelIdBytes(channel).build();
    return SignedEnvelopes.create(header, signatureHeader(), content, orderer.key()).toByteString();
  }

  private BlockMetadata metadata(Bytes headerBytes) {
    ByteString signatureHeader = signatureHeader();
    ByteString value =
        OrdererBlockMetadata.newBuilder()
            .setLastConfig(LastConfig.newBuilder().setIndex(lastConfiguration))
            .build()
            .toByteString();
    Bytes signed = bytes(value.concat(signatureHeader).concat(string(headerBytes)));
    Metadata signatures =
        Metadata.newBuilder()
            .setValue(value)
            .addSignatures(
                MetadataSignature.newBuilder()
                    .setSignatureHeader(signatureHeader)
                    .setSignature(string(orderer.key().apply(signed))))
            .build();
    return BlockMetadata.newBuilder()
        .addMetadata(signatures.toByteString())
        .addAllMetadata(OTHER_METADATA)
        .build();
  }

  private ByteString signatureHeader() {
    return SignedEnvelopes.signatureHeader(orderer.identity(), bytes(random(NONCE_BYTES)));
  }

  private ByteString random(int count) {
    byte[] filled = new byte[count];
    random.nextBytes(filled);
    return UnsafeByteOperations.unsafeWrap(filled);
  }

  private static Bytes bytes(ByteString wire) {
    return Bytes.wrap(wire.toByteArray());
  }

  private static ByteString string(Bytes bytes) {
    return UnsafeByteOperations.unsafeWrap(bytes.asByteBuffer());
  }
}
