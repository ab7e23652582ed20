// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import com.google.protobuf.ByteString;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.config.ChannelLevel;
import dev.hearsay.domain.config.ChannelRules;
import dev.hearsay.domain.config.Consenter;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.Sha256;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.policy.Principal;
import dev.hearsay.domain.policy.Principal.Exactly;
import dev.hearsay.domain.policy.Principal.InRole;
import dev.hearsay.domain.policy.Principal.InUnit;
import dev.hearsay.domain.policy.Principal.Role;
import dev.hearsay.domain.policy.Signers;
import dev.hearsay.domain.port.BlockVerifier;
import dev.hearsay.domain.port.CertificateDates;
import dev.hearsay.domain.port.ChannelConfigurations;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.domain.port.MessageCryptoService.IdentityVerdict;
import dev.hearsay.domain.port.MessageCryptoService.SignedData;
import dev.hearsay.domain.port.SecurityAdvisor;
import dev.hearsay.domain.port.StrictCryptoService;
import dev.hearsay.domain.provider.ConfiguredNode;
import dev.hearsay.testkit.contracts.OmittingMsp.Member;
import dev.hearsay.wire.der.Der;
import dev.hearsay.wire.der.PemBlock;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECKey;
import java.security.interfaces.EdECKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockHeader;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.IdentifierHeader;
import org.hyperledger.fabric.protos.common.Metadata;
import org.hyperledger.fabric.protos.common.MetadataSignature;
import org.hyperledger.fabric.protos.common.Payload;
import org.hyperledger.fabric.protos.common.SignatureHeader;
import org.hyperledger.fabric.protos.msp.FabricMSPConfig;
import org.hyperledger.fabric.protos.msp.FabricOUIdentifier;
import org.hyperledger.fabric.protos.msp.MSPConfig;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;

/**
 * A crypto adapter for P-256 that is correct except for one {@link Omission}. It parses with
 * Fabric's generated classes and the JDK, so it also shows that the contract encodes the formats
 * correctly. It reads only the files that the contract writes, and is not fit for any other use.
 */
final class OmittingCrypto implements StrictCryptoService, SecurityAdvisor, ChannelConfigurations {

  private static final Pattern UNIT =
      Pattern.compile(
          "(\\w++):\\n[ -]++(?:Certificate: (\\S++)\\n ++)?OrganizationalUnitIdentifier: (\\w++)");

  private final Omission omitted;
  private final OmittingMsp localMsp;
  private final Member self;
  private final TestKey key;
  private final Map<ChannelId, Channel> channels = new ConcurrentHashMap<>();
  private final Map<ChannelId, Past> past = new ConcurrentHashMap<>();

  /** The results that an omission reuses although their key is incomplete. */
  private final Map<Object, Object> cache = new HashMap<>();

  private record Channel(ChannelId id, Map<OrgId, OmittingMsp> msps, ChannelRules rules) {}

  private record Past(Channel channel, long last) {}

  /** Code that throws an exception if a check fails. */
  interface Checks {
    void run() throws Exception;
  }

  static boolean succeeds(Checks checks) {
    return verdict(checks) instanceof BlockVerdict.Valid;
  }

  private static BlockVerdict verdict(Checks checks) {
    try {
      checks.run();
      return new BlockVerdict.Valid();
    } catch (Exception failed) {
      return new BlockVerdict.Refused(failed.toString());
    }
  }

  private static <T> Optional<T> attempt(Callable<T> checks) {
    try {
      return Optional.of(checks.call());
    } catch (Exception failed) {
      return Optional.empty();
    }
  }

  static <T> T orRefuse(Callable<T> checks) {
    try {
      return checks.call();
    } catch (Exception failed) {
      throw new IllegalArgumentException(failed);
    }
  }

  @SuppressWarnings("unchecked") // Only one omission uses the cache.
  private <T> T cached(Omission check, Object key, T fresh) {
    return check == omitted ? (T) cache.computeIfAbsent(key, first -> fresh) : fresh;
  }

  // ---- the local MSP

  OmittingCrypto(Omission omitted, ConfiguredNode node) throws Exception {
    this.omitted = omitted;
    localMsp = new OmittingMsp(omitted, readMsp(node));
    self =
        localMsp.validate(
            read(node.mspFolder().resolve("signcerts")).getFirst(), ChannelLevel.V3_0);
    Bytes pkcs8 = PemBlock.first(bytes(read(node.keystore()).getFirst())).orElseThrow().content();
    PrivateKey secret =
        KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(pkcs8.toArray()));
    key = new TestKey(TestAlgorithm.P256, new KeyPair(self.certificate().getPublicKey(), secret));
    omitted.require(Omission.OWN_KEY, key.hasSigned(Bytes.EMPTY, key.sign(Bytes.EMPTY)));
    omitted.require(Omission.OWN_EXPIRATION, !self().isExpiredAt(node.clock().instant()));
  }

  private FabricMSPConfig readMsp(ConfiguredNode node) throws IOException {
    Path directory = node.mspFolder();
    FabricMSPConfig.Builder msp =
        FabricMSPConfig.newBuilder()
            .setName(node.org().mspId())
            .addAllRootCerts(read(directory.resolve("cacerts")))
            .addAllIntermediateCerts(read(directory.resolve("intermediatecerts")))
            .addAllAdmins(read(directory.resolve("admincerts")));
    if (omitted != Omission.LOCAL_CRLS) {
      msp.addAllRevocationList(read(directory.resolve("crls")));
    }
    String yaml = Files.readString(directory.resolve("config.yaml"));
    var nodeOus = msp.getFabricNodeOusBuilder().setEnable(yaml.contains("Enable: true"));
    for (Matcher found = UNIT.matcher(yaml); found.find(); ) {
      var unit = FabricOUIdentifier.newBuilder().setOrganizationalUnitIdentifier(found.group(3));
      if (found.group(2) != null) {
        unit.setCertificate(
            ByteString.copyFrom(Files.readAllBytes(directory.resolve(found.group(2)))));
      }
      switch (found.group(1)) {
        case "ClientOUIdentifier" -> nodeOus.setClientOuIdentifier(unit);
        case "PeerOUIdentifier" -> nodeOus.setPeerOuIdentifier(unit);
        case "AdminOUIdentifier" -> nodeOus.setAdminOuIdentifier(unit);
        case "OrdererOUIdentifier" -> nodeOus.setOrdererOuIdentifier(unit);
        default -> msp.addOrganizationalUnitIdentifiers(unit);
      }
    }
    return msp.build();
  }

  private static List<ByteString> read(Path directory) throws IOException {
    List<ByteString> contents = new ArrayList<>();
    if (Files.exists(directory)) {
      try (Stream<Path> files = Files.list(directory)) {
        for (Path file : files.sorted().toList()) {
          contents.add(ByteString.copyFrom(Files.readAllBytes(file)));
        }
      }
    }
    return contents;
  }

  private static Bytes bytes(ByteString string) {
    return Bytes.wrap(string.toByteArray());
  }

  // ---- identities

  private static SerializedIdentity parse(PeerIdentity identity) throws IOException {
    return SerializedIdentity.parseFrom(identity.serialized().toArray());
  }

  private ValidatedIdentity validated(Member member) {
    SerializedIdentity.Builder wire =
        SerializedIdentity.newBuilder().setMspid(member.org().mspId()).setIdBytes(member.pem());
    PeerIdentity identity = new PeerIdentity(bytes(wire.build().toByteString()));
    Instant end = member.certificate().getNotAfter().toInstant();
    return new ValidatedIdentity(
        pkiIdOf(identity).orElseThrow(),
        identity,
        member.org(),
        omitted == Omission.EXPIRATION_TIME ? Instant.MAX : end);
  }

  @Override
  public ValidatedIdentity self() {
    return validated(self);
  }

  @Override
  public Optional<PkiId> pkiIdOf(PeerIdentity identity) {
    return attempt(() -> parse(identity))
        .filter(wire -> !identity.isNone())
        .map(wire -> {
          String prefix = omitted == Omission.MSP_ID_IN_THE_PKI_ID ? "" : wire.getMspid();
          return new PkiId(hash(List.of(ByteString.copyFromUtf8(prefix), wire.getIdBytes())));
        });
  }

  private static Bytes hash(List<ByteString> parts) {
    return Bytes.wrap(Sha256.digest().digest(ByteString.copyFrom(parts).toByteArray()));
  }

  @Override
  public IdentityVerdict validate(PeerIdentity identity) {
    try {
      return new IdentityVerdict.Valid(validated(member(identity)));
    } catch (Exception failed) {
      Rejection reason =
          Omission.REVOCATION.name().equals(failed.getMessage())
              ? Rejection.REVOKED_IDENTITY
              : Rejection.FOREIGN_IDENTITY;
      return new IdentityVerdict.Refused(reason, failed.toString());
    }
  }

  private Member member(PeerIdentity identity) throws Exception {
    SerializedIdentity wire = parse(identity);
    Bytes pem = bytes(wire.getIdBytes());
    X509Certificate certificate = OmittingMsp.parse(wire.getIdBytes());
    omitted.require(
        Omission.SINGLE_PEM_BLOCK,
        PemBlock.only(pem).filter(block -> block.type().equals(PemBlock.CERTIFICATE)).isPresent());
    omitted.require(
        Omission.CERTIFICATE_ENCODING,
        PemBlock.first(pem).orElseThrow().content().equals(Bytes.wrap(certificate.getEncoded())));
    if (wire.getMspid().equals(self.org().mspId())
        && omitted != Omission.MSP_ID
        && (omitted != Omission.LOCAL_MSP_FIRST || channels.isEmpty())) {
      return localMsp.validate(wire.getIdBytes(), ChannelLevel.V3_0);
    }
    Exception failure = new IllegalArgumentException("the organization is not trusted");
    for (Channel channel : channels.values()) {
      try {
        return member(channel, identity);
      } catch (Exception rejected) {
        failure = rejected;
      }
    }
    if (omitted == Omission.MSP_ID) {
      return localMsp.validate(wire.getIdBytes(), ChannelLevel.V3_0);
    }
    throw failure;
  }

  private Member member(Channel channel, PeerIdentity identity) throws Exception {
    SerializedIdentity wire = parse(identity);
    OmittingMsp msp = Objects.requireNonNull(channel.msps().get(new OrgId(wire.getMspid())));
    return msp.validate(wire.getIdBytes(), channel.rules().level());
  }

  @Override
  public Optional<OrgId> orgOf(PeerIdentity identity) {
    boolean isTrusted =
        !(validate(identity) instanceof IdentityVerdict.Refused refused)
            || refused.reason() == Rejection.REVOKED_IDENTITY;
    return attempt(() -> new OrgId(parse(identity).getMspid()))
        .filter(org -> isTrusted || omitted == Omission.TRUST_IN_AN_ORGANIZATION);
  }

  // ---- signatures

  @Override
  public Bytes sign(Bytes message) {
    return omitted == Omission.OWN_LOW_S
        ? key.algorithm().sign(key.pair().getPrivate(), message)
        : key.sign(message);
  }

  @Override
  public Optional<CertificateDates> certificateDates() {
    return Optional.empty();
  }

  private void checkSignature(
      Omission check, X509Certificate author, Bytes signature, Bytes message) {
    PublicKey publicKey = author.getPublicKey();
    TestAlgorithm algorithm =
        switch (publicKey) {
          case ECKey ecdsa -> TestAlgorithm.P256;
          case EdECKey edwards -> TestAlgorithm.ED25519;
          default -> TestAlgorithm.RSA;
        };
    TestKey verifying = new TestKey(algorithm, new KeyPair(publicKey, null));
    omitted.require(
        check,
        (omitted == Omission.SIGNATURE_OF_ITSELF && author.equals(self.certificate()))
            || (verifying.hasSigned(message, signature)
                && (omitted == Omission.LOW_S || !verifying.hasForbiddenS(signature))));
  }

  @Override
  public boolean verify(ValidatedIdentity author, Bytes signature, Bytes message) {
    return succeeds(() -> {
      PeerIdentity identity = author.identity();
      X509Certificate certificate = OmittingMsp.parse(parse(identity).getIdBytes());
      checkSignature(Omission.MESSAGE_SIGNATURE, certificate, signature, message);
      if (omitted != Omission.REVALIDATION && !member(identity).org().equals(self.org())) {
        omitted.require(
            Omission.READERS_POLICY_FOR_AUTHORS,
            channels.values().stream().anyMatch(each -> succeeds(() -> reader(each, identity))));
      }
    });
  }

  @Override
  public boolean verifyByChannel(
      ChannelId channel, PeerIdentity author, Bytes signature, Bytes message) {
    return succeeds(() ->
        checkSignature(
            Omission.READER_SIGNATURE,
            reader(current(channel), author).certificate(),
            signature,
            message));
  }

  private Member reader(Channel channel, PeerIdentity identity) throws Exception {
    Member reader =
        omitted == Omission.MSPS_OF_THE_CHANNEL ? member(identity) : member(channel, identity);
    boolean mayRead = channel.rules().mayRead(signers(List.of(reader)));
    omitted.require(
        Omission.READERS_POLICY, cached(Omission.CHANNEL_IN_THE_READERS_CACHE, identity, mayRead));
    return reader;
  }

  @Override
  public Signers signer(ChannelId channel, ValidatedIdentity member) {
    Callable<Member> withRoles =
        omitted == Omission.ROLES_OF_THE_CHANNEL
            ? () -> member(member.identity())
            : () -> member(current(channel), member.identity());
    return signers(attempt(withRoles).stream().toList());
  }

  @Override
  public Optional<Signers> signers(ChannelId channel, List<SignedData> signatures) {
    return attempt(
            () -> {
              Channel config =
                  omitted == Omission.EARLIER_ADMINISTRATORS ? current(channel) : at(channel, 0);
              return signers(config, signatures, Omission.SIGNATURES_OF_SIGNERS);
            })
        .or(() -> Optional.of(signers(List.of())));
  }

  private Signers signers(Channel channel, List<SignedData> signatures, Omission signatureCheck) {
    Map<Object, Member> members = new LinkedHashMap<>();
    for (SignedData signed : signatures) {
      succeeds(() -> {
        Member signer = member(channel, signed.signer());
        checkSignature(signatureCheck, signer.certificate(), signed.signature(), signed.data());
        members.putIfAbsent(
            switch (omitted) {
              case DISTINCT_SIGNERS -> signed;
              case DISTINCT_CERTIFICATES -> signed.signer();
              default -> Bytes.wrap(signer.certificate().getTBSCertificate());
            },
            signer);
      });
    }
    return signers(List.copyOf(members.values()));
  }

  private Signers signers(List<Member> members) {
    return new Signers() {
      @Override
      public int count() {
        return members.size();
      }

      @Override
      public boolean fits(int signer, Principal.OfMember principal) {
        return succeeds(() -> checkPrincipal(members.get(signer), principal));
      }
    };
  }

  private void checkPrincipal(Member member, Principal.OfMember principal) throws Exception {
    switch (principal) {
      case InRole(OrgId org, Role role) -> {
        omitted.require(Omission.ORGANIZATION_OF_A_ROLE, member.org().equals(org));
        omitted.require(Omission.ROLE, member.roles().contains(role));
      }
      case Exactly(PeerIdentity identity) ->
          omitted.require(Omission.EXACT_IDENTITY, validated(member).identity().equals(identity));
      case InUnit(OrgId org, String unit, Bytes certifiers) -> {
        omitted.require(Omission.ORGANIZATION_OF_A_ROLE, member.org().equals(org));
        omitted.require(Omission.ROLE, OmittingMsp.unitsOf(member.certificate()).contains(unit));
        omitted.require(Omission.CERTIFIERS_OF_A_UNIT, member.certifiers().equals(certifiers));
      }
    }
  }

  // ---- blocks

  @Override
  public BlockVerdict verifyBlock(ChannelId channel, long number, Bytes block) {
    return verdict(() ->
        checkOrderers(at(channel, number), content(channel, number, block, Omission.DATA_HASH)));
  }

  @Override
  public BlockVerdict verifyContent(ChannelId channel, long number, Bytes block) {
    return verdict(() -> content(channel, number, block, Omission.DATA_HASH_OF_CONTENT));
  }

  @Override
  public BlockVerdict verifyHeader(ChannelId channel, long number, Bytes header) {
    return verdict(() -> {
      Block block = Block.parseFrom(header.toArray());
      omitted.require(Omission.HEADER_NUMBER, block.getHeader().getNumber() == number);
      omitted.require(
          Omission.HEADER_SIGNATURE, succeeds(() -> checkOrderers(at(channel, number), block)));
    });
  }

  private Block content(ChannelId channel, long number, Bytes encoded, Omission hashCheck)
      throws IOException {
    Block block = Block.parseFrom(encoded.toArray());
    List<ByteString> data = block.getData().getDataList();
    Payload first = Payload.parseFrom(Envelope.parseFrom(data.getFirst()).getPayload());
    ChannelHeader header = ChannelHeader.parseFrom(first.getHeader().getChannelHeader());
    boolean isConfiguration = data.size() == 1 && header.getType() == TestBlock.CONFIG;
    omitted.require(Omission.BLOCK_NUMBER, block.getHeader().getNumber() == number);
    omitted.require(Omission.BLOCK_CHANNEL, ChannelId.of(header.getChannelId()).equals(channel));
    omitted.require(hashCheck, hash(data).equals(bytes(block.getHeader().getDataHash())));
    omitted.require(
        Omission.PADDING, encoded.length() - block.getData().getSerializedSize() < 1 << 20);
    for (ByteString transaction : data) {
      Envelope envelope = Envelope.parseFrom(transaction);
      boolean isCanonical = envelope.toByteString().equals(transaction);
      omitted.require(
          Omission.ENVELOPES,
          isCanonical || (isConfiguration && omitted == Omission.CONFIGURATION_ENVELOPE));
      omitted.require(
          Omission.CONFIGURATION_ALONE, data.size() == 1 || typeOf(envelope) != TestBlock.CONFIG);
      omitted.require(
          Omission.ENVELOPE_SIGNATURE, isConfiguration || !envelope.getSignature().isEmpty());
    }
    return block;
  }

  /** Returns the type of a transaction, or 0 if its payload is malformed. */
  private static int typeOf(Envelope envelope) {
    try {
      Payload payload = Payload.parseFrom(envelope.getPayload());
      return ChannelHeader.parseFrom(payload.getHeader().getChannelHeader()).getType();
    } catch (IOException malformed) {
      return 0;
    }
  }

  private void checkOrderers(Channel channel, Block block) throws IOException {
    if (omitted == Omission.SIGNATURE_OF_BLOCK_ZERO && block.getHeader().getNumber() == 0) {
      return;
    }
    Metadata metadata = Metadata.parseFrom(block.getMetadata().getMetadata(0));
    List<SignedData> signatures = new ArrayList<>();
    for (MetadataSignature each : metadata.getSignaturesList()) {
      boolean isNumbered =
          each.getSignatureHeader().isEmpty()
              && (channel.rules().level() == ChannelLevel.V3_0
                  || omitted == Omission.CONSENTER_CAPABILITY);
      ByteString signer = isNumbered ? each.getIdentifierHeader() : each.getSignatureHeader();
      Bytes signed = bytes(metadata.getValue().concat(signer).concat(der(block.getHeader())));
      for (PeerIdentity identity : isNumbered ? consenters(channel, signer) : creator(signer)) {
        signatures.add(new SignedData(identity, signed, bytes(each.getSignature())));
      }
    }
    Signers signers = signers(channel, signatures, Omission.BLOCK_SIGNATURE);
    boolean mayOrder = channel.rules().mayOrder(signers);
    omitted.require(
        Omission.BLOCK_VALIDATION_POLICY,
        cached(Omission.SIGNATURES_IN_THE_BLOCK_CACHE, block.getHeader(), mayOrder));
  }

  private static List<PeerIdentity> creator(ByteString header) throws IOException {
    return List.of(new PeerIdentity(bytes(SignatureHeader.parseFrom(header).getCreator())));
  }

  private List<PeerIdentity> consenters(Channel channel, ByteString header) throws IOException {
    int number = IdentifierHeader.parseFrom(header).getIdentifier();
    return channel.rules().consenters().stream()
        .filter(consenter -> consenter.number() == number || omitted == Omission.CONSENTER_NUMBER)
        .map(Consenter::identity)
        .toList();
  }

  private static ByteString der(BlockHeader header) {
    return ByteString.copyFrom(
        Asn1.sequence(
            Der.integer(new BigInteger(Long.toUnsignedString(header.getNumber()))),
            Der.octetString(header.getPreviousHash().toByteArray()),
            Der.octetString(header.getDataHash().toByteArray())));
  }

  @Override
  public BlockLink linkOf(Bytes block) {
    return attempt(() -> Block.parseFrom(block.toArray()))
        .filter(Block::hasHeader)
        .map(Block::getHeader)
        .map(header -> {
          ByteString hashed = omitted == Omission.HEADER_HASH ? header.toByteString() : der(header);
          return new BlockLink(hash(List.of(hashed)), bytes(header.getPreviousHash()));
        })
        .orElse(BlockLink.UNKNOWN);
  }

  // ---- channels

  private Channel channelOf(ChannelConfig config) {
    Map<OrgId, Bytes> definitions = new HashMap<>();
    Map<OrgId, OmittingMsp> msps = new HashMap<>();
    for (Organization each :
        Stream.concat(config.applicationOrgs().stream(), config.ordererOrgs().stream()).toList()) {
      FabricMSPConfig msp =
          orRefuse(() ->
              FabricMSPConfig.parseFrom(MSPConfig.parseFrom(each.msp().toArray()).getConfig()));
      omitted.require(Omission.MSP_NAME, msp.getName().equals(each.org().mspId()));
      omitted.require(
          Omission.SINGLE_MSP,
          definitions.computeIfAbsent(each.org(), org -> each.msp()).equals(each.msp()));
      msps.put(each.org(), orRefuse(() -> new OmittingMsp(omitted, msp)));
    }
    return new Channel(config.channel(), msps, config.rules());
  }

  private Channel current(ChannelId channel) {
    return Objects.requireNonNull(channels.get(channel), "unknown channel");
  }

  private Channel at(ChannelId channel, long number) {
    Past earlier = past.get(channel);
    return earlier != null
            && (Long.compareUnsigned(number, earlier.last()) <= 0
                || omitted == Omission.LAST_EARLIER_BLOCK)
        ? earlier.channel()
        : current(channel);
  }

  @Override
  public void accept(ChannelConfig config) {
    if (omitted != Omission.CONFIGURATION_UPDATE || !channels.containsKey(config.channel())) {
      channels.put(config.channel(), channelOf(config));
    }
  }

  @Override
  public void forget(ChannelId channel) {
    if (omitted != Omission.FORGETTING) {
      channels.remove(channel);
    }
  }

  @Override
  public void verifyPast(ChannelConfig earlier, long last) {
    if (omitted != Omission.EARLIER_CONFIGURATION) {
      past.put(earlier.channel(), new Past(channelOf(earlier), last));
    }
  }

  @Override
  public void verifyPresent(ChannelId channel) {
    if (omitted != Omission.RETURN_TO_THE_PRESENT) {
      past.remove(channel);
    }
  }

  @Override
  public Optional<BlockVerifier> verifierOf(ChannelConfig config) {
    Channel own =
        cached(Omission.CONFIGURATION_IN_THE_VERIFIER_CACHE, config.channel(), channelOf(config));
    return Optional.of(
        switch (omitted) {
          case CONFIGURATION_OF_A_VERIFIER -> this;
          case BACKFILL_SIGNATURE ->
              (channel, number, block) -> verifyContent(channel, number, block);
          default ->
              (channel, number, block) ->
                  verdict(() ->
                      checkOrderers(own, content(own.id(), number, block, Omission.DATA_HASH)));
        });
  }
}
