// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.block;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.hearsay.crypto.msp.Member;
import dev.hearsay.crypto.msp.MspValidation;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.wire.BlockHashes;
import dev.hearsay.wire.BoundedParser;
import dev.hearsay.wire.HashFunction;
import dev.hearsay.wire.SerializedBlocks;
import dev.hearsay.wire.Transaction;
import dev.hearsay.wire.ZeroCopy;
import dev.hearsay.wire.common.Block;
import dev.hearsay.wire.common.IdentifierHeader;
import dev.hearsay.wire.common.Metadata;
import dev.hearsay.wire.common.MetadataSignature;
import dev.hearsay.wire.common.SignatureHeader;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A verifier for the blocks of one channel. It checks the block number, the channel, the data hash
 * and the orderers' signatures.
 *
 * <p>It does not check that a block links to its predecessor, because it does not know the
 * predecessor's hash. Stateless.
 */
@InternalApi
public final class FabricBlockVerifier {

  /** The maximum number of signatures; a block with more is rejected. */
  static final int MAX_SIGNATURES = 256;

  /**
   * The maximum combined size of the block header and the value field of the signature metadata.
   * Every signature covers both, and in a block from a real orderer they total about 100 bytes.
   * Without a limit, a sender could force the node to hash megabytes per signature.
   */
  static final int MAX_SIGNED_BYTES = 16 << 10;

  /**
   * The maximum number of bytes that neither the data hash nor a valid signature covers, apart from
   * {@link #BYTES_PER_TRANSACTION}. Any peer can add such bytes, and they would be stored forever.
   * In a block from a Fabric peer they total less than 200 bytes.
   */
  static final int MAX_UNSIGNED_BYTES = 4 << 10;

  /** The room for signatures that cannot be verified yet: about 100 ML-DSA-65 signers. */
  static final int MAX_UNVERIFIED_SIGNATURE_BYTES = 1 << 20;

  /** The framing of a transaction, and its validity flag in the metadata. */
  private static final int BYTES_PER_TRANSACTION = 7;

  /** The framing of a signature. */
  private static final int BYTES_PER_SIGNATURE = 12;

  private final ChannelId channel;
  private final SigningPolicy policy;
  private final HashFunction hash;

  /**
   * Creates a verifier for the blocks of {@code channel}, which must be signed as {@code policy}
   * requires.
   *
   * @param hash the hash function for the block data
   */
  public FabricBlockVerifier(ChannelId channel, SigningPolicy policy, HashFunction hash) {
    this.channel = channel;
    this.policy = policy;
    this.hash = hash;
  }

  /**
   * The rules for who must sign a channel's blocks. {@code ChannelMspManager} implements them using
   * {@link dev.hearsay.domain.config.ChannelRules}.
   */
  public interface SigningPolicy {

    /** Validates the identity of a signer in the channel. */
    MspValidation validate(PeerIdentity identity);

    /**
     * Returns whether a signature may identify its signer by the consenter's numeric ID in the
     * channel configuration, instead of including the signer's full identity.
     */
    boolean acceptsConsenterNumbers();

    /** Returns the identity of a consenter, or empty if no consenter has that number. */
    Optional<PeerIdentity> consenter(int number);

    /**
     * Returns whether these signers satisfy the policy.
     *
     * @param signers the members with valid signatures, without duplicates
     */
    boolean isSatisfiedBy(List<Member> signers);
  }

  /**
   * Verifies a block.
   *
   * @param claimedNumber the block number that the sender claims (unsigned)
   * @param serialized the serialized block
   */
  public BlockVerdict verify(long claimedNumber, Bytes serialized) {
    return verify(claimedNumber, serialized, this::problemWithData);
  }

  /**
   * Returns the minimum ledger height (unsigned) at which a block can be verified. At that height,
   * the ledger contains the configuration that is needed to verify the block.
   *
   * @param claimedNumber the claimed block number, as in {@link #verify}
   * @return the height, or 0 if the block is invalid regardless of the signing policy
   */
  public long verifiableFrom(long claimedNumber, Bytes serialized) {
    try {
      Block block = SerializedBlocks.parse(serialized);
      if (problemWithContent(claimedNumber, block, this::problemWithData).isPresent()) {
        return 0;
      }
      // A new configuration takes effect with the next block.
      long configuration = SerializedBlocks.lastConfiguration(SerializedBlocks.signatures(block));
      return BlockNumbers.lower(configuration + 1, claimedNumber);
    } catch (InvalidProtocolBufferException malformed) {
      return 0;
    }
  }

  /**
   * Verifies everything about a block except who signed it. Accepts whatever {@link #verify} does.
   */
  public BlockVerdict verifyContent(long claimedNumber, Bytes serialized) {
    return verdict(
        serialized,
        block -> {
          Optional<String> problem =
              problemWithContent(claimedNumber, block, this::problemWithData);
          if (problem.isPresent()) {
            return problem;
          }
          Optional<String> padding =
              problemWithPadding(serialized, block, unverifiedSignatureBytes(block));
          return padding.isPresent() && problemWithSigners(serialized, block).isPresent()
              ? padding
              : Optional.empty();
        });
  }

  private static long unverifiedSignatureBytes(Block block) throws InvalidProtocolBufferException {
    Metadata signatures = SerializedBlocks.signatures(block);
    long bytes = signatures.getValue().size();
    for (MetadataSignature each : signatures.getSignaturesList()) {
      int signer = each.getSignatureHeader().size() + each.getIdentifierHeader().size();
      bytes += signer == 0 ? 0 : signer + each.getSignature().size() + BYTES_PER_SIGNATURE;
    }
    return Math.min(bytes, MAX_UNVERIFIED_SIGNATURE_BYTES);
  }

  /** Verifies a block that was sent without its transactions. */
  public BlockVerdict verifyHeader(long claimedNumber, Bytes serialized) {
    return verify(claimedNumber, serialized, block -> Optional.empty());
  }

  private BlockVerdict verify(
      long claimedNumber, Bytes serialized, Function<Block, Optional<String>> checkOfData) {
    return verdict(
        serialized,
        block -> {
          Optional<String> problem = problemWithContent(claimedNumber, block, checkOfData);
          return problem.isPresent() ? problem : problemWithSigners(serialized, block);
        });
  }

  /** A check that returns a block's problem, or empty if there is none. */
  @FunctionalInterface
  private interface Check {
    Optional<String> problemWith(Block block) throws InvalidProtocolBufferException;
  }

  private static BlockVerdict verdict(Bytes serialized, Check check) {
    try {
      return check
          .problemWith(SerializedBlocks.parse(serialized))
          .<BlockVerdict>map(BlockVerdict.Refused::new)
          .orElseGet(BlockVerdict.Valid::new);
    } catch (BoundedParser.TooManyFieldsException tooMany) {
      return new BlockVerdict.Refused(String.valueOf(tooMany.getMessage()));
    } catch (InvalidProtocolBufferException malformed) {
      return new BlockVerdict.Refused("the block or one of its signatures is malformed");
    }
  }

  /**
   * Checks a block for problems that do not depend on who signed it. Returns a description of the
   * problem, or empty if there is none.
   */
  private static Optional<String> problemWithContent(
      long claimedNumber, Block block, Function<Block, Optional<String>> checkOfData)
      throws InvalidProtocolBufferException {
    if (!block.hasHeader()) {
      return Optional.of("it has no header");
    }
    long number = block.getHeader().getNumber();
    if (number != claimedNumber) {
      return Optional.of(
          "it was sent as block %s but has the number %s"
              .formatted(Long.toUnsignedString(claimedNumber), Long.toUnsignedString(number)));
    }
    Optional<String> problemWithData = checkOfData.apply(block);
    return problemWithData.isPresent() ? problemWithData : problemWithSignatures(block);
  }

  // ---- transactions

  private Optional<String> problemWithData(Block block) {
    List<Bytes> transactions = SerializedBlocks.transactions(block);
    if (transactions.isEmpty()) {
      return Optional.of("it contains no transaction");
    }
    Optional<Transaction> first = SerializedBlocks.firstTransaction(block);
    if (first.isEmpty() || !first.get().channel().equals(channel)) {
      return Optional.of("its first transaction does not belong to channel " + channel);
    }
    for (Bytes transaction : transactions) {
      if (!Transaction.isCanonical(transaction)) {
        return Optional.of("one of its transactions is malformed");
      }
    }
    if (transactions.size() > 1 && transactions.stream().anyMatch(Transaction::isConfiguration)) {
      return Optional.of("it contains a configuration together with other transactions");
    }
    return BlockHashes.hasValidDataHash(block, hash)
        ? Optional.empty()
        : Optional.of("its data hash does not match its transactions");
  }

  // ---- signatures

  private static Optional<String> problemWithSignatures(Block block)
      throws InvalidProtocolBufferException {
    if (block.getMetadata().getMetadataCount() == 0) {
      return Optional.of("it has no metadata");
    }
    Metadata signatures = SerializedBlocks.signatures(block);
    if (signatures.getSignaturesCount() > MAX_SIGNATURES) {
      return Optional.of("it has more than " + MAX_SIGNATURES + " signatures");
    }
    return signatures.getValue().size() + block.getHeader().getSerializedSize() > MAX_SIGNED_BYTES
        ? Optional.of("its header and signed metadata exceed " + MAX_SIGNED_BYTES + " bytes")
        : Optional.empty();
  }

  private Optional<String> problemWithSigners(Bytes serialized, Block block)
      throws InvalidProtocolBufferException {
    Metadata signatures = SerializedBlocks.signatures(block);
    ByteString header = ZeroCopy.toByteString(BlockHashes.headerBytes(block.getHeader()));
    Map<String, Member> signers = new LinkedHashMap<>();
    String firstRejection = "";
    long signedBytes = signatures.getValue().size();
    BoundedParser parser = BoundedParser.of(ZeroCopy.toBytes(block.getMetadata().getMetadata(0)));
    for (MetadataSignature signature : signatures.getSignaturesList()) {
      Optional<MspValidation> signer = signer(signature, parser).map(policy::validate);
      if (signer.orElse(null) instanceof MspValidation.Valid(Member member)
          && !signers.containsKey(member.identifier())
          && isValid(signature, signatures.getValue(), header, member)) {
        signers.put(member.identifier(), member);
        signedBytes +=
            signerHeader(signature).size() + signature.getSignature().size() + BYTES_PER_SIGNATURE;
      } else if (signer.orElse(null) instanceof MspValidation.Rejected rejected
          && firstRejection.isEmpty()) {
        firstRejection = " (" + rejected.detail() + ")";
      }
    }
    return policy.isSatisfiedBy(List.copyOf(signers.values()))
        ? problemWithPadding(serialized, block, signedBytes)
        : Optional.of(
            "its signatures do not satisfy the channel's policy: %s of its %s signatures are valid%s; its last configuration is in block %s"
                .formatted(
                    signers.size(),
                    signatures.getSignaturesCount(),
                    firstRejection,
                    Long.toUnsignedString(SerializedBlocks.lastConfiguration(signatures))));
  }

  /** Measures the serialized block, so that unknown and repeated fields count too. */
  private static Optional<String> problemWithPadding(
      Bytes serialized, Block block, long signedBytes) {
    long unsigned = serialized.length() - signedBytes;
    for (ByteString transaction : block.getData().getDataList()) {
      unsigned -= transaction.size() + BYTES_PER_TRANSACTION;
    }
    return unsigned > MAX_UNSIGNED_BYTES
        ? Optional.of("it is padded with " + unsigned + " bytes that no orderer has signed")
        : Optional.empty();
  }

  /** Returns the signer's identity, or empty if the consenter number is unknown. */
  private Optional<PeerIdentity> signer(MetadataSignature signature, BoundedParser parser)
      throws InvalidProtocolBufferException {
    if (namesConsenter(signature)) {
      return policy.consenter(
          parser
              .parse(IdentifierHeader.getDefaultInstance(), signature.getIdentifierHeader())
              .getIdentifier());
    }
    SignatureHeader header =
        parser.parse(SignatureHeader.getDefaultInstance(), signature.getSignatureHeader());
    return Optional.of(new PeerIdentity(ZeroCopy.toBytes(header.getCreator())));
  }

  private boolean namesConsenter(MetadataSignature signature) {
    return policy.acceptsConsenterNumbers()
        && signature.getSignatureHeader().isEmpty()
        && !signature.getIdentifierHeader().isEmpty();
  }

  private ByteString signerHeader(MetadataSignature signature) {
    return namesConsenter(signature)
        ? signature.getIdentifierHeader()
        : signature.getSignatureHeader();
  }

  private boolean isValid(
      MetadataSignature signature, ByteString value, ByteString header, Member signer) {
    Bytes message = ZeroCopy.toBytes(value.concat(signerHeader(signature)).concat(header));
    return signer.key().verify(ZeroCopy.toBytes(signature.getSignature()), message);
  }
}
