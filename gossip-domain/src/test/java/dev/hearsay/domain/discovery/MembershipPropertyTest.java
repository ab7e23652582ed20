// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import static dev.hearsay.domain.testing.TestIdentities.ORG1;
import static dev.hearsay.domain.testing.TestIdentities.ORG2;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.SecretEnvelope;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The lifecycle table stays consistent and bounded for any sequence of messages and timers. */
class MembershipPropertyTest {

  private static final int STEPS = 3_000;
  private static final int PEERS = 12;

  private final DiscoveryFixture fixture = DiscoveryFixture.notStarted();
  private final Map<PkiId, PeerTime> newestTimes = new HashMap<>();
  private long nanos;

  private Now now() {
    return new Now(nanos, Instant.EPOCH.plusNanos(nanos));
  }

  private MemberLifecycle lifecycle(DiscoveryLimits limits) {
    DiscoverySettings settings = DiscoverySettings.defaults().withLimits(limits);
    return new MemberLifecycle(fixture.node(settings));
  }

  private static OrgId orgOf(int number) {
    return number % 3 == 0 ? ORG2 : ORG1;
  }

  private static MemberEntry.Update update(SplittableRandom random) {
    int number = random.nextInt(PEERS);
    SimplePeer author = SimplePeer.in(orgOf(number), "peer" + number);
    PeerTime time = new PeerTime(random.nextInt(3) - 1, random.nextInt(20));
    Bytes payload = Bytes.utf8(author.name() + time);
    Envelope envelope = Envelope.signed(payload, Bytes.utf8("signature"));
    boolean complete = random.nextBoolean() && author.org().equals(ORG1);
    return new MemberEntry.Update(
        author.pkiId(),
        author.org(),
        time,
        random.nextInt(4) == 0 ? Endpoint.NONE : author.external(),
        complete ? author.internal() : Endpoint.NONE,
        Bytes.EMPTY,
        complete ? envelope.withSecret(new SecretEnvelope(payload, payload)) : envelope);
  }

  private void step(MemberLifecycle lifecycle, SplittableRandom random) {
    MemberEntry.Update update = update(random);
    switch (random.nextInt(10)) {
      case 0 -> lifecycle.markUnreachable(update.author(), now());
      case 1 -> lifecycle.purge(update.author(), now());
      case 2 -> lifecycle.addReportedDead(update, now());
      case 3 -> lifecycle.expireSilentMembers(now());
      case 4 -> lifecycle.forgetExpiredMembers(now());
      case 5 -> lifecycle.takeForRelay(update.author(), update.envelope());
      case 6 -> nanos += Duration.ofSeconds(random.nextInt(60)).toNanos();
      default -> apply(lifecycle, update);
    }
  }

  private void apply(MemberLifecycle lifecycle, MemberEntry.Update update) {
    MemberLifecycle.Freshness before =
        lifecycle.freshness(update.author(), update.time(), update.envelope());
    MemberLifecycle.Outcome outcome = lifecycle.applyUpdate(update, HeartbeatPath.DIRECT, now());
    boolean changes =
        before == MemberLifecycle.Freshness.NEW || before == MemberLifecycle.Freshness.ADDS_SECRET;
    assertThat(outcome != MemberLifecycle.Outcome.UNCHANGED).isEqualTo(changes);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
  void tablesStayConsistentAndWithinTheirLimits(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    DiscoveryLimits tight =
        DiscoveryLimits.defaults()
            .with(limits -> {
              limits.maxMembersPerOrg = 3;
              limits.maxReportedDead = 2;
              limits.maxTombstones = 4;
            });
    MemberLifecycle lifecycle = lifecycle(tight);

    for (int i = 0; i < STEPS; i++) {
      Map<PkiId, List<Boolean>> roster = roster(lifecycle.table());
      long version = lifecycle.table().rosterVersion();
      step(lifecycle, random);
      assertConsistent(lifecycle.table());
      if (!roster(lifecycle.table()).equals(roster)) {
        assertThat(lifecycle.table().rosterVersion()).isGreaterThan(version);
      }
      assertThat(lifecycle.table().size(ORG1)).isLessThanOrEqualTo(3);
      assertThat(lifecycle.table().size(ORG2)).isLessThanOrEqualTo(3);
      assertThat(lifecycle.table().reported()).isLessThanOrEqualTo(2);
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {11, 12, 13, 14, 15})
  void memberHasTheTimestampOfItsNewestMessage(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    MemberLifecycle lifecycle = lifecycle(DiscoveryLimits.defaults());

    for (int i = 0; i < STEPS; i++) {
      MemberEntry.Update update = update(random);
      if (random.nextInt(4) == 0) {
        lifecycle.markUnreachable(update.author(), now());
      } else {
        lifecycle.applyUpdate(update, HeartbeatPath.DIRECT, now());
        newestTimes.merge(update.author(), update.time(), (a, b) -> b.isAfter(a) ? b : a);
      }
    }

    newestTimes.forEach((author, time) ->
        assertThat(lifecycle.table().find(author).orElseThrow().time()).isEqualTo(time));
  }

  /** Whether each member is alive, and whether it has an external endpoint. */
  private static Map<PkiId, List<Boolean>> roster(MembershipTable table) {
    Map<PkiId, List<Boolean>> roster = new HashMap<>();
    for (MemberEntry entry : table.alive()) {
      roster.put(entry.pkiId(), List.of(true, entry.hasExternalEndpoint()));
    }
    for (MemberEntry entry : table.dead()) {
      roster.put(entry.pkiId(), List.of(false, entry.hasExternalEndpoint()));
    }
    return roster;
  }

  private static void assertConsistent(MembershipTable table) {
    List<MemberEntry> all = new ArrayList<>(table.alive());
    all.addAll(table.dead());
    assertThat(all).extracting(MemberEntry::pkiId).doesNotHaveDuplicates();
    assertThat(table.alive()).noneMatch(MemberEntry::reported);
    assertThat(table.reported())
        .isEqualTo((int) all.stream().filter(MemberEntry::reported).count());
    assertThat(table.size(ORG1) + table.size(ORG2)).isEqualTo(all.size());
    for (MemberEntry entry : all) {
      assertThat(table.find(entry.pkiId())).contains(entry);
    }
    assertThat(List.copyOf(table.alive()))
        .isSortedAccordingTo(Comparator.comparing(MemberEntry::pkiId));
    assertThat(table.isAlone()).isEqualTo(table.alive().isEmpty());
    assertThat(addresses(table.roster())).isEqualTo(addresses(table.aliveMembers()));
  }

  private static List<PeerAddress> addresses(List<NetworkMember> members) {
    return members.stream().map(NetworkMember::address).toList();
  }
}
