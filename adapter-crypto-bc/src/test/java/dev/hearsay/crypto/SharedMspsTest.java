// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.crypto.fixture.Providers;
import dev.hearsay.crypto.fixture.TestOrg;
import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.crypto.msp.Member;
import dev.hearsay.crypto.msp.MspConfiguration;
import dev.hearsay.crypto.msp.MspPart;
import dev.hearsay.crypto.msp.ParsedIdentity;
import dev.hearsay.crypto.msp.Role;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.config.ChannelLevel;
import dev.hearsay.domain.config.ChannelRules;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.math.BigInteger;
import java.security.Provider;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the channels of one node have in common, and what each keeps to itself. */
@Tag("slow")
final class SharedMspsTest {

  private final ObservedLibrary library = new ObservedLibrary();
  private final SignatureAlgorithm algorithm =
      SignatureAlgorithm.named("observed")
          .curve("secp256k1")
          .signature("SHA256withECDSA")
          .library(library)
          .build();

  /** Parsing this organization's MSP uses the library, to check the administrator's key. */
  private final TestOrg observed = new TestOrg("ObservedMSP", algorithm);

  private final Bytes admin = observed.root().issue(observed.member("admin", Role.ADMIN)).pem();
  private final TestOrg own = new TestOrg("Org1MSP");
  private final TestOrg other = new TestOrg("Org2MSP");
  private final ParsedIdentity peer = other.peer("peer0");
  private final TrustRegistry trust = registry(10);
  private final BcMessageCryptoService service =
      new BcMessageCryptoService(own.signer("peer0", Role.PEER), trust);

  /** Bouncy Castle, with an action that runs whenever a key is decoded. */
  private static final class ObservedLibrary extends Provider {
    private static final long serialVersionUID = 1L;
    private transient volatile Runnable onKey = () -> {};

    ObservedLibrary() {
      super("observed", "1", "");
    }

    @Override
    @SuppressWarnings("UnsynchronizedOverridesSynchronized")
    public @Nullable Service getService(String type, String name) {
      if (type.equals("KeyFactory")) {
        onKey.run();
      }
      return Providers.AUTO.bouncyCastle().getService(type, name);
    }
  }

  private TrustRegistry registry(int maxCachedMembers) {
    return new TrustRegistry(
        own.msp(),
        List.of(),
        Providers.AUTO.with(algorithm),
        maxCachedMembers,
        /* self= */ null,
        /* isFromPem= */ false);
  }

  private static ChannelId channel(int number) {
    return ChannelId.of("ch" + number);
  }

  private static ChannelConfig config(int channel, Organization... members) {
    return new ChannelConfig(channel(channel), 1, List.of(members), List.of());
  }

  private Organization observedRevoking(int serial) {
    MspConfiguration plain = observed.configuration();
    Bytes list = observed.root().revocationList(List.of(BigInteger.valueOf(serial)), TestOrg.BEGIN);
    return observed.inChannel(
        new MspConfiguration(
            plain.mspId(),
            plain.authorities(),
            plain.tlsAuthorities(),
            List.of(new MspPart("admin", admin)),
            List.of(new MspPart("crl", list)),
            plain.units(),
            plain.hashes()));
  }

  /** Starts counting, and returns how often an MSP has been parsed since then. */
  private Callable<Double> countParses() {
    Organization sample = observedRevoking(99);
    TrustRegistry separate = registry(10);
    separate.accept(config(0, observedRevoking(98)));
    AtomicInteger keys = new AtomicInteger();
    library.onKey = keys::incrementAndGet;
    separate.accept(config(0, sample));
    int perParse = keys.getAndSet(0);
    assertThat(perParse).isPositive();
    return () -> keys.get() / (double) perParse;
  }

  @ParameterizedTest
  @ValueSource(ints = {4, 40})
  void mspIsParsedOnceForAStartAndOnceForAnUpdateOfAllChannels(int channels) throws Exception {
    Organization first = observedRevoking(1);
    Organization second = observedRevoking(2);
    Callable<Double> parses = countParses();

    acceptSimultaneously(channels, first);
    assertThat(parses.call()).as("after the start").isEqualTo(1);

    acceptSimultaneously(channels, second);
    assertThat(parses.call()).as("after the update").isEqualTo(2);

    acceptSimultaneously(channels, second, other.inChannel());
    service.verifyPast(config(0, second), 7);
    assertThat(service.verifierOf(config(1, second))).isPresent();
    assertThat(parses.call()).as("after an unrelated update, and for history").isEqualTo(2);
  }

  private void acceptSimultaneously(int channels, Organization... members) throws Exception {
    CyclicBarrier start = new CyclicBarrier(channels);
    List<Callable<Boolean>> joins =
        IntStream.range(0, channels)
            .<Callable<Boolean>>mapToObj(number ->
                () -> {
                  start.await(20, SECONDS);
                  trust.accept(config(number, members));
                  return true;
                })
            .toList();
    try (ExecutorService threads = Executors.newFixedThreadPool(channels)) {
      for (Future<Boolean> joined : threads.invokeAll(joins)) {
        assertThat(joined.get()).isTrue();
      }
    }
  }

  @Test
  void slowMspDoesNotDelayAnother() throws Exception {
    Organization slow = observedRevoking(1);
    var parsing = new CompletableFuture<Boolean>();
    var resume = new CompletableFuture<Boolean>();
    library.onKey =
        () -> {
          parsing.complete(true);
          var _ = resume.join();
        };
    try (ExecutorService threads = Executors.newFixedThreadPool(2)) {
      try {
        var _ = threads.submit(() -> trust.accept(config(0, slow)));
        assertThat(parsing.get(10, SECONDS)).isTrue();

        threads.submit(() -> trust.accept(config(1, other.inChannel()))).get(10, SECONDS);

        assertThat(trust.channel(channel(0))).isEmpty();
        assertThat(trust.channel(channel(1))).isPresent();
      } finally {
        resume.complete(true);
      }
    }
  }

  private MspManager msps(int channel) {
    return trust.channel(channel(channel)).orElseThrow().msps();
  }

  private Member member(int channel, ParsedIdentity identity) {
    return msps(channel).member(identity).orElseThrow();
  }

  @Test
  void channelsShareMembersButNotSigners() {
    trust.accept(config(0, other.inChannel()));
    trust.accept(config(1, own.inChannel(), other.inChannel()));

    assertThat(member(1, peer)).isSameAs(member(0, peer));
    assertThat(msps(1).signer(peer).orElseThrow())
        .isNotSameAs(msps(0).signer(peer).orElseThrow())
        .isNotSameAs(member(0, peer));
  }

  @Test
  void nodesShareNothing() {
    TrustRegistry second = registry(10);
    trust.accept(config(0, other.inChannel()));
    second.accept(config(0, other.inChannel()));

    assertThat(second.channel(channel(0)).orElseThrow().msps().member(peer).orElseThrow())
        .isNotSameAs(member(0, peer));
  }

  @Test
  void eachChannelAppliesItsOwnPolicy() {
    trust.accept(config(0, other.inChannel()));
    trust.accept(
        new ChannelConfig(
            channel(1),
            1,
            List.of(own.inChannel(), other.inChannel()),
            List.of(),
            ChannelRules.ofMembers(List.of(own.inChannel()), List.of())));

    assertThat(trust.channel(channel(0)).orElseThrow().reader(peer.identity())).isPresent();
    assertThat(trust.channel(channel(1)).orElseThrow().reader(peer.identity())).isEmpty();
  }

  @Test
  void eachChannelAppliesItsOwnCapabilityLevel() {
    ParsedIdentity edwards =
        other.identity(
            other
                .root()
                .issue(new TestOrg("Keys", KeyAlgorithm.ED25519).member("peer1", Role.PEER)));

    trust.accept(atLevel(config(0, other.inChannel()), ChannelLevel.V3_0));
    trust.accept(atLevel(config(1, other.inChannel()), ChannelLevel.V1_4_3));

    assertThat(msps(0).member(edwards)).isPresent();
    assertThat(msps(1).member(edwards)).isEmpty();
  }

  private static ChannelConfig atLevel(ChannelConfig config, ChannelLevel level) {
    var rules = new ChannelRules(config.rules().policies(), level, List.of());
    return new ChannelConfig(config.channel(), 1, config.applicationOrgs(), List.of(), rules);
  }

  @Test
  void everyChannelWithAnInvalidMspIsRefusedUnderItsOwnName() {
    trust.accept(config(0, other.inChannel()));
    var misnamed =
        new Organization(new OrgId("Org9MSP"), other.inChannel().msp(), List.of(), List.of());

    for (int number : List.of(1, 2)) {
      assertThatThrownBy(() -> trust.accept(config(number, misnamed)))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageStartingWith("channel ch%s, MSP Org9MSP: its MSP is called", number);
    }
  }

  @Test
  void channelCachesNoMoreMembersThanItsLimitHoweverManyMspsItHas() {
    List<TestOrg> orgs = IntStream.range(0, 6).mapToObj(n -> new TestOrg("Org" + n)).toList();
    trust.accept(config(0, orgs.stream().map(TestOrg::inChannel).toArray(Organization[]::new)));

    List<WeakReference<Member>> members =
        IntStream.range(0, 30)
            .mapToObj(n -> new WeakReference<>(member(0, orgs.get(n % 6).peer("peer" + n))))
            .toList();

    System.gc();
    assertThat(members).filteredOn(member -> !member.refersTo(null)).hasSizeBetween(5, 10);
  }

  /** An MSP that is still in memory is not parsed again, so parsing shows that it was released. */
  @Test
  void mspIsReleasedWithTheLastConfigurationThatUsesIt() throws Exception {
    Organization shared = observedRevoking(1);
    Callable<Double> parses = countParses();
    Callable<Boolean> isKept =
        () -> {
          System.gc();
          double before = parses.call();
          var _ = trust.managerOf(config(9, shared));
          return parses.call() == before;
        };

    trust.accept(config(0, shared));
    trust.accept(config(1, shared));
    trust.forget(channel(0));
    assertThat(isKept.call()).as("used by another channel").isTrue();
    trust.forget(channel(1));
    assertThat(isKept.call()).as("left").isFalse();

    trust.accept(config(0, shared));
    trust.accept(config(0, other.inChannel()));
    assertThat(isKept.call()).as("replaced").isFalse();

    var invalid = new Organization(own.org(), Bytes.utf8("invalid"), List.of(), List.of());
    assertThatThrownBy(() -> trust.accept(config(0, shared, invalid)))
        .isInstanceOf(IllegalArgumentException.class);
    assertThat(isKept.call()).as("refused").isFalse();

    service.verifyPast(config(0, shared), 7);
    assertThat(isKept.call()).as("used for history").isTrue();
    service.verifyPresent(channel(0));
    assertThat(isKept.call()).as("no longer used for history").isFalse();

    assertThat(whileAuditing(config(0, shared), isKept)).as("used by an audit").isTrue();
    assertThat(isKept.call()).as("after the audit").isFalse();
  }

  private boolean whileAuditing(ChannelConfig config, Callable<Boolean> check) throws Exception {
    Object verifier = service.verifierOf(config).orElseThrow();
    try {
      return check.call();
    } finally {
      Reference.reachabilityFence(verifier);
    }
  }
}
