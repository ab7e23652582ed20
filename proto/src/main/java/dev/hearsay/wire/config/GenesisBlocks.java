// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire.config;

import static dev.hearsay.wire.common.ImplicitMetaPolicy.Rule.ANY;
import static dev.hearsay.wire.common.ImplicitMetaPolicy.Rule.MAJORITY;
import static dev.hearsay.wire.common.MSPRole.MSPRoleType.ADMIN;
import static dev.hearsay.wire.common.MSPRole.MSPRoleType.CLIENT;
import static dev.hearsay.wire.common.MSPRole.MSPRoleType.MEMBER;
import static dev.hearsay.wire.common.MSPRole.MSPRoleType.PEER;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Timestamp;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.config.ChannelLevel;
import dev.hearsay.domain.config.ChannelRules;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.wire.BoundedParser;
import dev.hearsay.wire.HashFunction;
import dev.hearsay.wire.SerializedBlocks;
import dev.hearsay.wire.SignedEnvelopes;
import dev.hearsay.wire.Transaction;
import dev.hearsay.wire.ZeroCopy;
import dev.hearsay.wire.common.BlockDataHashingStructure;
import dev.hearsay.wire.common.BlockHeader;
import dev.hearsay.wire.common.Capabilities;
import dev.hearsay.wire.common.Capability;
import dev.hearsay.wire.common.ChannelHeader;
import dev.hearsay.wire.common.Config;
import dev.hearsay.wire.common.ConfigEnvelope;
import dev.hearsay.wire.common.ConfigGroup;
import dev.hearsay.wire.common.ConfigPolicy;
import dev.hearsay.wire.common.ConfigValue;
import dev.hearsay.wire.common.HashingAlgorithm;
import dev.hearsay.wire.common.ImplicitMetaPolicy;
import dev.hearsay.wire.common.MSPPrincipal;
import dev.hearsay.wire.common.MSPRole;
import dev.hearsay.wire.common.MSPRole.MSPRoleType;
import dev.hearsay.wire.common.Metadata;
import dev.hearsay.wire.common.OrdererAddresses;
import dev.hearsay.wire.common.Policy;
import dev.hearsay.wire.common.Policy.PolicyType;
import dev.hearsay.wire.common.SignaturePolicy;
import dev.hearsay.wire.common.SignaturePolicyEnvelope;
import dev.hearsay.wire.config.NewChannel.Orderer;
import dev.hearsay.wire.config.NewChannel.Ordering;
import dev.hearsay.wire.msp.FabricMSPConfig;
import dev.hearsay.wire.msp.MSPConfig;
import dev.hearsay.wire.orderer.ChannelRestrictions;
import dev.hearsay.wire.orderer.ConsensusType;
import dev.hearsay.wire.orderer.etcdraft.ConfigMetadata;
import dev.hearsay.wire.orderer.etcdraft.Consenter;
import dev.hearsay.wire.peer.AnchorPeer;
import dev.hearsay.wire.peer.AnchorPeers;
import java.time.Instant;
import java.util.List;

/**
 * A factory for a channel's genesis block, which Fabric peers and orderers use to join the channel.
 *
 * <p>The policies and settings match Fabric's sample networks, with Raft ordering. The block is not
 * signed, so anyone who joins with it must trust its source.
 */
public final class GenesisBlocks {

  private static final int HEADER_VERSION = 1;

  private static final String ADMINS = "Admins";
  private static final String APPLICATION_CAPABILITY = "V2_5";
  private static final String ORDERER_CAPABILITY = "V2_0";
  private static final String RAFT = "etcdraft";

  /** The special value of the hash tree width that means block data is hashed as a flat list. */
  private static final int FLAT = -1;

  private GenesisBlocks() {}

  /**
   * Creates a genesis block.
   *
   * @param made the creation time, which is stored in the block
   * @param nonce random bytes that distinguish channels with identical settings; Fabric uses 24
   *     bytes
   * @throws UnusableConfigException if a node could not join with the block, for example because an
   *     MSP is malformed; the message is a single line
   */
  public static Bytes write(NewChannel channel, Instant made, Bytes nonce) {
    return write(channel, made, nonce, HashFunction.SHA256);
  }

  /** Creates a genesis block for a network that hashes its blocks with the given function. */
  public static Bytes write(NewChannel channel, Instant made, Bytes nonce, HashFunction function) {
    return write(channel, OrdererSettings.DEFAULTS, made, nonce, function);
  }

  /** Creates a genesis block with the given orderer settings and hash function. */
  public static Bytes write(
      NewChannel channel,
      OrdererSettings orderers,
      Instant made,
      Bytes nonce,
      HashFunction function) {
    ConfigGroup root = channelGroup(channel, orderers, function);
    ByteString transaction = transaction(channel.name(), root, made, nonce);
    Bytes dataHash = function.hash(ZeroCopy.toBytes(transaction));
    Bytes written =
        SerializedBlocks.encode(
            BlockHeader.newBuilder().setDataHash(ZeroCopy.toByteString(dataHash)).build(),
            List.of(transaction),
            Metadata.newBuilder().setValue(SerializedBlocks.signedValue(0)).build());
    var _ = ConfigBlocks.read(written); // Validates the block.
    return written;
  }

  /** Returns the configuration transaction, which has neither a creator nor a signature. */
  private static ByteString transaction(
      ChannelId channel, ConfigGroup root, Instant made, Bytes nonce) {
    ChannelHeader header =
        ChannelHeader.newBuilder()
            .setType(Transaction.CONFIG)
            .setVersion(HEADER_VERSION)
            .setTimestamp(Timestamp.newBuilder().setSeconds(made.getEpochSecond()))
            .setChannelIdBytes(ZeroCopy.toByteString(channel.name()))
            .setTxId(HashFunction.SHA256.hash(nonce).toHex())
            .build();
    Config config = Config.newBuilder().setChannelGroup(root).build();
    ByteString data = ConfigEnvelope.newBuilder().setConfig(config).build().toByteString();
    ByteString noCreator = SignedEnvelopes.signatureHeader(PeerIdentity.NONE, nonce);
    return SignedEnvelopes.create(header, noCreator, data, payload -> Bytes.EMPTY).toByteString();
  }

  // ---- groups of the configuration

  /** Returns the root group of a channel's configuration, in which all versions are 0. */
  @InternalApi
  public static ConfigGroup channelGroup(
      NewChannel channel, OrdererSettings settings, HashFunction function) {
    return groupWithMetaPolicies()
        .value("HashingAlgorithm", HashingAlgorithm.newBuilder().setName(function.name()).build())
        .value(
            "BlockDataHashingStructure",
            BlockDataHashingStructure.newBuilder().setWidth(FLAT).build())
        .capability(channel.level() == ChannelLevel.V3_0 ? "V3_0" : "V2_0")
        .group(ChannelRules.APPLICATION, application(channel.members()))
        .group(ChannelRules.ORDERER, orderer(channel.orderers(), settings))
        .build();
  }

  /** Returns a group whose Readers, Writers and Admins policies delegate to its subgroups. */
  private static Group groupWithMetaPolicies() {
    return new Group()
        .policy("Readers", implicitMeta("Readers", ANY))
        .policy("Writers", implicitMeta("Writers", ANY))
        .policy(ADMINS, implicitMeta(ADMINS, MAJORITY));
  }

  private static ConfigGroup application(List<Organization> members) {
    Group group =
        groupWithMetaPolicies()
            .policy("Endorsement", implicitMeta("Endorsement", MAJORITY))
            .policy("LifecycleEndorsement", implicitMeta("Endorsement", MAJORITY))
            .capability(APPLICATION_CAPABILITY);
    members.forEach(member -> group.group(member.org().mspId(), member(member)));
    return group.build();
  }

  private static ConfigGroup member(Organization member) {
    String org = member.org().mspId();
    MSPConfig msp = msp(member);
    FabricMSPConfig content =
        parseMsp(member, FabricMSPConfig.getDefaultInstance(), ZeroCopy.toBytes(msp.getConfig()));
    boolean roles = content.getFabricNodeOus().getEnable();
    Group group =
        new Group()
            .value("MSP", msp)
            .policy(ADMINS, anyOf(org, ADMIN))
            .policy("Readers", roles ? anyOf(org, ADMIN, PEER, CLIENT) : anyOf(org, MEMBER))
            .policy("Writers", roles ? anyOf(org, ADMIN, CLIENT) : anyOf(org, MEMBER))
            .policy("Endorsement", anyOf(org, roles ? PEER : MEMBER));
    return member.anchors().isEmpty()
        ? group.build()
        : group.value("AnchorPeers", anchors(member.anchors())).build();
  }

  private static AnchorPeers anchors(List<Endpoint> endpoints) {
    AnchorPeers.Builder anchors = AnchorPeers.newBuilder();
    endpoints.forEach(endpoint ->
        anchors.addAnchorPeers(
            AnchorPeer.newBuilder().setHost(endpoint.host()).setPort(endpoint.port())));
    return anchors.build();
  }

  private static ConfigGroup orderer(List<Ordering> organizations, OrdererSettings settings) {
    Group group =
        groupWithMetaPolicies()
            .policy("BlockValidation", implicitMeta("Writers", ANY))
            .value("ConsensusType", raft(organizations, settings))
            .value("BatchSize", settings.batchSize())
            .value("BatchTimeout", settings.timeout())
            .value("ChannelRestrictions", ChannelRestrictions.getDefaultInstance())
            .capability(ORDERER_CAPABILITY);
    organizations.forEach(ordering ->
        group.group(ordering.organization().org().mspId(), ordererOrganization(ordering)));
    return group.build();
  }

  private static ConfigGroup ordererOrganization(Ordering ordering) {
    String org = ordering.organization().org().mspId();
    OrdererAddresses.Builder endpoints = OrdererAddresses.newBuilder();
    ordering.nodes().forEach(node -> endpoints.addAddresses(node.endpoint().text()));
    return new Group()
        .value("MSP", msp(ordering.organization()))
        .value("Endpoints", endpoints.build())
        .policy("Readers", anyOf(org, MEMBER))
        .policy("Writers", anyOf(org, MEMBER))
        .policy(ADMINS, anyOf(org, ADMIN))
        .build();
  }

  private static ConsensusType raft(List<Ordering> organizations, OrdererSettings settings) {
    ConfigMetadata.Builder metadata =
        ConfigMetadata.newBuilder().setOptions(settings.raftOptions());
    organizations.stream()
        .flatMap(ordering -> ordering.nodes().stream())
        .map(GenesisBlocks::consenter)
        .forEach(metadata::addConsenters);
    return ConsensusType.newBuilder()
        .setType(RAFT)
        .setMetadata(metadata.build().toByteString())
        .build();
  }

  private static Consenter consenter(Orderer node) {
    return Consenter.newBuilder()
        .setHost(node.endpoint().host())
        .setPort(node.endpoint().port())
        .setClientTlsCert(ZeroCopy.toByteString(node.tlsCertificate()))
        .setServerTlsCert(ZeroCopy.toByteString(node.tlsCertificate()))
        .build();
  }

  private static MSPConfig msp(Organization organization) {
    return parseMsp(organization, MSPConfig.getDefaultInstance(), organization.msp());
  }

  private static <M extends Message> M parseMsp(Organization organization, M type, Bytes bytes) {
    try {
      return BoundedParser.parseAlone(type, bytes);
    } catch (InvalidProtocolBufferException malformed) {
      throw new UnusableConfigException(
          organization.org() + " has a malformed MSP configuration", malformed);
    }
  }

  /** A builder for a group whose administrators may change everything in it. */
  private static final class Group {

    private final ConfigGroup.Builder group = ConfigGroup.newBuilder().setModPolicy(ADMINS);

    Group group(String name, ConfigGroup below) {
      group.putGroups(name, below);
      return this;
    }

    Group value(String name, MessageLite value) {
      group.putValues(
          name,
          ConfigValue.newBuilder().setValue(value.toByteString()).setModPolicy(ADMINS).build());
      return this;
    }

    Group capability(String name) {
      return value(
          "Capabilities",
          Capabilities.newBuilder().putCapabilities(name, Capability.getDefaultInstance()).build());
    }

    Group policy(String name, Policy policy) {
      group.putPolicies(
          name, ConfigPolicy.newBuilder().setPolicy(policy).setModPolicy(ADMINS).build());
      return this;
    }

    ConfigGroup build() {
      return group.build();
    }
  }

  // ---- policies

  /** Returns a policy that combines the policies named {@code name} in all subgroups. */
  private static Policy implicitMeta(String name, ImplicitMetaPolicy.Rule rule) {
    return policy(
        PolicyType.IMPLICIT_META,
        ImplicitMetaPolicy.newBuilder().setSubPolicy(name).setRule(rule).build());
  }

  /**
   * Returns a policy that requires one signature from an organization member that has any of the
   * given roles.
   */
  private static Policy anyOf(String mspId, MSPRoleType... roles) {
    SignaturePolicy.NOutOf.Builder rule = SignaturePolicy.NOutOf.newBuilder().setN(1);
    SignaturePolicyEnvelope.Builder envelope = SignaturePolicyEnvelope.newBuilder();
    for (MSPRoleType role : roles) {
      rule.addRules(SignaturePolicy.newBuilder().setSignedBy(envelope.getIdentitiesCount()));
      envelope.addIdentities(principal(mspId, role));
    }
    return policy(
        PolicyType.SIGNATURE,
        envelope.setRule(SignaturePolicy.newBuilder().setNOutOf(rule)).build());
  }

  private static MSPPrincipal principal(String mspId, MSPRoleType role) {
    return MSPPrincipal.newBuilder()
        .setPrincipalClassification(MSPPrincipal.Classification.ROLE)
        .setPrincipal(
            MSPRole.newBuilder().setMspIdentifier(mspId).setRole(role).build().toByteString())
        .build();
  }

  private static Policy policy(PolicyType type, MessageLite value) {
    return Policy.newBuilder().setType(type.getNumber()).setValue(value.toByteString()).build();
  }
}
