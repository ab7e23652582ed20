// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.acceptance;

import static dev.hearsay.application.acceptance.RunningNodes.CHANNEL;
import static dev.hearsay.application.acceptance.RunningNodes.TIMEOUT;
import static dev.hearsay.application.acceptance.RunningNodes.awaitUntil;
import static dev.hearsay.application.acceptance.RunningNodes.config;
import static dev.hearsay.application.acceptance.RunningNodes.done;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.ChannelMessage;
import dev.hearsay.application.service.MessageFilter;
import dev.hearsay.application.service.RunningNode;
import dev.hearsay.application.service.Subscription;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.ForwardingCryptoService;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.wire.ProtobufCodec;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A check that has passed under the old configuration does not count after an update. */
@Tag("slow")
class RevocationDuringCheckTest {

  private static final Set<Rejection> REFUSALS =
      Set.of(
          Rejection.BAD_SIGNATURE,
          Rejection.READERS_RULE_NOT_MET,
          Rejection.BAD_BLOCK,
          Rejection.REVOKED_IDENTITY);

  enum Check {
    HANDSHAKE,
    CARRIED_IDENTITY,
    HEARTBEAT,
    STATE_INFO,
    LEADERSHIP,
    PART_ANNOUNCEMENT,
    BLOCK
  }

  private final CompletableFuture<Void> isHeld = new CompletableFuture<>();
  private final CompletableFuture<Void> mayReturn = new CompletableFuture<>();
  private volatile Predicate<Content> holds = content -> false;
  private volatile boolean isRevoked;

  private final RunningNodes nodes = new RunningNodes();
  private final RunningNode node = nodes.node("node").crypto(HeldCrypto::new).start();
  private final RunningNode peer = nodes.start("peer");
  private RunningNode author = peer;

  @AfterEach
  void close() {
    mayReturn.complete(null);
    nodes.close();
  }

  /** A heartbeat belongs to no channel, so it stays valid as long as its author is. */
  static Stream<Arguments> checks() {
    return Stream.of(Check.values())
        .flatMap(check ->
            Stream.of(true, false)
                .filter(everywhere -> everywhere || check != Check.HEARTBEAT)
                .map(everywhere -> Arguments.of(check, everywhere)));
  }

  @ParameterizedTest
  @MethodSource("checks")
  void resultIsDiscarded(Check check, boolean isRevokedEverywhere) throws InterruptedException {
    Subscription<ChannelMessage> delivered = node.accept(MessageFilter.everything());
    begin(check);
    assertThat(isHeld).succeedsWithin(TIMEOUT);
    PkiId revoked = author.selfMembershipInfo().pkiId();

    List<GossipEvent.Rejected> earlier = refusals();
    isRevoked = true;
    if (isRevokedEverywhere) {
      nodes.authority().revoke(nodes.cryptoOf(author).self().identity());
    }
    done(node.joinChan(config(2)));
    long learned = timesLearned(revoked);
    mayReturn.complete(null);

    awaitUntil(() -> refusals().size() > earlier.size());
    awaitUntil(() -> !isRevokedEverywhere || !isKnown(revoked));
    assertThat(timesLearned(revoked)).isEqualTo(learned);
    for (var next = delivered.poll(Duration.ZERO);
        next.isPresent();
        next = delivered.poll(Duration.ZERO)) {
      assertThat(next.get().content()).matches(holds.negate());
    }
  }

  private void begin(Check check) {
    if (check != Check.HANDSHAKE) {
      nodes.joinChannel();
    }
    PkiId id = peer.selfMembershipInfo().pkiId();
    switch (check) {
      case HANDSHAKE -> {
        holds = Content.ConnEstablish.class::isInstance;
        done(node.connect(new Seed.Bootstrap(RunningNodes.internal("peer"))));
      }
      case CARRIED_IDENTITY -> {
        author = nodes.start("third");
        PkiId third = author.selfMembershipInfo().pkiId();
        nodes.network().separate("node", "third");
        holds = content -> third.equals(introducedBy(content));
        done(author.connect(new Seed.Bootstrap(RunningNodes.internal("peer"))));
      }
      case HEARTBEAT -> holds = Content.AliveMessage.class::isInstance;
      case STATE_INFO -> {
        holds =
            content ->
                content instanceof Content.StateInfo info && info.properties().ledgerHeight() == 7;
        done(peer.updateLedgerHeight(7, CHANNEL));
      }
      case LEADERSHIP -> {
        holds = Content.LeadershipMessage.class::isInstance;
        Content claim = new Content.LeadershipMessage(id, new PeerTime(1, 1), true);
        done(peer.gossip(RunningNodes.ofChannel(claim)));
      }
      case PART_ANNOUNCEMENT -> {
        nodes.start("third");
        nodes.start("fourth");
        nodes.joinChannel();
        holds = Content.Pull.class::isInstance;
        var _ = peer.gossip(nodes.block(1, 2 << 20));
      }
      case BLOCK -> {
        holds = Content.DataMessage.class::isInstance;
        // The node loop itself would verify a small block.
        done(peer.gossip(nodes.block(1, 40_000)));
      }
    }
  }

  private static PkiId introducedBy(Content content) {
    return switch (content) {
      case Content.AliveMessage alive -> alive.author();
      case Content.PeerIdentityMessage identity -> identity.pkiId();
      default -> PkiId.NONE;
    };
  }

  private List<GossipEvent.Rejected> refusals() {
    return nodes.eventsOf(node).events(GossipEvent.Rejected.class).stream()
        .filter(rejected -> REFUSALS.contains(rejected.reason()))
        .toList();
  }

  private boolean isKnown(PkiId member) {
    return node.view().identityOf(member).isPresent()
        || node.peers().stream().anyMatch(alive -> alive.pkiId().equals(member));
  }

  private long timesLearned(PkiId identity) {
    return nodes.eventsOf(node).events(GossipEvent.IdentityLearned.class).stream()
        .filter(event -> event.peer().equals(identity))
        .count();
  }

  /** Holds the first selected check after it has passed, and refuses such checks once revoked. */
  private final class HeldCrypto extends ForwardingCryptoService {
    HeldCrypto(MessageCryptoService crypto) {
      super(crypto);
    }

    @Override
    public boolean verify(ValidatedIdentity signer, Bytes signature, Bytes message) {
      return super.verify(signer, signature, message) && passes(message);
    }

    @Override
    public boolean verifyByChannel(
        ChannelId channel, PeerIdentity signer, Bytes signature, Bytes message) {
      return super.verifyByChannel(channel, signer, signature, message) && passes(message);
    }

    @Override
    public BlockVerdict verifyBlock(ChannelId channel, long number, Bytes block) {
      return passes(RunningNodes.block(number, block).content())
          ? super.verifyBlock(channel, number, block)
          : new BlockVerdict.Refused("its orderer was revoked");
    }

    private boolean passes(Bytes payload) {
      return !(new ProtobufCodec().decode(Envelope.unsigned(payload))
              instanceof Decoded.Value<SignedMessage>(SignedMessage message))
          || passes(message.content());
    }

    private boolean passes(Content content) {
      if (!holds.test(content)) {
        return true;
      }
      boolean passes = !isRevoked;
      if (isHeld.complete(null)) {
        mayReturn.join();
      }
      return passes;
    }
  }
}
