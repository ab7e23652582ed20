// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.commit;

import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.testkit.crypto.KeylessAuthority;
import dev.hearsay.testkit.crypto.KeylessConfig;
import dev.hearsay.testkit.crypto.KeylessTransaction;
import dev.hearsay.testkit.simulation.BlockContent;
import dev.hearsay.testkit.simulation.SimulatedNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The chain that a channel's orderers create, starting with the genesis block. It records the
 * effect that each block must have on a ledger, so that invariants do not have to rely on the block
 * validation code under test. This class is not thread-safe.
 */
public final class OrderedChain {

  /** An organization without nodes that is alternately added and removed. */
  private static final OrgId GUEST = new OrgId("GuestMSP");

  /** An organization that is added only by updates that must not take effect. */
  private static final OrgId INTRUDER = new OrgId("IntruderMSP");

  /** The content of a block. */
  public enum Kind {
    /** Ordinary transactions. */
    TRANSACTIONS,
    /** An update of the first organization's anchor peers. */
    ANCHOR_PEERS,
    /** An update that adds an organization without nodes, or removes it again. */
    GUEST_ORGANIZATION,
    /** An update that removes the last organization, along with its nodes. */
    REMOVED_ORGANIZATION,
    /** An update that adds the last organization, which is not a member at that time. */
    ADDED_ORGANIZATION,
    /** An update that makes a different organization sign the blocks. */
    ORDERER_CHANGE,
    /**
     * An update in a transaction that no member signed. The block is stored, but the update is
     * ignored.
     */
    INVALID_TRANSACTION,
    /** An update that no administrator signed. Every ledger stops just before this block. */
    UNAUTHORIZED_UPDATE
  }

  private final KeylessAuthority authority;
  private final ChannelId channel;
  private final List<OrgId> founders;
  private final List<Endpoint> anchors;
  private final List<Bytes> blocks = new ArrayList<>();

  /** The configurations that take effect, keyed by block number. */
  private final NavigableMap<Long, ChannelConfig> configurations = new TreeMap<>();

  /** The names of the revoked nodes, keyed by the block from which they are revoked. */
  private final NavigableMap<Long, List<String>> revocations = new TreeMap<>();

  private final Set<Bytes> forgeries = new HashSet<>();
  private final HungOrderer hungOrderer = new HungOrderer();
  private int firewallResets;
  private KeylessConfig config;
  private long lastConfigurationBlock;
  private int largestBlockBytes;
  private long firstUnauthorized = Long.MAX_VALUE;

  /**
   * Creates a chain that has only its genesis block.
   *
   * @param endpoints the external endpoints of each organization; an organization's first endpoint
   *     is its anchor peer
   * @param omitsLast whether the last organization is left out until it is {@linkplain
   *     Kind#ADDED_ORGANIZATION added}
   */
  public OrderedChain(
      KeylessAuthority authority,
      ChannelId channel,
      Map<OrgId, List<Endpoint>> endpoints,
      boolean omitsLast) {
    this.authority = authority;
    this.channel = channel;
    this.founders = List.copyOf(endpoints.keySet());
    this.anchors = List.copyOf(endpoints.values()).getFirst();
    Map<OrgId, List<Endpoint>> members = new LinkedHashMap<>();
    endpoints.forEach((org, all) -> members.put(org, all.subList(0, 1)));
    if (omitsLast) {
      members.remove(founders.getLast());
    }
    this.config = KeylessConfig.genesis(channel, members, ordererOrg());
    append(KeylessTransaction.genesis(authority, orderer(), config));
    configurations.put(0L, config.toChannelConfig());
    revocations.put(0L, List.of());
  }

  // ---- creating blocks

  /**
   * Creates the next block.
   *
   * @param content the block's data, if it contains ordinary transactions
   */
  public void add(Kind kind, BlockContent content) {
    switch (kind) {
      case TRANSACTIONS -> append(content.data(blocks.size()));
      case ANCHOR_PEERS -> {
        OrgId org = founders.getFirst();
        int count = 1 + blocks.size() % anchors.size();
        adopt(config.withAnchors(org, anchors.subList(0, count)), List.of(org));
      }
      case GUEST_ORGANIZATION ->
          adopt(
              config.members().contains(GUEST)
                  ? config.withoutMember(GUEST)
                  : config.withMember(GUEST),
              config.members());
      case REMOVED_ORGANIZATION ->
          adopt(config.withoutMember(founders.getLast()), config.members());
      case ADDED_ORGANIZATION -> adopt(config.withMember(founders.getLast()), config.members());
      case ORDERER_CHANGE -> adopt(config.withOrderer(ordererOrg()), List.of(config.orderer()));
      case INVALID_TRANSACTION ->
          update(
              authority.newAdministrator(INTRUDER),
              config.withMember(INTRUDER),
              administrators(config.members()));
      case UNAUTHORIZED_UPDATE ->
          update(orderer(), config.withMember(INTRUDER), List.of(orderer()));
    }
    if (kind == Kind.UNAUTHORIZED_UPDATE) {
      firstUnauthorized = Math.min(firstUnauthorized, newest());
    }
  }

  /** Creates an update that revokes exactly the given nodes of the first organization. */
  void revoke(List<String> nodes) {
    OrgId org = founders.getFirst();
    adopt(config.withRevoked(org, nodes), List.of(org));
    revocations.put(newest(), List.copyOf(nodes));
  }

  private void adopt(KeylessConfig next, List<OrgId> signers) {
    update(orderer(), next, administrators(signers));
    config = next;
    configurations.put(newest(), next.toChannelConfig());
  }

  private void update(
      ValidatedIdentity creator, KeylessConfig next, List<ValidatedIdentity> signers) {
    lastConfigurationBlock = blocks.size();
    append(KeylessTransaction.update(authority, creator, config, next, signers));
  }

  private void append(Bytes data) {
    Bytes previous = blocks.isEmpty() ? Bytes.EMPTY : blocks.getLast();
    blocks.add(
        authority.newOrderedBlock(
            channel, blocks.size(), previous, config.orderer(), lastConfigurationBlock, data));
    largestBlockBytes = Math.max(largestBlockBytes, blocks.getLast().length());
  }

  /** Returns a new orderer organization whose name contains the number of the next block. */
  private OrgId ordererOrg() {
    return new OrgId("Orderer" + blocks.size() + "MSP");
  }

  private ValidatedIdentity orderer() {
    return authority.newIdentity(config.orderer(), "orderer", Instant.MAX);
  }

  private List<ValidatedIdentity> administrators(List<OrgId> orgs) {
    return orgs.stream().map(authority::newAdministrator).toList();
  }

  // ---- blocks outside the chain

  /**
   * Creates a block that the current orderer signed but that extends no ledger.
   *
   * @param number the block number; at least 2, because block 1 needs no previous hash
   * @param configures whether the block contains an update that no administrator signed
   */
  public Bytes forge(long number, boolean configures) {
    Bytes block =
        configures
            ? foreignJoinBlock(number).block()
            : unlinked(number, lastConfigurationBlock, Bytes.EMPTY);
    forgeries.add(block);
    return block;
  }

  /** Returns whether {@link #forge} created a block. */
  public boolean isForged(Bytes block) {
    return forgeries.contains(block);
  }

  /** Returns a configuration block of another chain with the same channel name and keys. */
  Join foreignJoinBlock(long number) {
    // Two changes skip a sequence number, as if the receiver had missed an update.
    KeylessConfig next = config.withMember(INTRUDER).withAnchors(INTRUDER, anchors);
    Bytes update =
        KeylessTransaction.update(authority, orderer(), config, next, List.of(orderer()));
    return new Join(number, next.toChannelConfig(), unlinked(number, number, update));
  }

  private Bytes unlinked(long number, long lastConfiguration, Bytes data) {
    return authority.newOrderedBlock(
        channel, number, Bytes.EMPTY, config.orderer(), lastConfiguration, data);
  }

  // ---- queries

  /** Returns the name of the channel. */
  public ChannelId channel() {
    return channel;
  }

  /** Returns the fault that all nodes of the channel see at the same orderer. */
  public HungOrderer hungOrderer() {
    return hungOrderer;
  }

  /** Silences every node's open connections to this channel's orderers. New connections work. */
  void resetFirewall() {
    firewallResets++;
  }

  int firewallResets() {
    return firewallResets;
  }

  /** Returns the size of the largest block so far. */
  public int largestBlockBytes() {
    return largestBlockBytes;
  }

  /** Returns the number of the latest block. */
  public long newest() {
    return blocks.size() - 1L;
  }

  /** Returns the block with the given number, or empty if it does not exist yet. */
  public Optional<Bytes> block(long number) {
    return number >= 0 && number <= newest()
        ? Optional.of(blocks.get((int) number))
        : Optional.empty();
  }

  /** Returns the height of a complete ledger, which stops before the first unauthorized update. */
  public long completeHeight() {
    return Math.min(blocks.size(), firstUnauthorized);
  }

  /** Returns the configurations that take effect, keyed by block number. */
  public NavigableMap<Long, ChannelConfig> configurations() {
    return Collections.unmodifiableNavigableMap(configurations);
  }

  /** Returns whether an organization is a member as of the latest block. */
  public boolean hasMember(OrgId org) {
    return config.members().contains(org);
  }

  /** Returns whether the configuration in effect after a block lets a node read the channel. */
  boolean admits(long number, SimulatedNode node) {
    return !revocations.floorEntry(number).getValue().contains(node.name())
        && configurations.floorEntry(number).getValue().hasMember(node.org());
  }

  /**
   * Returns the configuration block with the given number as a join block, as an operator would
   * supply it.
   */
  Join joinBlock(long number) {
    return new Join(number, configurations.floorEntry(number).getValue(), blocks.get((int) number));
  }

  /** A configuration block from which a node joins. */
  record Join(long number, ChannelConfig config, Bytes block) implements JoinBlock {
    @Override
    public String source() {
      return "block " + number;
    }
  }
}
