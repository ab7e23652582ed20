// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.ledger;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.hearsay.crypto.BcCrypto;
import dev.hearsay.crypto.CryptoSettings;
import dev.hearsay.crypto.block.BlockHashes;
import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.port.ChannelConfigurations;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.domain.port.MessageCryptoService.IdentityVerdict;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.wire.common.Block;
import dev.hearsay.wire.common.Metadata;
import dev.hearsay.wire.common.MetadataSignature;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Cryptography whose blocks are hashed with any hash function, and signed in another way than
 * Fabric's: the signature is a hash of the header and the orderers' MSP. Members are those of
 * Fabric.
 */
public final class SealCrypto implements MessageCryptoService, ChannelConfigurations {

  /** What block 1 may contain in place of the hash of the genesis block. */
  public static final Bytes ZEROS = Bytes.wrap(new byte[32]);

  private final BcCrypto members;
  private final String hashFunction;
  private final Map<ChannelId, ChannelConfig> channels = new ConcurrentHashMap<>();

  /**
   * The cryptography of a member of Org1.
   *
   * @param hashFunction its name in Java
   */
  public SealCrypto(Path msp, String hashFunction) {
    this.members =
        BcCrypto.open(
            CryptoSettings.of(msp, "Org1MSP"),
            SignatureProvider.select(ProviderPreference.AUTO),
            Instant.now());
    this.hashFunction = hashFunction;
  }

  /** All ports. */
  public CryptoAdapter adapter() {
    return new CryptoAdapter(this, members.advisor(), this);
  }

  /** All ports of a cryptography that knows no hashes, as is allowed. */
  public CryptoAdapter withoutHashes() {
    MessageCryptoService service =
        (MessageCryptoService)
            Proxy.newProxyInstance(
                MessageCryptoService.class.getClassLoader(),
                new Class<?>[] {MessageCryptoService.class},
                (proxy, method, arguments) ->
                    method.getName().equals("linkOf")
                        ? BlockLink.UNKNOWN
                        : method.invoke(this, arguments));
    return new CryptoAdapter(service, members.advisor(), this);
  }

  // ---- blocks

  /**
   * Gives a block of Fabric the hashes and the signature that this cryptography demands.
   *
   * @param config the configuration of its channel
   */
  public Bytes seal(Bytes block, Bytes previousHash, ChannelConfig config) {
    try {
      Block.Builder changed = Block.parseFrom(block.toArray()).toBuilder();
      changed.getHeaderBuilder().setPreviousHash(ByteString.copyFrom(previousHash.toArray()));
      return Bytes.wrap(sealed(changed.build(), config).toByteArray());
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException(e);
    }
  }

  private Block sealed(Block block, ChannelConfig config) throws InvalidProtocolBufferException {
    Block.Builder sealed = block.toBuilder();
    sealed.getHeaderBuilder().setDataHash(hash(block.getData().getDataList()));
    ByteString msp = ByteString.copyFrom(config.ordererOrgs().getFirst().msp().toArray());
    ByteString signature = hash(List.of(msp, headerOf(sealed.build())));
    Metadata signatures =
        Metadata.parseFrom(block.getMetadata().getMetadata(0)).toBuilder()
            .clearSignatures()
            .addSignatures(MetadataSignature.newBuilder().setSignature(signature))
            .build();
    sealed.getMetadataBuilder().setMetadata(0, signatures.toByteString());
    return sealed.build();
  }

  private static ByteString headerOf(Block block) {
    Bytes header =
        BlockHashes.headerBytes(
            block.getHeader().getNumber(),
            Bytes.wrap(block.getHeader().getPreviousHash().toByteArray()),
            Bytes.wrap(block.getHeader().getDataHash().toByteArray()));
    return ByteString.copyFrom(header.toArray());
  }

  private ByteString hash(List<ByteString> parts) {
    try {
      MessageDigest digest = MessageDigest.getInstance(hashFunction);
      parts.forEach(part -> digest.update(part.asReadOnlyByteBuffer()));
      return ByteString.copyFrom(digest.digest());
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalArgumentException(e);
    }
  }

  @Override
  public BlockVerdict verifyBlock(ChannelId channel, long claimedNumber, Bytes block) {
    ChannelConfig config = channels.get(channel);
    if (config == null) {
      return new BlockVerdict.Refused("the channel is not known");
    }
    try {
      Block parsed = Block.parseFrom(block.toArray());
      return parsed.getHeader().getNumber() == claimedNumber
              && parsed.equals(sealed(parsed, config))
          ? new BlockVerdict.Valid()
          : new BlockVerdict.Refused("the seal is wrong");
    } catch (InvalidProtocolBufferException e) {
      return new BlockVerdict.Refused("it is malformed");
    }
  }

  @Override
  public BlockLink linkOf(Bytes block) {
    try {
      Block parsed = Block.parseFrom(block.toArray());
      return new BlockLink(
          Bytes.wrap(hash(List.of(headerOf(parsed))).toByteArray()),
          Bytes.wrap(parsed.getHeader().getPreviousHash().toByteArray()));
    } catch (InvalidProtocolBufferException e) {
      return BlockLink.UNKNOWN;
    }
  }

  @Override
  public void accept(ChannelConfig config) {
    members.channels().accept(config);
    channels.put(config.channel(), config);
  }

  @Override
  public void forget(ChannelId channel) {
    members.channels().forget(channel);
    channels.remove(channel);
  }

  // ---- members

  @Override
  public ValidatedIdentity self() {
    return members.service().self();
  }

  @Override
  public Optional<PkiId> pkiIdOf(PeerIdentity identity) {
    return members.service().pkiIdOf(identity);
  }

  @Override
  public IdentityVerdict validate(PeerIdentity identity) {
    return members.service().validate(identity);
  }

  @Override
  public Bytes sign(Bytes message) {
    return members.service().sign(message);
  }

  @Override
  public boolean verify(ValidatedIdentity author, Bytes signature, Bytes message) {
    return members.service().verify(author, signature, message);
  }

  @Override
  public boolean verifyByChannel(
      ChannelId channel, PeerIdentity author, Bytes signature, Bytes message) {
    return members.service().verifyByChannel(channel, author, signature, message);
  }
}
