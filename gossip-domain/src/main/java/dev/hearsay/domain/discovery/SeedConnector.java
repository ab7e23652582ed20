// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.SeedKind;
import dev.hearsay.domain.event.GossipEvent.SeedUnavailable;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.time.Now;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The component that connects to bootstrap and anchor peers, for which only an endpoint is known
 * (discovery §10.1 to §10.4).
 *
 * <p>Each attempt identifies the peer at the endpoint, sends it a membership request, and waits for
 * the response. Failed attempts are retried for as long as the seed is configured, because a node
 * that has been disconnected for a long time can rejoin the network only through its seeds. {@link
 * SeedBackOff} determines the delays.
 *
 * <p>A name that no member advertises may stand for several nodes, which may have formed separate
 * groups. Such a name is looked up periodically, and each of its addresses is called like a seed. A
 * lookup never ends an attempt or a pause. If too many addresses fail, they take turns.
 *
 * <p>A <i>contact</i> is a peer that is called in the same way but is not configured. The node
 * needs a contact only to find the network once.
 *
 * <p>An endpoint that is pinned to an address equals the original endpoint, so TLS host name checks
 * and plugins still see the name.
 */
final class SeedConnector {

  /**
   * How many new addresses of a name a lookup calls, and how many failed ones are retried at a
   * time.
   */
  private static final int MAX_CALLS_PER_NAME = 8;

  /**
   * After this many lookups, one reached address is called again, because a load balancer or a
   * proxy can lead to another node without any visible change. So is one address of an IP version
   * that the name does not seem to serve.
   */
  private static final int LOOKUPS_PER_RECHECK = 10;

  /** One address of a name, or the name as a whole if the address is empty. */
  private record Target(Endpoint name, String address) {
    static Target of(Endpoint endpoint) {
      return new Target(endpoint, endpoint.pinnedAddress());
    }
  }

  /** The state of the connection attempts to one target. Attempts are numbered from 1. */
  private sealed interface State {
    Seed seed();

    int attempt();

    default Target target() {
      return Target.of(seed().endpoint());
    }

    /** A handshake is in progress to identify the peer at the endpoint. */
    record Identifying(Seed seed, int attempt) implements State {}

    /** The heartbeat that this node will include in its membership request is being signed. */
    record Preparing(Seed seed, int attempt) implements State {}

    /** The request was sent. */
    record Requested(Seed seed, int attempt, PkiId peer, long nonce) implements State {}

    /**
     * The response has arrived, but verification of the peer's heartbeat may still be in progress.
     */
    record Answered(Seed seed, int attempt, PkiId peer) implements State {}

    /** The attempt failed; a timer starts the next one. */
    record Pausing(Seed seed, int attempt) implements State {}

    /** The seed is a known member, or this node itself. */
    record Done(Seed seed, int attempt, PkiId peer) implements State {}
  }

  private final DiscoveryContext node;
  private final MembershipTable table;
  private final HeartbeatPublisher heartbeats;
  private final MembershipSync sync;
  private final SeedBackOff backOff;
  private final List<Endpoint> ownEndpoints;
  private final ConfiguredSeeds configured = new ConfiguredSeeds();
  private final Map<Target, State> states = new LinkedHashMap<>();
  private final Set<Endpoint> pendingLookups = new HashSet<>();
  private final Map<Endpoint, SeedAddresses> names = new HashMap<>();

  SeedConnector(
      DiscoveryContext node,
      MembershipTable table,
      HeartbeatPublisher heartbeats,
      MembershipSync sync) {
    this.node = node;
    this.table = table;
    this.heartbeats = heartbeats;
    this.sync = sync;
    this.backOff = new SeedBackOff(node);
    int port = node.self().internalEndpoint().port();
    this.ownEndpoints =
        List.of(
            node.self().internalEndpoint(),
            node.self().externalEndpoint(),
            Endpoint.of("127.0.0.1", port),
            Endpoint.of("localhost", port),
            Endpoint.of("::1", port));
  }

  // ---- Adding and removing seeds ----

  /** Adds a seed for the lifetime of the node, and connects to it. */
  void add(Seed seed, Now now) {
    configured.add(seed);
    connect(seed, now);
  }

  /** Replaces the anchor peers of a channel, and connects to all that are listed. */
  void replaceAnchors(ChannelId channel, List<Seed.Anchor> anchors, Now now) {
    configured.replaceAnchors(channel, anchors).forEach(removed -> remove(removed, now));
    anchors.forEach(anchor -> connect(anchor, now));
  }

  /**
   * Stops calling an anchor peer that a channel no longer lists, unless its endpoint is configured
   * elsewhere too. A member at that endpoint becomes an ordinary member, which expires if it stays
   * dead.
   */
  private void remove(Seed.Anchor anchor, Now now) {
    Endpoint endpoint = anchor.endpoint();
    List<Seed> remaining = configured.at(endpoint);
    if (remaining.isEmpty()) {
      table.removeSeedEndpoint(endpoint);
    }
    List<State> calls = callsTo(endpoint);
    if (!calls.isEmpty() && !remaining.contains(calls.getFirst().seed())) {
      calls.forEach(call -> states.remove(call.target()));
      names.remove(endpoint);
      // Another entry for the same endpoint may expect a different organization.
      remaining.forEach(other -> connect(other, now));
      if (callsTo(endpoint).isEmpty()) {
        node.emit(new GossipEvent.SeedRemoved(endpoint, kind(calls.getFirst().seed())));
      }
    }
  }

  /**
   * Connects to a seed or a contact. Does nothing if the peer is this node, is not allowed to learn
   * about this node, is already being called, or is already alive.
   */
  void connect(Seed seed, Now now) {
    Endpoint endpoint = seed.endpoint();
    if (!endpoint.isDialable() || ownEndpoints.contains(endpoint)) {
      return;
    }
    if (isConfigured(seed)) {
      table.addSeedEndpoint(endpoint);
    }
    if (mayConnect(seed) && !isConnecting(endpoint) && !isDone(endpoint)) {
      identify(seed, 1, now);
    }
  }

  private boolean isConfigured(Seed seed) {
    return !configured.at(seed.endpoint()).isEmpty();
  }

  private boolean mayConnect(Seed seed) {
    return switch (seed) {
      case Seed.Bootstrap bootstrap -> true;
      case Seed.Anchor anchor -> node.mayConnect(anchor.declaredOrg(), true);
    };
  }

  private boolean isConnecting(Endpoint endpoint) {
    State state = states.get(Target.of(endpoint));
    // A name has no state of its own while its addresses are called separately.
    return state == null ? !callsTo(endpoint).isEmpty() : !(state instanceof State.Done);
  }

  private List<State> callsTo(Endpoint name) {
    return states.values().stream().filter(call -> call.seed().endpoint().equals(name)).toList();
  }

  private boolean isDone(Endpoint endpoint) {
    return states.get(Target.of(endpoint)) instanceof State.Done
        && anyAt(table.aliveMembers(), endpoint);
  }

  private static boolean anyAt(List<NetworkMember> members, Endpoint endpoint) {
    return members.stream()
        .anyMatch(member ->
            member.internalEndpoint().equals(endpoint)
                || member.externalEndpoint().equals(endpoint));
  }

  /**
   * Returns whether a member is a seed. A seed's configured endpoint may differ from the endpoints
   * that it advertises, for example if it has both a short and a fully qualified host name.
   */
  boolean isSeed(MemberEntry member) {
    return table.isAtSeedEndpoint(member)
        || states.values().stream()
            .anyMatch(
                state -> state instanceof State.Done done && done.peer().equals(member.pkiId()));
  }

  // ---- Names with several addresses ----

  private SeedAddresses addressesOf(Seed seed) {
    return names.computeIfAbsent(seed.endpoint(), name -> new SeedAddresses());
  }

  private boolean mayBeShared(Seed seed) {
    return isConfigured(seed)
        && !anyAt(table.roster(), seed.endpoint())
        && !anyAt(table.deadMembers(), seed.endpoint());
  }

  /** Looks up every name that may stand for several nodes, or did so at its last lookup. */
  void lookUpNames() {
    for (State call : states.values()) {
      if (!call.target().address().isEmpty() || mayBeShared(call.seed())) {
        lookUp(call.seed().endpoint());
      }
    }
  }

  /**
   * Only the first lookup follows an attempt, so that lookups and attempts cannot drive each other.
   */
  private void lookUpOnce(Seed seed) {
    if (addressesOf(seed).lookups() == 0 && mayBeShared(seed)) {
      lookUp(seed.endpoint());
    }
  }

  private void lookUp(Endpoint name) {
    if (pendingLookups.add(name)) {
      node.lookUp().accept(name);
    }
  }

  /** Calls the addresses of a name at which no live member is known, as their backoff allows. */
  void resolved(Endpoint name, List<String> answer, Now now) {
    pendingLookups.remove(name);
    List<State> calls = callsTo(name);
    if (calls.isEmpty() || !isConfigured(calls.getFirst().seed())) {
      return;
    }
    Seed seed = calls.getFirst().seed();
    SeedAddresses addresses = addressesOf(seed);
    addresses.list(answer.size() > 1 && mayBeShared(seed) ? answer : List.of(""));
    List<String> reached = new ArrayList<>();
    for (State call : calls) {
      String address = call.target().address();
      if (addresses.isListed(address) && leadsToOwnGroup(call)) {
        reached.add(address);
      } else if (call instanceof State.Done) {
        states.remove(call.target());
      }
    }
    List<String> chosen =
        new ArrayList<>(atMost(MAX_CALLS_PER_NAME, idle(seed, addresses.withoutBackOff())));
    if (addresses.lookups() % LOOKUPS_PER_RECHECK == 0) {
      chosen.addAll(atMost(1, reached));
      chosen.addAll(atMost(1, idle(seed, addresses.ofUnservedIpVersion())));
    }
    chosen.forEach(address -> call(seed, address, 0, now));
    nextInTurn(seed).forEach(address -> call(seed, address, 0, now));
  }

  /** Returns as many of the addresses that are waiting for their turn as may be called now. */
  private List<String> nextInTurn(Seed seed) {
    SeedAddresses addresses = addressesOf(seed);
    long busy =
        callsTo(seed.endpoint()).stream().filter(call -> !(call instanceof State.Done)).count();
    return Stream.of(addresses.withoutBackOff(), addresses.toRetry())
        .flatMap(candidates -> idle(seed, candidates).stream())
        .limit(Math.max(0, MAX_CALLS_PER_NAME - busy))
        .toList();
  }

  private List<String> idle(Seed seed, List<String> addresses) {
    return addresses.stream()
        .filter(address -> !states.containsKey(new Target(seed.endpoint(), address)))
        .toList();
  }

  /** Starts the attempt that follows both the given one and the address's own last failure. */
  private void call(Seed seed, String address, int previousAttempt, Now now) {
    int attempt = Math.max(previousAttempt, addressesOf(seed).lastFailure(address)) + 1;
    identify(pinned(seed, address), attempt, now);
  }

  private boolean leadsToOwnGroup(State call) {
    return call instanceof State.Done done
        && (node.isSelf(done.peer()) || table.isAlive(done.peer()));
  }

  private List<String> atMost(int count, List<String> addresses) {
    return addresses.size() <= count
        ? addresses
        : node.services().randomness().choose(addresses, count, address -> true);
  }

  private static Seed pinned(Seed seed, String address) {
    Endpoint endpoint = seed.endpoint().pinnedTo(address);
    return switch (seed) {
      case Seed.Bootstrap bootstrap -> new Seed.Bootstrap(endpoint);
      case Seed.Anchor anchor -> new Seed.Anchor(endpoint, anchor.declaredOrg());
    };
  }

  // ---- Identifying the peer ----

  private void identify(Seed seed, int attempt, Now now) {
    enter(new State.Identifying(seed, attempt));
    node.services().messenger().identify(seed.endpoint(), now);
  }

  /**
   * Handles a successful handshake at an endpoint. Has no effect if the handshake was not for a
   * seed.
   */
  void identified(Endpoint endpoint, ValidatedIdentity identity, Now now) {
    if (!(states.get(Target.of(endpoint)) instanceof State.Identifying(Seed seed, int attempt))) {
      return;
    }
    Optional<OrgId> expected = expectedOrg(seed).filter(org -> !org.equals(identity.org()));
    if (node.isSelf(identity.pkiId())) {
      reached(seed, attempt, identity.pkiId());
    } else if (expected.isPresent()) {
      String cause = "belongs to %s, expected %s".formatted(identity.org(), expected.get());
      node.rejections().add(Rejection.WRONG_ORGANIZATION, identity.pkiId(), cause);
      fail(seed, attempt, cause);
    } else if (table.isAlive(identity.pkiId()) && mayBeShared(seed)) {
      reached(seed, attempt, identity.pkiId());
    } else {
      prepareRequest(seed, attempt, identity, now);
    }
  }

  private Optional<OrgId> expectedOrg(Seed seed) {
    return switch (seed) {
      case Seed.Bootstrap bootstrap -> Optional.of(node.self().org());
      case Seed.Anchor anchor -> Optional.of(anchor.declaredOrg()).filter(node.policy()::isOwn);
    };
  }

  /**
   * Handles a failed handshake at an endpoint. Has no effect if the handshake was not for a seed.
   */
  void identifyFailed(Endpoint endpoint, Rejection reason, String detail) {
    if (!(states.get(Target.of(endpoint)) instanceof State.Identifying(Seed seed, int attempt))) {
      return;
    }
    if (reason == Rejection.SELF_CONNECTION) {
      reached(seed, attempt, node.self().pkiId());
    } else {
      fail(seed, attempt, reason.explained(detail));
    }
  }

  // ---- Request and response ----

  private void prepareRequest(Seed seed, int attempt, ValidatedIdentity identity, Now now) {
    State preparing = new State.Preparing(seed, attempt);
    enter(preparing);
    node.schedule(
        node.settings().responseTimeout(),
        new DiscoveryTimer.SeedAnswerDue(seed.endpoint(), attempt));
    heartbeats.requestNew(
        (ownAlive, later) -> {
          if (preparing.equals(states.get(Target.of(seed.endpoint())))) {
            request(preparing, identity, ownAlive, later);
          }
        },
        now);
  }

  private void request(
      State preparing, ValidatedIdentity identity, SignedMessage ownAlive, Now now) {
    Seed seed = preparing.seed();
    PeerAddress address = new PeerAddress(identity.pkiId(), seed.endpoint());
    long nonce = sync.request(address, ownAlive, now);
    enter(new State.Requested(seed, preparing.attempt(), identity.pkiId(), nonce));
  }

  /**
   * Records that a peer responded to one of this node's membership requests. Has no effect if the
   * peer is not a seed.
   */
  void answered(PkiId from, long nonce) {
    for (State state : List.copyOf(states.values())) {
      if (state instanceof State.Requested requested
          && requested.nonce() == nonce
          && requested.peer().equals(from)) {
        enter(new State.Answered(state.seed(), state.attempt(), from));
      }
    }
  }

  /** Handles the deadline for receiving a seed's response and verifying its contents. */
  void answerDue(DiscoveryTimer.SeedAnswerDue due) {
    State state = states.get(Target.of(due.seed()));
    if (state == null || state.attempt() != due.attempt()) {
      return;
    }
    switch (state) {
      case State.Preparing preparing -> failWithoutResponse(preparing);
      case State.Requested requested -> failWithoutResponse(requested);
      case State.Answered(Seed seed, int attempt, PkiId peer) -> {
        if (table.find(peer).isPresent()) {
          reached(seed, attempt, peer);
        } else {
          fail(seed, attempt, "responded without a valid alive message of its own");
        }
      }
      case State.Identifying other -> {}
      case State.Pausing other -> {}
      case State.Done other -> {}
    }
  }

  private void reached(Seed seed, int attempt, PkiId peer) {
    if (isConfigured(seed)) {
      enter(new State.Done(seed, attempt, peer));
      addressesOf(seed).reached(seed.endpoint().pinnedAddress());
      node.emit(new GossipEvent.SeedReached(seed.endpoint(), kind(seed), peer));
      lookUpOnce(seed);
    } else {
      states.remove(Target.of(seed.endpoint()));
    }
  }

  private void failWithoutResponse(State state) {
    long timeoutMillis = node.settings().responseTimeout().toMillis();
    String cause = "no membership response within %s ms".formatted(timeoutMillis);
    fail(state.seed(), state.attempt(), cause);
  }

  /**
   * Reconnects to a seed whose identity was removed, because a different peer may now be listening
   * at its endpoint.
   */
  void onMemberPurged(NetworkMember member, Now now) {
    for (Endpoint endpoint : List.of(member.internalEndpoint(), member.externalEndpoint())) {
      State state = states.get(Target.of(endpoint));
      if (state != null) {
        connect(state.seed(), now);
      }
    }
  }

  /**
   * Reconnects to seeds that are no longer in the membership table. A dead seed expires from the
   * table if the endpoints that it advertises differ from its configured endpoint. While this node
   * is alone, it also retries a seed at which it found itself, because the name may gain addresses.
   */
  void reconnectForgotten(Now now) {
    for (State state : List.copyOf(states.values())) {
      if (state instanceof State.Done done
          && (!node.isSelf(done.peer()) || table.isAlone())
          && table.find(done.peer()).isEmpty()) {
        connect(done.seed(), now);
      }
    }
  }

  // ---- Failures ----

  private void fail(Seed seed, int attempt, String cause) {
    if (isConfigured(seed)) {
      addressesOf(seed).failed(seed.endpoint().pinnedAddress(), attempt);
      boolean many = attempt >= node.settings().maxConnectionAttempts();
      String outcome = many ? cause + "; %s attempts failed".formatted(attempt) : cause;
      if (haveOtherAddressesFailed(seed)) {
        node.emit(new SeedUnavailable(seed.endpoint(), kind(seed), outcome));
      }
      lookUpOnce(seed);
    } else if (attempt >= SeedBackOff.LAST_EARLY_ATTEMPT && !table.isAlone()) {
      states.remove(Target.of(seed.endpoint()));
      return;
    }
    enter(new State.Pausing(seed, attempt));
    node.schedule(
        backOff.after(attempt), new DiscoveryTimer.SeedRetryDue(seed.endpoint(), attempt));
  }

  /** A name is available as long as any of its addresses is. */
  private boolean haveOtherAddressesFailed(Seed seed) {
    return callsTo(seed.endpoint()).stream()
        .filter(call -> !call.target().equals(Target.of(seed.endpoint())))
        .filter(call -> addressesOf(seed).isListed(call.target().address()))
        .allMatch(call ->
            switch (call) {
              case State.Done done -> false;
              case State.Answered answered -> false;
              case State.Pausing pausing -> true;
              case State running -> running.attempt() > 1;
            });
  }

  private static SeedKind kind(Seed seed) {
    return switch (seed) {
      case Seed.Bootstrap bootstrap -> SeedKind.BOOTSTRAP;
      case Seed.Anchor anchor -> SeedKind.ANCHOR;
    };
  }

  /**
   * Starts the next attempt when the retry delay has elapsed. If it is another address's turn, that
   * address continues the backoff, so a name backs off no matter how many addresses it has.
   */
  void retryDue(DiscoveryTimer.SeedRetryDue due, Now now) {
    Target target = Target.of(due.seed());
    if (!(states.get(target) instanceof State.Pausing(Seed seed, int attempt))
        || attempt != due.attempt()) {
      return;
    }
    if (names.containsKey(seed.endpoint())) {
      states.remove(target);
      nextInTurn(seed).stream().findFirst().ifPresent(next -> call(seed, next, attempt, now));
    } else {
      identify(seed, attempt + 1, now);
    }
  }

  private void enter(State state) {
    states.put(state.target(), state);
  }
}
