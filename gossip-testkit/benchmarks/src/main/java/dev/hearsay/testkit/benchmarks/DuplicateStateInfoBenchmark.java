// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.benchmarks;

import dev.hearsay.domain.block.BlockEvent;
import dev.hearsay.domain.channel.ChannelContext;
import dev.hearsay.domain.channel.ChannelListener;
import dev.hearsay.domain.channel.ChannelMac;
import dev.hearsay.domain.channel.ChannelSettings;
import dev.hearsay.domain.channel.ChannelState;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.discovery.MembershipView;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.discovery.SelfDescription;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.ReceivedMessage;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.time.RateLimiter;
import dev.hearsay.domain.trust.BlockVerificationQueue;
import dev.hearsay.domain.trust.IdentityStore;
import dev.hearsay.domain.trust.MessageSigner;
import dev.hearsay.domain.trust.MessageVerificationQueue;
import dev.hearsay.domain.trust.MessageVerifier;
import dev.hearsay.domain.trust.SigningQueue;
import dev.hearsay.domain.trust.VerificationQueue.Completed;
import dev.hearsay.domain.trust.VerifiedMessage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.TearDown;

/**
 * Measures the cost of receiving a duplicate of a StateInfo message that the channel has already
 * stored.
 */
public class DuplicateStateInfoBenchmark extends Microbenchmark {

  private static final Now NOW = BenchmarkData.now(1);
  private static final ValidatedIdentity SELF = BenchmarkData.peer(0);

  @Param({"100", "1000"})
  private int peers;

  private final LastEvent events = new LastEvent();
  private final TrustingCrypto crypto = new TrustingCrypto(SELF);
  private final Deque<Supplier<? extends Completed<VerifiedMessage>>> jobs = new ArrayDeque<>();
  private final MessageVerificationQueue verifications =
      new MessageVerificationQueue(
          new MessageVerifier(crypto, BenchmarkData.CODEC),
          (lane, job) -> jobs.add(job),
          events,
          RateLimiter.perSecond(1_000_000, 1_000_000, 1_000_000),
          100_000_000);
  private final Crowd crowd = new Crowd();
  private ChannelState channels;
  private ReceivedMessage known;
  private int checksNeeded;

  /** Members whose identities are all known. */
  private static final class Crowd implements MembershipView, IdentityStore {
    private final List<NetworkMember> alive = new ArrayList<>();
    private final Map<PkiId, ValidatedIdentity> identities = new LinkedHashMap<>();
    private final Map<PkiId, NetworkMember> members = new LinkedHashMap<>();

    private void add(ValidatedIdentity peer) {
      Endpoint endpoint = Endpoint.of("peer", 7051);
      Envelope envelope = Envelope.unsigned(Bytes.EMPTY);
      NetworkMember member =
          new NetworkMember(peer.pkiId(), endpoint, endpoint, Bytes.EMPTY, envelope);
      alive.add(member);
      members.put(peer.pkiId(), member);
      identities.put(peer.pkiId(), peer);
    }

    @Override
    public List<NetworkMember> alive() {
      return alive;
    }

    @Override
    public Optional<NetworkMember> lookup(PkiId peer) {
      return Optional.ofNullable(members.get(peer));
    }

    @Override
    public long version() {
      return members.size();
    }

    @Override
    public ValidatedIdentity self() {
      return SELF;
    }

    @Override
    public Optional<ValidatedIdentity> get(PkiId peer, Now now) {
      return Optional.ofNullable(identities.get(peer));
    }

    @Override
    public boolean put(ValidatedIdentity identity, Now now) {
      throw new IllegalStateException("channels learn no identities");
    }
  }

  private static final class NoListener implements ChannelListener {
    @Override
    public void delivered(ChannelId channel, VerifiedMessage message, PkiId from, Now now) {}

    @Override
    public void onBlocks(ChannelId channel, BlockEvent event, Now now) {}

    @Override
    public void configured(ChannelConfig config, Now now) {}

    @Override
    public void released(ChannelId channel, Now now) {}

    @Override
    public void unknownAuthor(PkiId author, Now now) {}
  }

  @Setup
  public void listen() {
    channels = newChannels();
    channels.configure(config(), NOW);
    for (int author = 1; author <= peers; author++) {
      crowd.add(BenchmarkData.peer(author));
      channels.receive(copyOf(author), NOW);
      answer();
    }
    known = copyOf(peers);
    checksNeeded = crypto.checks();
    if (checksNeeded != peers) {
      throw new IllegalStateException(checksNeeded + " of " + peers + " were checked");
    }
  }

  private ChannelState newChannels() {
    SelfDescription self =
        new SelfDescription(Endpoint.NONE, Endpoint.of("self", 7051), Bytes.EMPTY, SELF);
    return new ChannelState(
        new ChannelContext(
            self,
            ChannelSettings.defaults(),
            BenchmarkData.services(events),
            crowd,
            crowd,
            verifications,
            new SigningQueue(new MessageSigner(crypto, BenchmarkData.CODEC), (lane, job) -> {}),
            new BlockVerificationQueue(
                new MessageVerifier(crypto, BenchmarkData.CODEC),
                BenchmarkData.COMPRESSION,
                (lane, job) -> {},
                events,
                RateLimiter.perSecond(1, 1, 1),
                1),
            BenchmarkData.idleResponder(crypto),
            new NoListener(),
            false));
  }

  private static ChannelConfig config() {
    ChannelConfig.Organization org =
        new ChannelConfig.Organization(BenchmarkData.ORG, Bytes.EMPTY, List.of(), List.of());
    return new ChannelConfig(BenchmarkData.CHANNEL, 1, List.of(org), List.of());
  }

  private static ReceivedMessage copyOf(long author) {
    Bytes mac = ChannelMac.of(BenchmarkData.pkiId(author), BenchmarkData.CHANNEL);
    SignedMessage message = BenchmarkData.signed(BenchmarkData.stateInfo(author, mac, 1));
    return BenchmarkData.received(BenchmarkData.copy(message), BenchmarkData.peer(author));
  }

  private void answer() {
    verifications.complete(jobs.remove().get(), NOW);
  }

  @TearDown
  public void nothingWasCheckedAgain() {
    if (!jobs.isEmpty() || crypto.checks() != checksNeeded) {
      throw new IllegalStateException(jobs.size() + " checks of duplicates were asked for");
    }
  }

  @Benchmark
  public void storedStateInfo() {
    channels.receive(known, NOW);
  }

  /**
   * Measures the cost of receiving a duplicate, including decoding it. A real node decodes messages
   * on a transport thread.
   */
  @Benchmark
  public void decodedStateInfo() {
    SignedMessage copy = BenchmarkData.decode(known.signed().envelope());
    channels.receive(BenchmarkData.received(copy, known.from().peer()), NOW);
  }
}
