// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import dev.hearsay.domain.connection.Messenger;
import dev.hearsay.domain.connection.NodeServices;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content.StateInfoPullRequest;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.port.Scheduler;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.time.OpenRequests;
import java.time.Duration;

/**
 * Periodically asks a few random members of the channel's organizations for the StateInfos that
 * they have (channels §4).
 *
 * <p>The response, called a snapshot, does not contain a nonce that could be used to match it to a
 * request. A snapshot is therefore accepted if its sender was asked recently, and only one is
 * accepted per request. An extra round of requests starts early if more members are alive than in
 * the previous round, so that a new node does not have to wait for the next regular round.
 */
final class StateInfoRequests {

  private final ChannelContext node;
  private final ChannelOrgs orgs;
  private final StateInfoResponder responder;
  private final Messenger messenger;
  private final Scheduler<ChannelTimer.Kind> timers;
  private final Randomness randomness;
  private final StateInfoPullRequest request;
  private final OpenRequests<PkiId> asked;

  private boolean earlyRoundScheduled;
  private boolean hasAsked;
  private long askedNanos;
  private int candidatesAsked;

  /** The number of live members in the channel's organizations, as of {@link #membersVersion}. */
  private int candidates;

  private long membersVersion = -1;

  /**
   * Creates an instance with no outstanding requests.
   *
   * @param mac the MAC with which this node identifies the channel
   */
  StateInfoRequests(
      ChannelSession session, ChannelOrgs orgs, Bytes mac, StateInfoResponder responder) {
    this.node = session.node();
    this.orgs = orgs;
    this.responder = responder;
    NodeServices<ChannelTimer.Kind> services = session.services().fork("requests");
    this.messenger = services.messenger();
    this.timers = services.timers();
    this.randomness = services.randomness();
    this.request = new StateInfoPullRequest(mac);
    this.asked = new OpenRequests<>(node.settings().snapshotTimeout(), ChannelLimits.MAX_REQUESTS);
  }

  // ---- rounds

  void start(Now now) {
    scheduleRound();
    requestSoon(now);
  }

  void roundDue(Now now) {
    scheduleRound();
    sendRequests(now);
  }

  private void scheduleRound() {
    timers.schedule(
        node.settings().requestStateInfoInterval(), ChannelTimer.Kind.REQUEST_STATE_INFOS);
  }

  /** Schedules an extra round, because there may be new live members. */
  void requestSoon(Now now) {
    if (!earlyRoundScheduled) {
      earlyRoundScheduled = true;
      Duration gap = node.settings().earlyRequestGap();
      timers.schedule(
          hasAsked ? gap.minus(now.since(askedNanos)) : Duration.ZERO,
          ChannelTimer.Kind.REQUEST_STATE_INFOS_EARLY);
    }
  }

  /** Called after a configuration change, which may have changed the channel's organizations. */
  void onReconfigured(Now now) {
    membersVersion = -1;
    requestSoon(now);
  }

  void earlyRoundDue(Now now) {
    earlyRoundScheduled = false;
    if (countCandidates(now) > candidatesAsked) {
      sendRequests(now);
    }
  }

  private int countCandidates(Now now) {
    long version = node.members().version();
    if (version != membersVersion) {
      membersVersion = version;
      candidates =
          (int)
              node.members().roster().stream()
                  .filter(member -> orgs.isMemberOfChannel(member, now))
                  .count();
    }
    return candidates;
  }

  private void sendRequests(Now now) {
    hasAsked = true;
    askedNanos = now.elapsedNanos();
    candidatesAsked = countCandidates(now);
    randomness
        .choose(
            node.members().roster(),
            node.settings().pullPeerNum(),
            member -> orgs.isMemberOfChannel(member, now))
        .forEach(member -> send(member, now));
  }

  private void send(NetworkMember member, Now now) {
    asked.add(member.pkiId(), now);
    // Fabric sends a nonce of 0 in these requests, and ignores the nonce that it receives.
    long fingerprint = orgs.orgOf(member, now).map(responder::fingerprintFor).orElse(0L);
    messenger.send(member.address(), GossipMessage.of(fingerprint, request), now);
  }

  // ---- snapshots

  /**
   * Returns whether a snapshot was requested from {@code from}. Only one snapshot is accepted per
   * request.
   */
  boolean accept(PkiId from, Now now) {
    return asked.accept(from, now);
  }
}
