// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.crypto;

import static dev.hearsay.domain.config.ConfigElement.groupName;
import static dev.hearsay.domain.config.ConfigElement.valueName;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.config.ChannelRules;
import dev.hearsay.domain.config.ConfigElement;
import dev.hearsay.domain.config.ConfigElements;
import dev.hearsay.domain.config.InvalidConfigException;
import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.policy.Policy;
import dev.hearsay.domain.policy.PolicyGroup;
import dev.hearsay.domain.policy.Principal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The immutable configuration tree of a simulated channel. Each method that returns a modified tree
 * also increments the sequence number and the versions, just as a configuration update does.
 *
 * <p>The policies are fixed. An organization's administrator may change that organization's group,
 * and a majority of the administrators under {@code Application} or {@code Orderer} may change that
 * parent group.
 */
@InternalApi
public final class KeylessConfig {

  private static final String APPLICATION = ConfigElements.ROOT + "/" + ChannelRules.APPLICATION;
  private static final String ORDERER = ConfigElements.ROOT + "/" + ChannelRules.ORDERER;
  private static final String ADMINS = "Admins";
  private static final String MSP = "MSP";

  /** Separates the ID in an MSP value from the revocation list, if there is one. */
  private static final Pattern REVOKES = Pattern.compile(" revokes ");

  /**
   * The configuration value that holds an application organization's anchor peers or an orderer
   * organization's addresses.
   */
  private static final String ENDPOINTS = "Endpoints";

  private final ChannelId channel;
  private final long sequence;
  private final ConfigElements elements;

  /** The content of a configuration value. */
  record Text(String text) implements ConfigElement.Data {}

  KeylessConfig(ChannelId channel, long sequence, ConfigElements elements) {
    this.channel = channel;
    this.sequence = sequence;
    this.elements = elements;
  }

  /**
   * Creates a channel's initial configuration, with the anchor peers of each member organization.
   */
  public static KeylessConfig genesis(
      ChannelId channel, Map<OrgId, List<Endpoint>> members, OrgId orderer) {
    List<ConfigElement> all = new ArrayList<>();
    all.add(group(ConfigElements.ROOT, 0, List.of(groupName(APPLICATION), groupName(ORDERER))));
    all.addAll(parent(APPLICATION, 0, members.keySet()));
    members.forEach((org, anchors) -> all.addAll(organization(APPLICATION, org, anchors)));
    all.addAll(orderer(0, orderer));
    return new KeylessConfig(channel, 0, new ConfigElements(all));
  }

  // ---- updates

  /** Replaces the anchor peers of a member organization. */
  public KeylessConfig withAnchors(OrgId org, List<Endpoint> anchors) {
    String path = path(APPLICATION, org);
    long version = nextVersion(valueName(path, ENDPOINTS));
    return next(List.of(value(path, ENDPOINTS, version, text(anchors))));
  }

  /** Replaces a member organization's revocation list with the identities of the given names. */
  public KeylessConfig withRevoked(OrgId org, List<String> names) {
    String path = path(APPLICATION, org);
    String text = org.mspId() + REVOKES.pattern() + String.join(" ", names);
    long version = nextVersion(valueName(path, MSP));
    return next(List.of(value(path, MSP, version, names.isEmpty() ? org.mspId() : text)));
  }

  /** Adds a member organization without anchor peers. */
  public KeylessConfig withMember(OrgId org) {
    List<OrgId> members = new ArrayList<>(members());
    members.add(org);
    List<ConfigElement> changed = new ArrayList<>(organization(APPLICATION, org, List.of()));
    changed.addAll(parent(APPLICATION, nextVersion(groupName(APPLICATION)), members));
    return next(changed);
  }

  /** Removes a member organization. */
  public KeylessConfig withoutMember(OrgId org) {
    List<OrgId> others = members().stream().filter(member -> !member.equals(org)).toList();
    return next(parent(APPLICATION, nextVersion(groupName(APPLICATION)), others));
  }

  /** Replaces the orderer organization with another one. */
  public KeylessConfig withOrderer(OrgId org) {
    return next(orderer(nextVersion(groupName(ORDERER)), org));
  }

  private KeylessConfig next(List<ConfigElement> changed) {
    return new KeylessConfig(channel, sequence + 1, elements.with(changed));
  }

  private long nextVersion(String name) {
    return require(name).version() + 1;
  }

  private static List<ConfigElement> orderer(long version, OrgId org) {
    List<Endpoint> addresses =
        Stream.of("a", "b", "c")
            .map(host -> Endpoint.of(host + "." + org.mspId() + ".example", 7050))
            .toList();
    List<ConfigElement> all = new ArrayList<>(organization(ORDERER, org, addresses));
    all.addAll(parent(ORDERER, version, List.of(org)));
    return all;
  }

  private static List<ConfigElement> parent(String path, long version, Collection<OrgId> orgs) {
    return List.of(
        group(path, version, orgs.stream().map(org -> groupName(path(path, org))).toList()));
  }

  private static List<ConfigElement> organization(
      String parent, OrgId org, List<Endpoint> endpoints) {
    String path = path(parent, org);
    return List.of(
        group(path, 0, List.of(valueName(path, MSP), valueName(path, ENDPOINTS))),
        value(path, MSP, 0, org.mspId()),
        value(path, ENDPOINTS, 0, text(endpoints)));
  }

  private static ConfigElement group(String path, long version, List<String> members) {
    return new ConfigElement(groupName(path), path, version, ADMINS, members, new Text(""));
  }

  private static ConfigElement value(String group, String name, long version, String text) {
    return new ConfigElement(
        valueName(group, name), group, version, ADMINS, List.of(), new Text(text));
  }

  private static String path(String parent, OrgId org) {
    return parent + "/" + org.mspId();
  }

  private static String text(List<Endpoint> endpoints) {
    return endpoints.stream().map(Endpoint::text).collect(Collectors.joining(" "));
  }

  // ---- queries

  /** Returns the organizations that share the ledger. */
  public List<OrgId> members() {
    return organizations(APPLICATION).stream().map(Organization::org).toList();
  }

  /** Returns the organization that signs blocks. */
  public OrgId orderer() {
    return organizations(ORDERER).getFirst().org();
  }

  /**
   * Converts this configuration to the form that nodes use. Every organization uses its initial CA.
   */
  public ChannelConfig toChannelConfig() {
    List<Organization> members = organizations(APPLICATION);
    List<Organization> orderers = organizations(ORDERER);
    ChannelRules usual = ChannelRules.ofMembers(members, orderers);
    PolicyGroup policies = withAdmins(usual.policies(), ChannelRules.APPLICATION, members);
    policies = withAdmins(policies, ChannelRules.ORDERER, orderers);
    ChannelRules rules = new ChannelRules(policies, usual.level(), usual.consenters());
    return new ChannelConfig(channel, sequence, members, orderers, rules);
  }

  private static PolicyGroup withAdmins(PolicyGroup root, String name, List<Organization> orgs) {
    PolicyGroup parent =
        root.group(name).withPolicy(ADMINS, new Policy.OfGroups(ADMINS, Policy.Share.MAJORITY));
    for (Organization each : orgs) {
      String group = each.org().mspId();
      Policy admin = Policy.OfSigners.one(new Principal.InRole(each.org(), Principal.Role.ADMIN));
      parent = parent.withGroup(group, parent.group(group).withPolicy(ADMINS, admin));
    }
    return root.withGroup(name, parent);
  }

  OrderingService orderingService() {
    return new OrderingService(
        "keyless",
        groupsIn(ORDERER).stream()
            .flatMap(group -> endpoints(group).stream())
            .map(address -> new OrderingService.Orderer(address, List.of()))
            .toList());
  }

  private List<Organization> organizations(String parent) {
    return groupsIn(parent).stream()
        .map(group ->
            new Organization(
                new OrgId(mspId(group)),
                mspOf(group),
                parent.equals(APPLICATION) ? endpoints(group) : List.of(),
                List.of()))
        .toList();
  }

  private List<String> groupsIn(String parent) {
    return require(groupName(parent)).members().stream()
        .map(member -> require(member).group())
        .toList();
  }

  private List<Endpoint> endpoints(String group) {
    return Stream.of(textOf(require(valueName(group, ENDPOINTS))).split(" ", -1))
        .filter(text -> !text.isEmpty())
        .map(Endpoint::new)
        .toList();
  }

  String mspId(String group) {
    return mspFields(group)[0];
  }

  private Bytes mspOf(String group) {
    String[] fields = mspFields(group);
    return fields.length == 1
        ? Bytes.EMPTY
        : new KeylessMsp(KeylessIdentity.FIRST_CA, List.of(fields[1].split(" ", -1))).serialized();
  }

  private String[] mspFields(String group) {
    return REVOKES.split(textOf(require(valueName(group, MSP))), -1);
  }

  static String textOf(ConfigElement element) {
    return ((Text) element.data()).text();
  }

  private ConfigElement require(String name) {
    return elements.find(name).orElseThrow(() -> new InvalidConfigException(name + " is missing"));
  }

  ChannelId channel() {
    return channel;
  }

  long sequence() {
    return sequence;
  }

  ConfigElements elements() {
    return elements;
  }
}
