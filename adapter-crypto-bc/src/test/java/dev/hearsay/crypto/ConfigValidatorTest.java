// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.crypto.block.ConfigUpdateMaker;
import dev.hearsay.crypto.fixture.Providers;
import dev.hearsay.crypto.fixture.TestOrg;
import dev.hearsay.crypto.generate.CertificateAuthority;
import dev.hearsay.crypto.msp.Role;
import dev.hearsay.crypto.msp.SigningIdentity;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.crypto.x509.Certificate;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelLevel;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.wire.ZeroCopy;
import dev.hearsay.wire.common.Block;
import dev.hearsay.wire.common.Capabilities;
import dev.hearsay.wire.common.Capability;
import dev.hearsay.wire.common.Config;
import dev.hearsay.wire.common.ConfigEnvelope;
import dev.hearsay.wire.common.ConfigGroup;
import dev.hearsay.wire.common.ConfigPolicy;
import dev.hearsay.wire.common.ConfigUpdate;
import dev.hearsay.wire.common.ConfigValue;
import dev.hearsay.wire.common.Envelope;
import dev.hearsay.wire.common.Payload;
import dev.hearsay.wire.config.ConfigBlocks;
import dev.hearsay.wire.config.ConfigUpdates;
import dev.hearsay.wire.config.ConfigValidator;
import dev.hearsay.wire.config.ConfigVerdict;
import dev.hearsay.wire.config.ConfigVerdict.Accepted;
import dev.hearsay.wire.config.ConfigVerdict.Ignored;
import dev.hearsay.wire.config.ConfigVerdict.Refused;
import dev.hearsay.wire.config.GenesisBlocks;
import dev.hearsay.wire.config.NewChannel;
import dev.hearsay.wire.config.NewChannel.Orderer;
import dev.hearsay.wire.config.NewChannel.Ordering;
import dev.hearsay.wire.peer.AnchorPeer;
import dev.hearsay.wire.peer.AnchorPeers;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Validates real configuration blocks and signatures. The domain's {@code
 * ConfigUpdateValidatorTest} covers the rules in full.
 */
class ConfigValidatorTest {
  private static final ChannelId CHANNEL = ChannelId.of("mychannel");
  private static final TestOrg ORG1 = new TestOrg("Org1MSP");
  private static final TestOrg ORG2 = new TestOrg("Org2MSP");
  private static final TestOrg ORG3 = new TestOrg("Org3MSP");
  private static final TestOrg ORDERERS = new TestOrg("OrdererMSP");
  private static final SigningIdentity ADMIN1 = ORG1.signer("admin1", Role.ADMIN);
  private static final SigningIdentity ADMIN2 = ORG2.signer("admin2", Role.ADMIN);
  private static final SigningIdentity ADMIN3 = ORG3.signer("admin3", Role.ADMIN);
  private static final SigningIdentity ORDERER = ORDERERS.signer("orderer", Role.ORDERER);
  private static final Bytes GENESIS = genesis(ORG1, ORG2);

  /** A valid configuration, in which the first organization has added an anchor peer. */
  private static final ConfigEnvelope ANCHORED = after(GENESIS, anchor(7051), ADMIN1);

  private final TrustRegistry trust =
      new TrustRegistry(
          ORG1.msp(), List.of(), Providers.AUTO, 100, /* self= */ null, /* isFromPem= */ false);
  private final BcMessageCryptoService crypto =
      new BcMessageCryptoService(ORG1.signer("peer0", Role.PEER), trust);
  private final ConfigValidator validator = new ConfigValidator(crypto);

  // ---- updates

  private static Bytes genesis(TestOrg... members) {
    Orderer orderer = new Orderer(Endpoint.of("orderer0", 7050), Bytes.utf8("a certificate"));
    NewChannel channel =
        new NewChannel(
            CHANNEL,
            ChannelLevel.V1_4_3,
            Stream.of(members).map(TestOrg::inChannel).toList(),
            List.of(new Ordering(ORDERERS.inChannel(), List.of(orderer))));
    return GenesisBlocks.write(channel, TestOrg.BEGIN, Bytes.utf8("nonce"));
  }

  private static Envelope transaction(Bytes block) throws InvalidProtocolBufferException {
    return Envelope.parseFrom(Block.parseFrom(block.toArray()).getData().getData(0));
  }

  private static ConfigGroup root(Bytes block) throws InvalidProtocolBufferException {
    Payload payload = Payload.parseFrom(transaction(block).getPayload());
    return ConfigEnvelope.parseFrom(payload.getData()).getConfig().getChannelGroup();
  }

  private static ConfigUpdateMaker maker(SigningIdentity... admins) {
    return new ConfigUpdateMaker(List.of(admins), new SplittableRandom(1));
  }

  private static Bytes block(ConfigEnvelope content) {
    return block(ORDERER, content);
  }

  private static Bytes block(SigningIdentity orderer, ConfigEnvelope content) {
    return new BlockMaker(CHANNEL, orderer, new SplittableRandom(1))
        .configuring(content)
        .serialized();
  }

  private static ConfigEnvelope after(
      Bytes current, UnaryOperator<ConfigGroup.Builder> change, SigningIdentity... admins) {
    return ConfigUpdates.apply(current, maker(admins).update(current, change));
  }

  private static UnaryOperator<ConfigGroup.Builder> inApplication(
      UnaryOperator<ConfigGroup.Builder> change) {
    return root ->
        root.putGroups(
            "Application", change.apply(root.getGroupsOrThrow("Application").toBuilder()).build());
  }

  private static UnaryOperator<ConfigGroup.Builder> inOrg1(
      UnaryOperator<ConfigGroup.Builder> change) {
    return inApplication(application ->
        application.putGroups(
            "Org1MSP", change.apply(application.getGroupsOrThrow("Org1MSP").toBuilder()).build()));
  }

  private static UnaryOperator<ConfigGroup.Builder> anchor(int port) {
    AnchorPeers anchors =
        AnchorPeers.newBuilder()
            .addAnchorPeers(AnchorPeer.newBuilder().setHost("peer0").setPort(port))
            .build();
    return inOrg1(org ->
        org.putValues(
            "AnchorPeers",
            ConfigValue.newBuilder()
                .setModPolicy("Admins")
                .setValue(anchors.toByteString())
                .build()));
  }

  private static UnaryOperator<ConfigGroup.Builder> members(TestOrg... members)
      throws InvalidProtocolBufferException {
    ConfigGroup wanted = root(genesis(members)).getGroupsOrThrow("Application");
    return inApplication(
        application -> application.clearGroups().putAllGroups(wanted.getGroupsMap()));
  }

  /** A valid configuration whose update has been replaced. */
  private static ConfigEnvelope withUpdate(ConfigUpdate update) {
    return ANCHORED.toBuilder().setLastUpdate(maker(ADMIN1).sign(update)).build();
  }

  // ---- verdicts

  private ConfigVerdict validate(Bytes current, Bytes next) {
    trust.accept(ConfigBlocks.read(current).orElseThrow());
    return validator.validate(current, next).orElseThrow();
  }

  private ChannelConfig accepted(Bytes current, ConfigEnvelope next) {
    ConfigVerdict verdict = validate(current, block(next));
    assertThat(verdict).isInstanceOf(Accepted.class);
    return ((Accepted) verdict).config();
  }

  private String refused(ConfigEnvelope next) {
    return refused(validate(GENESIS, block(next)));
  }

  private static String refused(ConfigVerdict verdict) {
    assertThat(verdict).isInstanceOf(Refused.class);
    return ((Refused) verdict).reason();
  }

  // ---- who may change what

  @Test
  void organizationSetsItsAnchorPeersAlone() {
    assertThat(accepted(GENESIS, ANCHORED).applicationOrgs().getFirst().anchors())
        .containsExactly(Endpoint.of("peer0", 7051));
    assertThat(org1(ANCHORED).getVersion()).isEqualTo(1);

    Bytes current = block(ANCHORED);
    ConfigEnvelope changed = after(current, anchor(7052), ADMIN1);
    assertThat(accepted(current, changed).sequence()).isEqualTo(2);
    assertThat(org1(changed).getVersion()).isEqualTo(1);
    assertThat(org1(changed).getValuesOrThrow("AnchorPeers").getVersion()).isEqualTo(1);
  }

  private static ConfigGroup org1(ConfigEnvelope content) {
    return content
        .getConfig()
        .getChannelGroup()
        .getGroupsOrThrow("Application")
        .getGroupsOrThrow("Org1MSP");
  }

  @Test
  void nobodyElseSetsItsAnchorPeers() {
    String rule =
        "group /Channel/Application/Org1MSP may only be changed with signatures that satisfy policy"
            + " /Channel/Application/Org1MSP/Admins";

    assertThat(refused(after(GENESIS, anchor(7051), ADMIN2))).isEqualTo(rule);
    assertThat(refused(after(GENESIS, anchor(7051), ORG1.signer("peer1", Role.PEER))))
        .isEqualTo(rule);
    assertThat(refused(after(GENESIS, anchor(7051), ORDERER))).isEqualTo(rule);
  }

  @Test
  void majorityOfAdministratorsAddsAnOrganization() throws InvalidProtocolBufferException {
    assertThat(accepted(GENESIS, after(GENESIS, members(ORG1, ORG2, ORG3), ADMIN1, ADMIN2)))
        .satisfies(config -> assertThat(config.applicationOrgs()).hasSize(3));

    // A repeated signature does not count, and neither does the new member's signature.
    for (SigningIdentity second : List.of(ADMIN1, ADMIN3)) {
      assertThat(refused(after(GENESIS, members(ORG1, ORG2, ORG3), ADMIN1, second)))
          .startsWith("group /Channel/Application may only be changed")
          .endsWith("/Channel/Application/Admins");
    }
  }

  @Test
  void changedPolicyDecidesWhoMayRemoveAnOrganization() throws InvalidProtocolBufferException {
    UnaryOperator<ConfigGroup.Builder> loosened =
        inApplication(application -> application.setModPolicy("/Channel/Application/Readers"));

    assertThat(refused(after(GENESIS, loosened, ADMIN1)))
        .endsWith("satisfy policy /Channel/Application/Admins");
    Bytes current = block(after(GENESIS, loosened, ADMIN1, ADMIN2));
    assertThat(accepted(current, after(current, members(ORG2), ADMIN1)).applicationOrgs())
        .extracting(ChannelConfig.Organization::org)
        .containsExactly(ORG2.org());
  }

  @Test
  void updateThatRemovesItsSignerStaysValidOnceItIsInEffect()
      throws InvalidProtocolBufferException {
    Bytes removal = block(after(GENESIS, members(ORG1), ADMIN1, ADMIN2));
    ConfigVerdict before = validate(GENESIS, removal);

    trust.accept(ConfigBlocks.read(removal).orElseThrow());

    assertThat(before).isInstanceOf(Accepted.class);
    assertThat(validator.validate(GENESIS, removal)).contains(before);
    assertThat(((Accepted) before).config().block()).isEqualTo(removal);
  }

  @Test
  void organizationKeepsItsMspId() throws InvalidProtocolBufferException {
    ConfigValue other =
        root(genesis(ORG3))
            .getGroupsOrThrow("Application")
            .getGroupsOrThrow("Org3MSP")
            .getValuesOrThrow("MSP");

    assertThat(refused(after(GENESIS, inOrg1(org -> org.putValues("MSP", other)), ADMIN1)))
        .startsWith("value /Channel/Application/Org1MSP/MSP changes its MSP ID");
  }

  // ---- unsupported algorithms

  private static final CertificateAuthority ED448 =
      new TestOrg(
              "Org1MSP", SignatureAlgorithm.named("ed448").keys("Ed448").signature("Ed448").build())
          .root();

  /** Returns a block in which the first organization has added a CA with an unsupported key. */
  private Bytes withUnsupportedCa() {
    List<Certificate> roots = List.of(ORG1.root().certificate(), ED448.certificate());
    Bytes msp = ORG1.inChannel(ORG1.configuration(roots, List.of(), List.of())).msp();
    ConfigValue value =
        ConfigValue.newBuilder()
            .setModPolicy("Admins")
            .setValue(ZeroCopy.toByteString(msp))
            .build();
    ConfigEnvelope update = after(GENESIS, inOrg1(org -> org.putValues("MSP", value)), ADMIN1);
    accepted(GENESIS, update);
    return block(update);
  }

  @Test
  void unsupportedCaStopsOnlyAnUpdateThatNeedsIt() {
    Bytes current = withUnsupportedCa();
    SigningIdentity admin = ORG1.signer(ED448, "admin", Role.ADMIN);

    assertThat(accepted(current, after(current, anchor(7051), admin, ADMIN1)).sequence())
        .isEqualTo(2);
    assertThat(refused(validate(current, block(after(current, anchor(7051), admin)))))
        .contains("Org1MSP/Admins (the ED448 key of 'ca'");
  }

  @Test
  void updateIsNotIgnoredIfAnUnsupportedCaVouchesForItsSigner() {
    Bytes current = withUnsupportedCa();
    SigningIdentity orderer = ORG1.signer(ED448, "orderer", Role.ORDERER);

    assertThat(refused(validate(current, block(orderer, after(current, anchor(7051), ADMIN1)))))
        .contains("cannot be verified: the ED448 key of 'ca'");
  }

  // ---- versions

  @Test
  void updateOfAnOlderConfigurationIsRefused() {
    Bytes current = block(ANCHORED);
    Envelope stale = maker(ADMIN1).update(GENESIS, anchor(7052));

    assertThat(refused(validate(current, block(ConfigUpdates.apply(current, stale)))))
        .isEqualTo(
            "group /Channel/Application/Org1MSP has version 1, but the update expects version 0");
  }

  @Test
  void changedElementNeedsAValidModificationPolicy() {
    for (String wrong : List.of("", "Admins/", "no_underscore", "..")) {
      assertThat(refused(after(GENESIS, inOrg1(org -> org.setModPolicy(wrong)), ADMIN1)))
          .isEqualTo(
              "group /Channel/Application/Org1MSP has no valid modification policy in the update");
    }
  }

  // ---- the result

  private static ConfigEnvelope withResult(UnaryOperator<ConfigGroup.Builder> change) {
    Config changed =
        ANCHORED.getConfig().toBuilder()
            .setChannelGroup(change.apply(ANCHORED.getConfig().getChannelGroup().toBuilder()))
            .build();
    return ANCHORED.toBuilder().setConfig(changed).build();
  }

  @Test
  void configurationIsExactlyWhatTheUpdateLeadsTo() throws InvalidProtocolBufferException {
    assertThat(refused(withResult(anchor(7052))))
        .isEqualTo(
            "value /Channel/Application/Org1MSP/AnchorPeers does not match the result of applying"
                + " last_update");
    ConfigPolicy extra =
        root(GENESIS).getGroupsOrThrow("Application").getPoliciesOrThrow("Readers");
    assertThat(refused(withResult(root -> root.putPolicies("Extra", extra))))
        .isEqualTo("group /Channel does not match the result of applying last_update");
  }

  @Test
  void orderOfEntriesAndUnknownFieldsDoNotMatter() {
    UnknownFieldSet unknown =
        UnknownFieldSet.newBuilder()
            .addField(
                77,
                UnknownFieldSet.Field.newBuilder()
                    .addLengthDelimited(ByteString.copyFromUtf8("of a later version"))
                    .build())
            .build();
    UnaryOperator<ConfigGroup.Builder> change =
        inOrg1(org -> {
          ConfigValue msp = org.getValuesOrThrow("MSP");
          return org.putValues(
              "MSP",
              msp.toBuilder().setValue(msp.getValue().concat(unknown.toByteString())).build());
        });
    ConfigEnvelope next = after(GENESIS, change, ADMIN1);
    ConfigGroup group = next.getConfig().getChannelGroup();
    ConfigGroup.Builder reversed = group.toBuilder().clearValues();
    group.getValuesMap().keySet().stream()
        .sorted(Comparator.reverseOrder())
        .forEach(name -> reversed.putValues(name, group.getValuesOrThrow(name)));

    ChannelConfig config =
        accepted(
            GENESIS,
            next.toBuilder()
                .setConfig(next.getConfig().toBuilder().setChannelGroup(reversed))
                .build());

    assertThat(config.applicationOrgs().getFirst().msp().toHex())
        .endsWith(Bytes.utf8("of a later version").toHex());
  }

  @Test
  void missingPoliciesForChangesOfOldChannelsAreFilledIn() throws InvalidProtocolBufferException {
    ConfigGroup old =
        root(GENESIS).toBuilder()
            .putValues(
                "HashingAlgorithm",
                root(GENESIS).getValuesOrThrow("HashingAlgorithm").toBuilder()
                    .clearModPolicy()
                    .build())
            .build();
    Bytes current =
        block(
            ConfigEnvelope.newBuilder()
                .setConfig(Config.newBuilder().setChannelGroup(old))
                .build());

    ConfigEnvelope next = after(current, anchor(7051), ADMIN1);

    accepted(current, next);
    assertThat(
            next.getConfig().getChannelGroup().getValuesOrThrow("HashingAlgorithm").getModPolicy())
        .isEqualTo("Admins");
  }

  // ---- what is not an update of this channel

  @Test
  void updateMustBelongToTheConfiguration() throws InvalidProtocolBufferException {
    ConfigUpdate foreign =
        ConfigUpdates.compute(GENESIS, anchor(7051)).toBuilder().setChannelId("other").build();

    assertThat(refused(ANCHORED.toBuilder().clearLastUpdate().build()))
        .startsWith("last_update is missing");
    assertThat(refused(withUpdate(foreign))).isEqualTo("last_update belongs to another channel");
    assertThat(refused(ANCHORED.toBuilder().setLastUpdate(transaction(block(ANCHORED))).build()))
        .startsWith("last_update has type 1");
  }

  @Test
  void unknownCapabilityIsNamed() {
    Capabilities unknown =
        Capabilities.newBuilder().putCapabilities("V9_0", Capability.getDefaultInstance()).build();
    UnaryOperator<ConfigGroup.Builder> change =
        inApplication(application ->
            application.putValues(
                "Capabilities",
                application.getValuesOrThrow("Capabilities").toBuilder()
                    .setValue(unknown.toByteString())
                    .build()));

    assertThat(refused(after(GENESIS, change, ADMIN1, ADMIN2)))
        .isEqualTo("unknown application capability V9_0");
  }

  @Test
  void transactionOfAStrangerIsIgnored() {
    assertThat(validate(GENESIS, block(ORG3.signer("orderer", Role.ORDERER), ANCHORED)))
        .isInstanceOf(Ignored.class);
    assertThat(validate(GENESIS, GENESIS)).isInstanceOf(Ignored.class);
  }

  // ---- limits

  @Test
  void updateWithTooManyElementsIsRefused() {
    assertThat(refused(addingPolicies(20_000, "x".repeat(240), 0)))
        .startsWith("the configuration is too complex");
  }

  @Test
  void updateWhosePathsAreTooLongTogetherIsRefused() {
    assertThat(refused(addingPolicies(2_000, "x", 10)))
        .isEqualTo("there are too many groups, values and policies");
  }

  /** A configuration whose update adds policies, below a chain of groups with long names. */
  private static ConfigEnvelope addingPolicies(int count, String name, int depth) {
    ConfigPolicy policy = ConfigPolicy.newBuilder().setModPolicy("Admins").build();
    ConfigGroup.Builder added = ConfigGroup.newBuilder();
    for (int i = 0; i < count; i++) {
      added.putPolicies(name + i, policy);
    }
    for (int i = 0; i < depth; i++) {
      added = ConfigGroup.newBuilder().putGroups("g".repeat(240), added.build());
    }
    ConfigGroup addition = added.build();
    ConfigUpdate update = ConfigUpdates.compute(GENESIS, inOrg1(org -> org.mergeFrom(addition)));
    return withUpdate(update);
  }

  @Test
  void updateWithTooDeepGroupsIsRefused() {
    ConfigGroup deep = ConfigGroup.getDefaultInstance();
    for (int i = 0; i < 200; i++) {
      deep = ConfigGroup.newBuilder().putGroups("g", deep).build();
    }
    ConfigUpdate update =
        ConfigUpdate.newBuilder().setChannelId(CHANNEL.toString()).setWriteSet(deep).build();

    assertThat(refused(withUpdate(update))).isEqualTo("last_update is malformed");
  }

  // ---- what cannot be proved

  @Test
  void onlyTheNextConfigurationIsAcceptedEvenAfterAGap() {
    ConfigEnvelope later =
        ANCHORED.toBuilder().setConfig(ANCHORED.getConfig().toBuilder().setSequence(3)).build();
    trust.accept(ConfigBlocks.read(GENESIS).orElseThrow());

    assertThat(validator.validateAfterGap(GENESIS, block(ANCHORED)))
        .containsInstanceOf(Accepted.class);
    assertThat(refused(validator.validateAfterGap(GENESIS, block(later)).orElseThrow()))
        .startsWith("its sequence number is 3");
  }

  @Test
  void blocksWithoutConfigurationNeedNoVerdict() {
    Bytes other = new BlockMaker(CHANNEL, ORDERER, new SplittableRandom(1)).next(10).serialized();

    assertThat(validator.validate(GENESIS, other)).isEmpty();
    assertThat(validator.validateAfterGap(GENESIS, other)).isEmpty();
    assertThatThrownBy(() -> validator.validate(other, GENESIS))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
