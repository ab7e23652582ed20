// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire.config;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import dev.hearsay.domain.InternalApi;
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
import dev.hearsay.domain.policy.PolicyGroup;
import dev.hearsay.wire.BoundedParser;
import dev.hearsay.wire.SerializedBlocks;
import dev.hearsay.wire.Transaction;
import dev.hearsay.wire.ZeroCopy;
import dev.hearsay.wire.common.BlockDataHashingStructure;
import dev.hearsay.wire.common.Capabilities;
import dev.hearsay.wire.common.Config;
import dev.hearsay.wire.common.ConfigGroup;
import dev.hearsay.wire.common.ConfigValue;
import dev.hearsay.wire.common.HashingAlgorithm;
import dev.hearsay.wire.common.OrdererAddresses;
import dev.hearsay.wire.common.Orderers;
import dev.hearsay.wire.msp.FabricMSPConfig;
import dev.hearsay.wire.msp.MSPConfig;
import dev.hearsay.wire.msp.SerializedIdentity;
import dev.hearsay.wire.orderer.BatchSize;
import dev.hearsay.wire.orderer.BatchTimeout;
import dev.hearsay.wire.orderer.ChannelRestrictions;
import dev.hearsay.wire.orderer.ConsensusType;
import dev.hearsay.wire.peer.ACLs;
import dev.hearsay.wire.peer.AnchorPeer;
import dev.hearsay.wire.peer.AnchorPeers;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A reader for the channel configuration in a configuration block. Such a block is either the
 * genesis block or a later block that contains a configuration update along with the complete new
 * configuration.
 *
 * <p>The reader performs the same checks as a Fabric peer does when it builds a configuration
 * (channel configuration §7), so both reject the same configurations. The reader does not verify
 * signatures.
 */
public final class ConfigBlocks {

  /** The group that lists the organizations that may create channels. */
  private static final String CONSORTIUMS = "Consortiums";

  private static final Set<String> CHANNEL_GROUPS =
      Set.of(ChannelRules.APPLICATION, ChannelRules.ORDERER, CONSORTIUMS);
  private static final Set<String> CHANNEL_VALUES =
      Set.of(
          "HashingAlgorithm",
          "BlockDataHashingStructure",
          "OrdererAddresses",
          "Orderers",
          "Consortium",
          "Capabilities");
  private static final Set<String> APPLICATION_VALUES = Set.of("Capabilities", "ACLs");
  private static final Set<String> APPLICATION_ORG_VALUES = Set.of("MSP", "AnchorPeers");
  private static final Set<String> ORDERER_VALUES =
      Set.of(
          "ConsensusType",
          "BatchSize",
          "BatchTimeout",
          "ChannelRestrictions",
          "Capabilities",
          "Orderers",
          "KafkaBrokers");
  private static final Set<String> ORDERER_ORG_VALUES = Set.of("MSP", "Endpoints");

  private static final Set<String> CHANNEL_CAPABILITIES =
      Set.of("V1_1", "V1_3", "V1_4_2", "V1_4_3", "V2_0", "V3_0");
  private static final Set<String> APPLICATION_CAPABILITIES =
      Set.of(
          "V1_1",
          "V1_1_PVTDATA_EXPERIMENTAL",
          "V1_1_RESOURCETREE_EXPERIMENTAL",
          "V1_2",
          "V1_3",
          "V1_4_2",
          "V2_0",
          "V2_5");

  /**
   * The hashing algorithm names that are always rejected. All other names are allowed, because
   * Fabric supports SHA256 and SHA3_256, and its forks add more. Whether this node supports the
   * named hash function becomes apparent only when the node verifies blocks.
   */
  private static final Set<String> BROKEN_HASH_FUNCTIONS = Set.of("", "MD5", "SHA1");

  /** The special value of the hash tree width that means block data is hashed as a flat list. */
  private static final int FLAT = -1;

  /**
   * Matches a positive duration in Go syntax, such as 2s, .5s or 1m30s. The quantifiers are
   * possessive so that long input cannot overflow the stack.
   */
  private static final Pattern DURATION =
      Pattern.compile(
          "(?=[^1-9]*+[1-9])\\+?(?:(?:\\d++\\.?+\\d*+|\\.\\d++)(?:ns|us|µs|μs|ms|s|m|h))++");

  private static final int X509 = 0;
  private static final int MAX_PORT = 65_535;

  private ConfigBlocks() {}

  /**
   * Reads the configuration in a block.
   *
   * @return the configuration, or empty if the block is not a configuration block
   * @throws UnusableConfigException if the bytes are not a block, or the configuration is malformed
   *     or requires an unsupported feature; the message is a single line
   */
  public static Optional<ChannelConfig> read(Bytes block) {
    return find(block).map(ConfigBlocks::read).map(config -> config.withBlock(block));
  }

  /**
   * Reads the name of the hash function from the configuration in a block.
   *
   * @return the name, or empty if the block is not a configuration block
   * @throws UnusableConfigException if the bytes are not a block, or the configuration is malformed
   */
  public static Optional<String> hashingAlgorithm(Bytes block) {
    return find(block).map(found -> hashingAlgorithm(found.root()));
  }

  /**
   * Reads the endpoints of a channel's orderers from a block that {@link #read} accepts.
   *
   * <p>Each orderer organization lists its own endpoints, and the orderers at those endpoints are
   * verified against that organization's TLS CAs. The channel's global orderer addresses are used
   * only if no organization lists any endpoints. In that case, the orderers are verified against
   * the CAs of all orderer organizations. Duplicates and addresses that are not {@code host:port}
   * are skipped.
   *
   * @return the ordering service, or empty if the block is not a configuration block
   * @throws UnusableConfigException in the same cases as {@link #read}
   */
  public static Optional<OrderingService> orderingService(Bytes block) {
    return find(block).map(found -> orderingService(found.root()));
  }

  /**
   * Reads the size of the largest block that the orderers may create ({@code AbsoluteMaxBytes})
   * from a block that {@link #read} accepts.
   *
   * @return the size in bytes, or empty if the block is not a configuration block
   */
  @InternalApi
  public static Optional<Long> maxBlockBytes(Bytes block) {
    return find(block)
        .map(found -> found.root().requireGroup(ChannelRules.ORDERER))
        .flatMap(orderer -> orderer.value("BatchSize", BatchSize.getDefaultInstance()))
        .map(size -> Integer.toUnsignedLong(size.getAbsoluteMaxBytes()));
  }

  /**
   * Returns whether a block configures the system channel, which the orderers of older networks use
   * to manage the other channels. The system channel has no peers.
   */
  public static boolean isOfSystemChannel(Bytes block) {
    try {
      return find(block)
          .map(found -> found.config().getChannelGroup())
          .filter(root -> root.containsGroups(CONSORTIUMS))
          .filter(root -> !root.containsGroups(ChannelRules.APPLICATION))
          .isPresent();
    } catch (UnusableConfigException malformed) {
      return false;
    }
  }

  /** Returns the configuration in a block without validating it. */
  private static Optional<Found> find(Bytes block) {
    try {
      return FabricConfigTransaction.parse(block).map(Found::of);
    } catch (InvalidProtocolBufferException rejected) {
      throw UnusableConfigException.unparsed("malformed configuration block", rejected);
    }
  }

  /** A configuration, together with the parser to use for its values and policies. */
  private record Found(ChannelId channel, Config config, BoundedParser parser) {

    static Found of(FabricConfigTransaction transaction) {
      BoundedParser parser = transaction.newParser();
      return new Found(transaction.channel(), transaction.content(parser).getConfig(), parser);
    }

    Group root() {
      if (!config.hasChannelGroup()) {
        throw new UnusableConfigException("the configuration has no channel group");
      }
      return new Group("/Channel", config.getChannelGroup(), parser);
    }
  }

  /**
   * Reads the creation time of a block's first transaction, according to the creator's clock.
   *
   * @return the time, or empty if the block is malformed or has no timestamp
   */
  public static Optional<Instant> creationTime(Bytes block) {
    try {
      return SerializedBlocks.transactions(block).stream()
          .findFirst()
          .flatMap(Transaction::read)
          .flatMap(Transaction::creationSeconds)
          .map(Instant::ofEpochSecond);
    } catch (InvalidProtocolBufferException | DateTimeException malformed) {
      return Optional.empty();
    }
  }

  private static ChannelConfig read(Found found) {
    ChannelId id = found.channel();
    if (!id.isWellFormed()) {
      throw new UnusableConfigException("'" + id + "' is not a valid channel name");
    }
    Group root = found.root();
    root.requireGroupsAmong(CHANNEL_GROUPS);
    root.requireValuesAmong(CHANNEL_VALUES);
    Group application = root.requireGroup(ChannelRules.APPLICATION);
    Group orderer = root.requireGroup(ChannelRules.ORDERER);
    checkOrderer(orderer);
    checkHashing(root);
    ChannelLevel level = level(root.capabilities());
    checkApplication(application);
    if (orderer.value("Capabilities", Capabilities.getDefaultInstance()).isEmpty()) {
      throw new UnusableConfigException("the channel has capabilities, but its orderers have none");
    }
    checkOrdererAddresses(root, orderer, level);
    List<Organization> members = organizations(application, APPLICATION_ORG_VALUES);
    List<Organization> orderers = organizations(orderer, ORDERER_ORG_VALUES);
    checkMsps(members, orderers);
    // Read the orderer endpoints now, so that a later read cannot fail once the configuration has
    // been accepted.
    var _ = orderingService(root);
    PolicyGroup policies = new PolicyReader(found.parser()).read(root.path(), root.wire());
    return new ChannelConfig(
        id,
        found.config().getSequence(),
        members,
        orderers,
        new ChannelRules(policies, level, consenters(orderer)));
  }

  private static String hashingAlgorithm(Group root) {
    return root.requireValue("HashingAlgorithm", HashingAlgorithm.getDefaultInstance()).getName();
  }

  // ---- checks

  private static void checkHashing(Group root) {
    String algorithm = hashingAlgorithm(root);
    if (BROKEN_HASH_FUNCTIONS.contains(algorithm)) {
      throw new UnusableConfigException("unknown hashing algorithm '" + algorithm + "'");
    }
    int width =
        root.requireValue(
                "BlockDataHashingStructure", BlockDataHashingStructure.getDefaultInstance())
            .getWidth();
    if (width != FLAT) {
      throw new UnusableConfigException("block data is hashed as a tree, which is not supported");
    }
  }

  /**
   * Returns the level that a channel's capabilities enable. If they enable several levels, the
   * newest one is returned.
   */
  private static ChannelLevel level(Set<String> capabilities) {
    requireKnown("channel", capabilities, CHANNEL_CAPABILITIES);
    if (capabilities.contains("V3_0")) {
      return ChannelLevel.V3_0;
    }
    if (capabilities.contains("V1_4_3") || capabilities.contains("V2_0")) {
      return ChannelLevel.V1_4_3;
    }
    throw new UnusableConfigException(
        "the channel's capabilities " + new TreeSet<>(capabilities) + " are older than V1_4_3");
  }

  /**
   * Rejects unknown capabilities. An unknown capability means that this version of Hearsay is too
   * old for the channel.
   */
  private static void requireKnown(String kind, Set<String> capabilities, Set<String> known) {
    for (String capability : new TreeSet<>(capabilities)) {
      if (!known.contains(capability)) {
        throw new UnusableConfigException("unknown " + kind + " capability " + capability);
      }
    }
  }

  private static void checkApplication(Group application) {
    application.requireValuesAmong(APPLICATION_VALUES);
    Set<String> capabilities = application.capabilities();
    requireKnown("application", capabilities, APPLICATION_CAPABILITIES);
    boolean isBeforeV1_2 = capabilities.stream().allMatch(name -> name.startsWith("V1_1"));
    if (isBeforeV1_2 && application.value("ACLs", ACLs.getDefaultInstance()).isPresent()) {
      throw new UnusableConfigException(
          application.path() + " has ACLs, which need the capability V1_2");
    }
  }

  private static void checkOrderer(Group orderer) {
    orderer.requireValuesAmong(ORDERER_VALUES);
    BatchSize size = orderer.requireValue("BatchSize", BatchSize.getDefaultInstance());
    if (size.getMaxMessageCount() == 0
        || size.getAbsoluteMaxBytes() == 0
        || size.getPreferredMaxBytes() == 0
        || Integer.compareUnsigned(size.getPreferredMaxBytes(), size.getAbsoluteMaxBytes()) > 0) {
      throw new UnusableConfigException(orderer.path() + " has an invalid BatchSize");
    }
    String timeout =
        orderer.requireValue("BatchTimeout", BatchTimeout.getDefaultInstance()).getTimeout();
    if (!DURATION.matcher(timeout).matches()) {
      throw new UnusableConfigException(
          orderer.path() + " has an invalid BatchTimeout '" + timeout + "'");
    }
    orderer.value("ConsensusType", ConsensusType.getDefaultInstance());
    orderer.value("ChannelRestrictions", ChannelRestrictions.getDefaultInstance());
  }

  /**
   * Checks the orderer addresses. At capability level V3_0, they must be listed per organization.
   */
  private static void checkOrdererAddresses(Group root, Group orderer, ChannelLevel level) {
    boolean hasGlobalAddresses = hasAddresses(root, "OrdererAddresses");
    if (level == ChannelLevel.V3_0 && hasGlobalAddresses) {
      throw new UnusableConfigException("OrdererAddresses are not allowed with V3_0");
    }
    if (level == ChannelLevel.V3_0
        && !orderer.groups().stream().allMatch(org -> hasAddresses(org, "Endpoints"))) {
      throw new UnusableConfigException("with V3_0 each orderer organization needs Endpoints");
    }
  }

  private static boolean hasAddresses(Group group, String value) {
    return !addresses(group, value).isEmpty();
  }

  private static List<String> addresses(Group group, String value) {
    return group.value(value, OrdererAddresses.getDefaultInstance()).stream()
        .flatMap(found -> found.getAddressesList().stream())
        .toList();
  }

  /**
   * Checks that an organization uses the same MSP in both roles if it is both an application
   * organization and an orderer organization.
   */
  private static void checkMsps(List<Organization> members, List<Organization> orderers) {
    for (Organization member : members) {
      for (Organization orderer : orderers) {
        if (member.org().equals(orderer.org())
            && !member.msp().equals(orderer.msp())
            && !parsedMsp(member).equals(parsedMsp(orderer))) {
          throw new UnusableConfigException(member.org() + " has two different MSPs");
        }
      }
    }
  }

  /**
   * Parses an MSP for comparison, because two encodings of the same MSP can have different bytes.
   */
  private static MSPConfig parsedMsp(Organization organization) {
    try {
      return BoundedParser.parseAlone(MSPConfig.getDefaultInstance(), organization.msp());
    } catch (InvalidProtocolBufferException rejected) {
      throw UnusableConfigException.unparsed(organization.org() + " has a malformed MSP", rejected);
    }
  }

  // ---- organizations and consenters

  /**
   * Returns the organizations in a group, sorted by group name. Organizations with a non-X.509 MSP
   * have no peers and are skipped.
   */
  private static List<Organization> organizations(Group parent, Set<String> values) {
    return parent.groups().stream().flatMap(group -> organization(group, values).stream()).toList();
  }

  private static Optional<Organization> organization(Group group, Set<String> values) {
    group.requireValuesAmong(values);
    group.requireGroupsAmong(Set.of());
    MSPConfig msp = group.requireValue("MSP", MSPConfig.getDefaultInstance());
    List<Endpoint> anchors = anchors(group);
    return msp.getType() == X509
        ? Optional.of(organization(group, msp, anchors))
        : Optional.empty();
  }

  private static Organization organization(Group group, MSPConfig msp, List<Endpoint> anchors) {
    FabricMSPConfig fabricMsp;
    try {
      fabricMsp = group.parser().parse(FabricMSPConfig.getDefaultInstance(), msp.getConfig());
    } catch (InvalidProtocolBufferException malformed) {
      throw UnusableConfigException.unparsed(group.path() + " has a malformed MSP", malformed);
    }
    if (fabricMsp.getName().isEmpty()) {
      throw new UnusableConfigException(group.path() + " has an MSP without a name");
    }
    List<Bytes> tlsCertificates =
        Stream.concat(
                fabricMsp.getTlsRootCertsList().stream(),
                fabricMsp.getTlsIntermediateCertsList().stream())
            .map(certificate -> ZeroCopy.toBytes(certificate).compact())
            .toList();
    return new Organization(
        new OrgId(fabricMsp.getName()),
        ZeroCopy.toBytes(group.wire().getValuesOrThrow("MSP").getValue()).compact(),
        anchors,
        tlsCertificates);
  }

  /** Returns the anchor peers. As in Fabric, anchor peers without a valid address are skipped. */
  private static List<Endpoint> anchors(Group group) {
    return group.value("AnchorPeers", AnchorPeers.getDefaultInstance()).stream()
        .flatMap(found -> found.getAnchorPeersList().stream())
        .filter(ConfigBlocks::hasValidAddress)
        .map(anchor -> Endpoint.of(anchor.getHost(), anchor.getPort()))
        .toList();
  }

  private static boolean hasValidAddress(AnchorPeer anchor) {
    return !anchor.getHost().isEmpty() && anchor.getPort() > 0 && anchor.getPort() <= MAX_PORT;
  }

  private static OrderingService orderingService(Group root) {
    Group orderer = root.requireGroup(ChannelRules.ORDERER);
    List<Group> organizations = orderer.groups();
    Stream<Orderer> orderers =
        organizations.stream().anyMatch(org -> hasAddresses(org, "Endpoints"))
            ? organizations.stream()
                .flatMap(org -> orderers(addresses(org, "Endpoints"), List.of(org)))
            : orderers(addresses(root, "OrdererAddresses"), organizations);
    return new OrderingService(
        orderer
            .value("ConsensusType", ConsensusType.getDefaultInstance())
            .map(ConsensusType::getType)
            .orElse(""),
        orderers.distinct().toList());
  }

  private static Stream<Orderer> orderers(List<String> addresses, List<Group> organizations) {
    List<Bytes> tlsRoots =
        organizations.stream()
            .flatMap(org -> organization(org, ORDERER_ORG_VALUES).stream())
            .flatMap(org -> org.tlsCertificates().stream())
            // All Orderer objects can share one unmodifiable list. If the list were modifiable,
            // each of them would copy it.
            .collect(Collectors.toUnmodifiableList());
    return addresses.stream()
        .map(Endpoint::new)
        .filter(Endpoint::isDialable)
        .map(endpoint -> new Orderer(endpoint, tlsRoots));
  }

  private static List<Consenter> consenters(Group orderer) {
    return orderer.value("Orderers", Orderers.getDefaultInstance()).stream()
        .flatMap(found -> found.getConsenterMappingList().stream())
        .map(ConfigBlocks::consenter)
        .toList();
  }

  private static Consenter consenter(dev.hearsay.wire.common.Consenter wire) {
    SerializedIdentity identity =
        SerializedIdentity.newBuilder()
            .setMspid(wire.getMspId())
            .setIdBytes(wire.getIdentity())
            .build();
    return new Consenter(wire.getId(), new PeerIdentity(ZeroCopy.toBytes(identity.toByteString())));
  }

  /**
   * A group in the configuration tree.
   *
   * @param path the group's path, as used in policy names, for example {@code /Channel/Orderer}
   */
  private record Group(String path, ConfigGroup wire, BoundedParser parser) {

    Group requireGroup(String name) {
      ConfigGroup group = wire.getGroupsMap().get(name);
      if (group == null) {
        throw new UnusableConfigException(path + " has no group " + name);
      }
      return new Group(path + "/" + name, group, parser);
    }

    /** Returns the subgroups, sorted by name. */
    List<Group> groups() {
      return new TreeSet<>(wire.getGroupsMap().keySet()).stream().map(this::requireGroup).toList();
    }

    /** Returns the value called {@code name}, or empty if there is none. */
    <M extends Message> Optional<M> value(String name, M type) {
      ConfigValue value = wire.getValuesMap().get(name);
      try {
        return value == null ? Optional.empty() : Optional.of(parser.parse(type, value.getValue()));
      } catch (InvalidProtocolBufferException malformed) {
        throw UnusableConfigException.unparsed(path + " has a malformed value " + name, malformed);
      }
    }

    <M extends Message> M requireValue(String name, M type) {
      return value(name, type)
          .orElseThrow(() -> new UnusableConfigException(path + " has no value " + name));
    }

    Set<String> capabilities() {
      return value("Capabilities", Capabilities.getDefaultInstance())
          .map(found -> found.getCapabilitiesMap().keySet())
          .orElse(Set.of());
    }

    void requireValuesAmong(Set<String> known) {
      requireAmong("value", wire.getValuesMap(), known);
    }

    void requireGroupsAmong(Set<String> known) {
      requireAmong("group", wire.getGroupsMap(), known);
    }

    private void requireAmong(String kind, Map<String, ?> found, Set<String> known) {
      for (String name : new TreeMap<>(found).keySet()) {
        if (!known.contains(name)) {
          throw new UnusableConfigException(path + " has an unknown " + kind + " '" + name + "'");
        }
      }
    }
  }
}
