// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import dev.hearsay.domain.block.BlockPeers;
import dev.hearsay.domain.connection.Clearance;
import dev.hearsay.domain.connection.Reachable;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.HeartbeatFlags;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The live peers in one channel, meaning the members whose StateInfo is known and does not indicate
 * that they have left (channels §3).
 *
 * <p>The lists are computed lazily and cached until a member or a StateInfo changes.
 */
final class ChannelPeers implements BlockPeers {

  private final ChannelContext node;
  private final StateInfoStore store;
  private final Clearance clearance;
  private @Nullable Lists lists;
  private @Nullable Participants participants;

  /**
   * The lists that depend on the contents of the StateInfos. They are ordered by PKI-ID so that
   * random selections are reproducible.
   *
   * @param ofOwnOrg the peers from which blocks are pulled
   * @param ofOtherOrgs the peers that only serve ranges of blocks, excluding peers that cannot be
   *     dialed
   * @param roster the membership version
   * @param stateInfos the version of the StateInfo store
   */
  private record Lists(
      List<ChannelPeer> all,
      List<ChannelPeer> ofOwnOrg,
      List<ChannelPeer> ofOtherOrgs,
      long roster,
      long stateInfos) {}

  /**
   * The lists that do not change when a peer publishes a new ledger height, also ordered by PKI-ID.
   *
   * @param ofOwnOrg the peers from which blocks are pulled
   * @param inTree the subset that participates in the prefix tree, starting after this node
   * @param roster the membership version
   * @param participation the participation version of the StateInfo store
   */
  private record Participants(
      List<Reachable> ofOwnOrg, List<Reachable> inTree, long roster, long participation) {}

  ChannelPeers(ChannelContext node, StateInfoStore store, Clearance clearance) {
    this.node = node;
    this.store = store;
    this.clearance = clearance;
  }

  /**
   * Invalidates the cached lists. A new heartbeat does not change the membership version, so the
   * lists are not rebuilt when one arrives. Without this call, the lists would keep old heartbeats
   * in memory, along with the messages that carried them.
   */
  void refresh() {
    lists = null;
    participants = null;
  }

  private Lists lists() {
    if (lists == null
        || lists.stateInfos() != store.version()
        || lists.roster() != node.members().version()) {
      lists = listed();
    }
    return lists;
  }

  private Lists listed() {
    List<NetworkMember> alive = node.members().alive();
    List<ChannelPeer> all = new ArrayList<>(alive.size());
    List<ChannelPeer> ofOwnOrg = new ArrayList<>();
    List<ChannelPeer> ofOtherOrgs = new ArrayList<>();
    for (NetworkMember member : alive) {
      StateInfoEntry entry = store.get(member.pkiId()).orElse(null);
      if (entry != null && !entry.properties().leftChannel()) {
        ChannelPeer peer = new ChannelPeer(member, entry.properties(), entry.envelope());
        all.add(peer);
        if (node.isOwn(entry.org())) {
          ofOwnOrg.add(peer);
        } else if (!member.address().endpoint().isNone()) {
          ofOtherOrgs.add(peer);
        }
      }
    }
    return new Lists(
        List.copyOf(all),
        List.copyOf(ofOwnOrg),
        List.copyOf(ofOtherOrgs),
        node.members().version(),
        store.version());
  }

  private Participants participants() {
    if (participants == null
        || participants.participation() != store.participation()
        || participants.roster() != node.members().version()) {
      participants = participating();
    }
    return participants;
  }

  private Participants participating() {
    List<Reachable> ofOwnOrg = new ArrayList<>();
    List<Reachable> inTree = new ArrayList<>();
    for (NetworkMember member : node.members().roster()) {
      StateInfoEntry entry = store.get(member.pkiId()).orElse(null);
      if (entry != null && !entry.properties().leftChannel() && node.isOwn(entry.org())) {
        ofOwnOrg.add(member);
        if (node.inTree() && entry.isInTree()) {
          inTree.add(member);
        }
      }
    }
    return new Participants(
        List.copyOf(ofOwnOrg),
        List.copyOf(afterSelf(inTree)),
        node.members().version(),
        store.participation());
  }

  /** Rotates the ring of peers so that it starts with the peer that follows this node. */
  private List<Reachable> afterSelf(List<Reachable> ordered) {
    PkiId self = node.self().pkiId();
    int before = (int) ordered.stream().filter(peer -> peer.pkiId().compareTo(self) < 0).count();
    Collections.rotate(ordered, -before);
    return ordered;
  }

  /** Returns all peers except this node, ordered by PKI-ID. */
  List<ChannelPeer> peers() {
    return lists().all();
  }

  @Override
  public List<Reachable> ofOwnOrg() {
    return participants().ofOwnOrg();
  }

  @Override
  public List<Reachable> ofOwnOrgAbove(long height) {
    return above(height, lists().ofOwnOrg());
  }

  @Override
  public List<Reachable> ofOtherOrgsAbove(long height) {
    return above(height, lists().ofOtherOrgs());
  }

  @Override
  public List<Reachable> inTree() {
    return participants().inTree();
  }

  @Override
  public List<Reachable> acceptingNotices() {
    return ofOwnOrg().stream()
        .filter(peer -> node.signals(peer.pkiId(), HeartbeatFlags.ACCEPTS_NOTICES))
        .toList();
  }

  @Override
  public Clearance clearance() {
    return clearance;
  }

  @Override
  public long heightClaimedBy(PkiId peer) {
    return store.claimedHeightOf(peer);
  }

  @Override
  public long verifiedHeightOf(PkiId peer) {
    return store.verifiedHeightOf(peer);
  }

  private List<Reachable> above(long height, List<ChannelPeer> peers) {
    return peers.stream()
        .filter(peer -> BlockNumbers.isBelow(height, heightClaimedBy(peer.member().pkiId())))
        .<Reachable>map(ChannelPeer::member)
        .toList();
  }
}
