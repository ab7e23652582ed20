// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.config.ChannelLevel;
import dev.hearsay.domain.config.ChannelRules;
import dev.hearsay.domain.config.Consenter;
import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.policy.Peers;
import dev.hearsay.domain.policy.Policy;
import dev.hearsay.domain.policy.PolicyGroup;
import dev.hearsay.domain.policy.Principal;
import dev.hearsay.domain.policy.Principal.InRole;
import dev.hearsay.domain.policy.Principal.Role;
import dev.hearsay.domain.policy.Rule;
import dev.hearsay.domain.policy.Signers;
import dev.hearsay.wire.common.BlockDataHashingStructure;
import dev.hearsay.wire.common.Capabilities;
import dev.hearsay.wire.common.Capability;
import dev.hearsay.wire.common.ConfigGroup;
import dev.hearsay.wire.common.HashingAlgorithm;
import dev.hearsay.wire.common.ImplicitMetaPolicy;
import dev.hearsay.wire.common.OrdererAddresses;
import dev.hearsay.wire.common.Orderers;
import dev.hearsay.wire.msp.FabricMSPConfig;
import dev.hearsay.wire.msp.MSPConfig;
import dev.hearsay.wire.orderer.BatchSize;
import dev.hearsay.wire.orderer.BatchTimeout;
import dev.hearsay.wire.peer.ACLs;
import dev.hearsay.wire.peer.APIResource;
import dev.hearsay.wire.peer.AnchorPeer;
import dev.hearsay.wire.peer.AnchorPeers;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigBlocksTest {

  private static final FabricGenesisBlock GENESIS = FabricGenesisBlock.open();
  private static final ByteString MALFORMED = ByteString.fromHex("01");
  private static final String ORG = "Application/Org1";
  private static final OrgId ORG1 = new OrgId("Org1MSP");

  /** The TLS root of the orderers in the block. */
  private static final String FIRST_ROOT =
      read(FabricGenesisBlock.asWritten())
          .ordererOrgs()
          .getFirst()
          .tlsCertificates()
          .getFirst()
          .toUtf8();

  private static final String SECOND_ROOT = "root";
  private static final String SECOND_INTERMEDIATE = "intermediate";

  @Test
  void genesisBlockContainsTheOrganizations() {
    ChannelConfig config = read(FabricGenesisBlock.asWritten());

    assertThat(config.channel()).isEqualTo(ChannelId.of("mychannel"));
    assertThat(config.sequence()).isZero();
    assertThat(config.applicationOrgs().stream().map(Organization::org))
        .containsExactly(ORG1, new OrgId("Org2MSP"));
    assertThat(config.ordererOrgs().stream().map(Organization::org))
        .containsExactly(new OrgId("OrdererMSP"));
    Organization first = config.applicationOrgs().getFirst();
    assertThat(first.anchors()).containsExactly(new Endpoint("127.0.0.1:17101"));
    assertThat(first.tlsCertificates()).hasSize(1);
    assertThat(first.tlsCertificates().getFirst().toUtf8()).startsWith("-----BEGIN CERTIFICATE");
    assertThat(first.msp().isEmpty()).isFalse();
  }

  @Test
  void genesisBlockContainsThePolicies() {
    ChannelConfig config = read(FabricGenesisBlock.asWritten());

    PolicyGroup application = config.rules().policies().group("Application");
    assertThat(application.policies().get("Readers"))
        .isEqualTo(new Policy.OfGroups("Readers", Policy.Share.ANY));
    assertThat(application.policies().get("Admins"))
        .isEqualTo(new Policy.OfGroups("Admins", Policy.Share.MAJORITY));
    assertThat(application.group("Org1").policies().get("Readers"))
        .isEqualTo(
            new Policy.OfSigners(
                new Rule.AtLeast(
                    1, List.of(new Rule.SignedBy(0), new Rule.SignedBy(1), new Rule.SignedBy(2))),
                List.of(
                    new InRole(ORG1, Role.ADMIN),
                    new InRole(ORG1, Role.PEER),
                    new InRole(ORG1, Role.CLIENT))));
    assertThat(config.rules().policies().group("Orderer").policies().get("BlockValidation"))
        .isEqualTo(new Policy.OfGroups("Writers", Policy.Share.ANY));
    assertThat(config.rules().consenters()).isEmpty();
  }

  @Test
  void capabilitiesDetermineTheChannelLevel() {
    assertThat(read(capabilities("", "V2_0")).rules().level()).isEqualTo(ChannelLevel.V1_4_3);
    assertThat(read(capabilities("", "V1_4_3", "V1_1")).rules().level())
        .isEqualTo(ChannelLevel.V1_4_3);
  }

  private static FabricGenesisBlock capabilities(String group, String... names) {
    Capabilities.Builder capabilities = Capabilities.newBuilder();
    Stream.of(names)
        .forEach(name -> capabilities.putCapabilities(name, Capability.getDefaultInstance()));
    return GENESIS.value(group, "Capabilities", capabilities.build());
  }

  @Test
  void consentersAreReadWithTheirNumbers() {
    Orderers.Builder orderers = Orderers.newBuilder();
    orderers
        .addConsenterMappingBuilder()
        .setId(7)
        .setMspId("OrdererMSP")
        .setIdentity(ByteString.copyFromUtf8("pem"));

    List<Consenter> consenters =
        read(GENESIS.value("Orderer", "Orderers", orderers.build())).rules().consenters();

    assertThat(consenters).singleElement().extracting(Consenter::number).isEqualTo(7);
    assertThat(consenters.getFirst().identity().serialized().toUtf8())
        .contains("OrdererMSP")
        .contains("pem");
  }

  @Test
  void anchorPeersWithoutValidAddressAreIgnored() {
    AnchorPeers.Builder anchors = AnchorPeers.newBuilder();
    anchors.addAnchorPeers(AnchorPeer.newBuilder().setHost("").setPort(1));
    anchors.addAnchorPeers(AnchorPeer.newBuilder().setHost("zero"));
    anchors.addAnchorPeers(AnchorPeer.newBuilder().setHost("high").setPort(65_536));
    anchors.addAnchorPeers(AnchorPeer.newBuilder().setHost("low").setPort(-1));
    anchors.addAnchorPeers(AnchorPeer.newBuilder().setHost("::1").setPort(7051));

    ChannelConfig config = read(GENESIS.value(ORG, "AnchorPeers", anchors.build()));

    assertThat(config.applicationOrgs().getFirst().anchors())
        .containsExactly(new Endpoint("[::1]:7051"));
  }

  @Test
  void orderersAreThoseThatTheirOrganizationsListWithTheirOwnTlsAuthorities() {
    FabricGenesisBlock two =
        twoOrdererOrganizations()
            .value("Orderer/Second", "Endpoints", addresses("second:7050", "third:7050"))
            .value("", "OrdererAddresses", addresses("global:7050"));

    assertThat(orderingService(two))
        .isEqualTo(
            new OrderingService(
                "etcdraft",
                List.of(
                    orderer("127.0.0.1:17050", FIRST_ROOT),
                    orderer("second:7050", SECOND_ROOT, SECOND_INTERMEDIATE),
                    orderer("third:7050", SECOND_ROOT, SECOND_INTERMEDIATE))));
  }

  @Test
  void globalAddressesOfOrderersCountIfNoOrganizationListsAny() {
    FabricGenesisBlock global =
        twoOrdererOrganizations()
            .withoutValue("Orderer/OrdererOrg", "Endpoints")
            .value("Orderer/Second", "Endpoints", addresses())
            .value("", "OrdererAddresses", addresses("global:7050"));

    assertThat(orderingService(global).orderers())
        .containsExactly(orderer("global:7050", FIRST_ROOT, SECOND_ROOT, SECOND_INTERMEDIATE));
  }

  @Test
  void malformedAndRepeatedAddressesOfOrderersAreIgnored() {
    FabricGenesisBlock changed =
        GENESIS
            .value("", "OrdererAddresses", addresses("global:7050"))
            .value(
                "Orderer/OrdererOrg",
                "Endpoints",
                addresses("", "host", "host:0", "a b:1", "::1:7050", "[::1]:7050", "[::1]:7050"));

    assertThat(orderingService(changed).orderers())
        .extracting(Orderer::endpoint)
        .containsExactly(new Endpoint("[::1]:7050"));
  }

  @Test
  void channelWithoutAddressesOfOrderersNamesNone() {
    FabricGenesisBlock changed = GENESIS.withoutValue("Orderer/OrdererOrg", "Endpoints");

    assertThat(orderingService(changed).orderers()).isEmpty();
    assertThat(ConfigBlocks.orderingService(Bytes.EMPTY)).isEmpty();
  }

  private static FabricGenesisBlock twoOrdererOrganizations() {
    FabricMSPConfig msp =
        FabricMSPConfig.newBuilder()
            .setName("SecondMSP")
            .addTlsRootCerts(ByteString.copyFromUtf8(SECOND_ROOT))
            .addTlsIntermediateCerts(ByteString.copyFromUtf8(SECOND_INTERMEDIATE))
            .build();
    return GENESIS
        .group("Orderer", group -> group.putGroups("Second", ConfigGroup.getDefaultInstance()))
        .value(
            "Orderer/Second", "MSP", MSPConfig.newBuilder().setConfig(msp.toByteString()).build());
  }

  private static OrdererAddresses addresses(String... texts) {
    return OrdererAddresses.newBuilder().addAllAddresses(List.of(texts)).build();
  }

  private static Orderer orderer(String endpoint, String... tlsRoots) {
    return new Orderer(new Endpoint(endpoint), Stream.of(tlsRoots).map(Bytes::utf8).toList());
  }

  private static OrderingService orderingService(FabricGenesisBlock block) {
    return ConfigBlocks.orderingService(block.bytes()).orElseThrow();
  }

  @Test
  void organizationsWithoutX509MspAreIgnored() {
    MSPConfig idemix = MSPConfig.newBuilder().setType(1).build();

    ChannelConfig config = read(GENESIS.value(ORG, "MSP", idemix));

    assertThat(config.applicationOrgs()).hasSize(1);
  }

  @Test
  void blockOfOtherTransactionsHasNoConfiguration() {
    assertThat(ConfigBlocks.read(GENESIS.header(h -> h.setType(3)).bytes())).isEmpty();
    assertThat(ConfigBlocks.read(Bytes.EMPTY)).isEmpty();
  }

  @Test
  void invalidBlockIsRejected() {
    Bytes block = FabricGenesisBlock.asWritten();

    assertRejected(block.slice(0, block.length() - 1), "malformed configuration block");
    assertRejected(Bytes.utf8("nonsense"), "malformed configuration block");
  }

  @Test
  void unreadablePrincipalMatchesNobody() {
    ByteString odd =
        ByteString.fromHex("12021200" + "1a0412020801" + "1a0208091a021a00".substring(0, 8));
    FabricGenesisBlock changed = GENESIS.policy(ORG, "Odd", 1, odd);

    PolicyGroup org = read(changed).rules().policies().group("Application").group("Org1");

    assertThat(org.policies().get("Odd"))
        .isInstanceOfSatisfying(
            Policy.OfSigners.class,
            policy -> assertThat(policy.principals()).contains(new Principal.Nobody()));
  }

  @Test
  void invalidStructureIsRejected() {
    ConfigGroup empty = ConfigGroup.getDefaultInstance();

    assertRejected(GENESIS.header(h -> h.setChannelId("My")), "not a valid channel name");
    assertRejected(GENESIS.config(c -> c.clearChannelGroup()), "no channel group");
    assertRejected(GENESIS.group("", g -> g.removeGroups("Orderer")), "no group Orderer");
    assertRejected(GENESIS.group("", g -> g.removeGroups("Application")), "no group Application");
    assertRejected(GENESIS.group("", g -> g.putGroups("Other", empty)), "unknown group 'Other'");
    assertRejected(GENESIS.group(ORG, g -> g.putGroups("Below", empty)), "unknown group 'Below'");
  }

  @Test
  void unknownOrMalformedValueIsRejected() {
    for (String group : List.of("", "Application", "Orderer")) {
      assertRejected(GENESIS.rawValue(group, "X", ByteString.EMPTY), "unknown value 'X'");
    }
    assertRejected(
        GENESIS.rawValue(ORG, "Endpoints", ByteString.EMPTY), "unknown value 'Endpoints'");
    assertRejected(
        GENESIS.rawValue("", "HashingAlgorithm", MALFORMED), "malformed value HashingAlgorithm");
  }

  @Test
  void unsupportedHashingIsRejected() {
    var md5 = HashingAlgorithm.newBuilder().setName("MD5").build();
    var tree = BlockDataHashingStructure.newBuilder().setWidth(2).build();

    assertRejected(GENESIS.value("", "HashingAlgorithm", md5), "unknown hashing algorithm 'MD5'");
    assertRejected(GENESIS.value("", "BlockDataHashingStructure", tree), "hashed as a tree");
  }

  @Test
  void unknownOrInsufficientCapabilitiesAreRejected() {
    ACLs acls = ACLs.newBuilder().putAcls("x", APIResource.getDefaultInstance()).build();

    assertRejected(capabilities("", "V9_9"), "unknown channel capability V9_9");
    assertRejected(capabilities("", "V1_3"), "older than V1_4_3");
    assertRejected(capabilities("Application", "V9_9"), "unknown application capability V9_9");
    assertRejected(GENESIS.withoutValue("Orderer", "Capabilities"), "its orderers have none");
    assertRejected(capabilities("Application", "V1_1").value("Application", "ACLs", acls), "ACLs");
  }

  @Test
  void invalidBatchSettingsAreRejected() {
    BatchSize preferredAboveMaximum =
        BatchSize.newBuilder()
            .setMaxMessageCount(1)
            .setAbsoluteMaxBytes(1)
            .setPreferredMaxBytes(2)
            .build();

    assertRejected(GENESIS.rawValue("Orderer", "BatchSize", ByteString.EMPTY), "BatchSize");
    assertRejected(GENESIS.value("Orderer", "BatchSize", preferredAboveMaximum), "BatchSize");
    assertRejected(batchTimeout("0s"), "invalid BatchTimeout '0s'");
    assertRejected(batchTimeout(".s"), "invalid BatchTimeout '.s'");
  }

  @Test
  void newestChannelLevelRequiresOrdererEndpointsPerOrganization() {
    FabricGenesisBlock v3 = capabilities("", "V3_0");

    assertRejected(v3.value("", "OrdererAddresses", addresses("a:1")), "not allowed with V3_0");
    assertRejected(
        v3.withoutValue("", "OrdererAddresses").withoutValue("Orderer/OrdererOrg", "Endpoints"),
        "needs Endpoints");
  }

  @Test
  void invalidMspIsRejected() {
    ByteString namesake = FabricMSPConfig.newBuilder().setName("OrdererMSP").build().toByteString();

    assertRejected(GENESIS.withoutValue(ORG, "MSP"), "no value MSP");
    assertRejected(msp(MALFORMED), "malformed MSP");
    assertRejected(msp(ByteString.EMPTY), "without a name");
    assertRejected(msp(namesake), "OrdererMSP has two different MSPs");
  }

  @ParameterizedTest
  @CsvSource({
    "0, '', /Channel/Application/Readers has the unknown type 0",
    "3, 01, /Channel/Application/Readers",
    "1, 0801, unknown version 1",
    "1, '', a rule is empty",
    "1, 12020800, principal 0 of 0"
  })
  void invalidPolicyIsRejected(int type, String hex, String reason) {
    assertRejected(GENESIS.policy("Application", "Readers", type, ByteString.fromHex(hex)), reason);
  }

  @Test
  void policyWithAnUnknownRuleIsNeverSatisfied() {
    ByteString unknownRule = ByteString.fromHex("0a0752656164657273" + "1009");
    Signers member = Peers.one(new OrgId("Org1MSP"), new PeerIdentity(Bytes.utf8("peer")));
    ChannelRules rules = read(GENESIS.policy("Application", "Readers", 3, unknownRule)).rules();

    assertThat(read(GENESIS).rules().mayRead(member)).isTrue();
    assertThat(rules.mayRead(member)).isFalse();
    assertThat(rules.mayRead(new Peers(List.of()))).isFalse();
  }

  /** Fabric v2.5.17 orders such a configuration, so a ledger can contain it. */
  @Test
  void policyWithANegativeCountIsAlwaysSatisfied() {
    ByteString minusOne = ByteString.fromHex("120d120b" + "08ffffffffffffffffff01");
    ChannelRules rules = read(GENESIS.policy("Application", "Readers", 1, minusOne)).rules();

    assertThat(rules.mayRead(new Peers(List.of()))).isTrue();
  }

  /** Fabric peers accept these too. Rejecting one would stop the ledger at its block. */
  @Test
  void unusualConfigurationIsAccepted() {
    read(GENESIS.value("", "Orderers", Orderers.getDefaultInstance()));
    read(
        capabilities(
            "Application", "V1_1_PVTDATA_EXPERIMENTAL", "V1_1_RESOURCETREE_EXPERIMENTAL", "V2_0"));
    read(capabilities("Orderer"));
    for (String timeout : List.of(".5s", "1.s", "+1m30s", "500\u03bcs")) {
      read(batchTimeout(timeout));
    }
  }

  private static FabricGenesisBlock batchTimeout(String timeout) {
    return GENESIS.value(
        "Orderer", "BatchTimeout", BatchTimeout.newBuilder().setTimeout(timeout).build());
  }

  private static FabricGenesisBlock msp(ByteString content) {
    return GENESIS.value(ORG, "MSP", MSPConfig.newBuilder().setConfig(content).build());
  }

  /** {@code configtxgen} writes whatever follows the word ANY. */
  @Test
  void policyOfSubgroupsCanBeWrittenAsAPath() {
    assertSubPolicy("/Channel/Application/Org1/Readers", "/Org1/Readers");
    assertSubPolicy("Below/Readers", "Below/Readers");
    assertSubPolicy("/Channel/Orderer/OrdererOrg/Readers", "");
  }

  private static void assertSubPolicy(String path, String fromGroup) {
    ByteString any = ImplicitMetaPolicy.newBuilder().setSubPolicy(path).build().toByteString();
    ChannelConfig config = read(GENESIS.policy("Application", "Readers", 3, any));

    assertThat(config.rules().policies().group("Application").policies().get("Readers"))
        .isEqualTo(new Policy.OfGroups(fromGroup, Policy.Share.ANY));
  }

  private static void assertRejected(FabricGenesisBlock block, String message) {
    assertRejected(block.bytes(), message);
  }

  private static void assertRejected(Bytes block, String message) {
    assertThatThrownBy(() -> ConfigBlocks.read(block))
        .isInstanceOf(UnusableConfigException.class)
        .hasMessageContaining(message)
        .message()
        .doesNotContain("\n");
  }

  private static ChannelConfig read(Bytes block) {
    return ConfigBlocks.read(block).orElseThrow();
  }

  private static ChannelConfig read(FabricGenesisBlock block) {
    return read(block.bytes());
  }
}
