// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.msgstore;

import static dev.hearsay.domain.testing.TestIdentities.alive;
import static dev.hearsay.domain.testing.TestIdentities.pki;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.testing.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class MessageStoreTest {

  private static final Duration TTL = Duration.ofSeconds(100);
  private static final long MAX = -1L;

  /** The size of a message with a one-letter author and a one-digit incarnation and sequence. */
  private static final long WEIGHT = alive("a", "e:1", 1, 1).envelope().weight();

  private final VirtualTime time = new VirtualTime();
  private final List<SignedMessage> gone = new ArrayList<>();

  private MessageStore<PkiId, SignedMessage> store(int maxEntries, long maxBytes) {
    return new MessageStore<>(
        new MessageStoreSettings(maxEntries, maxBytes, TTL),
        MessageRules.signed(
            message -> ((Content.AliveMessage) message.content()).author(),
            message -> ((Content.AliveMessage) message.content()).time()),
        gone::add);
  }

  private final MessageStore<PkiId, SignedMessage> store = store(100, 1_000_000);

  private AddResult add(String author, long incarnation, long sequence) {
    return store.add(alive(author, "e:1", incarnation, sequence), time.now());
  }

  @Test
  void messagesOfDifferentAuthorsAreIndependent() {
    assertThat(add("a", 5, 5)).isEqualTo(AddResult.ADDED);
    assertThat(add("b", 1, 1)).isEqualTo(AddResult.ADDED);
    assertThat(store.size()).isEqualTo(2);
    assertThat(gone).isEmpty();
  }

  @Test
  void greaterIncarnationReplacesRegardlessOfTheSequence() {
    add("a", 5, 5);

    assertThat(add("a", 6, 1)).isEqualTo(AddResult.REPLACED);
    assertThat(gone).containsExactly(alive("a", "e:1", 5, 5));
    assertThat(store.get(pki("a"))).contains(alive("a", "e:1", 6, 1));
  }

  @Test
  void smallerIncarnationIsRejectedRegardlessOfTheSequence() {
    add("a", 5, 5);

    assertThat(add("a", 4, 9)).isEqualTo(AddResult.REFUSED);
    assertThat(gone).isEmpty();
  }

  @Test
  void withinAnIncarnationOnlyAGreaterSequenceReplaces() {
    add("a", 5, 5);

    assertThat(add("a", 5, 5)).isEqualTo(AddResult.REFUSED);
    assertThat(add("a", 5, 4)).isEqualTo(AddResult.REFUSED);
    assertThat(add("a", 5, 6)).isEqualTo(AddResult.REPLACED);
  }

  @Test
  void timestampsAreUnsigned() {
    add("a", Long.MAX_VALUE, 1);

    assertThat(add("a", Long.MIN_VALUE, 1)).isEqualTo(AddResult.REPLACED);
    assertThat(add("a", MAX, Long.MAX_VALUE)).isEqualTo(AddResult.REPLACED);
    assertThat(add("a", MAX, MAX)).isEqualTo(AddResult.REPLACED);
    assertThat(add("a", 1, 1)).isEqualTo(AddResult.REFUSED);
  }

  @Test
  void wouldAcceptDoesNotChangeTheStore() {
    add("a", 5, 5);

    assertThat(store.wouldAccept(alive("a", "e:1", 5, 6))).isTrue();
    assertThat(store.wouldAccept(alive("a", "e:1", 5, 5))).isFalse();
    assertThat(store.wouldAccept(alive("b", "e:1", 1, 1))).isTrue();
    assertThat(store.live()).containsExactly(alive("a", "e:1", 5, 5));
  }

  @Test
  void messagesAreListedInOrderOfArrival() {
    add("b", 1, 1);
    add("a", 1, 1);
    add("c", 1, 1);
    add("b", 1, 2);

    assertThat(store.live())
        .containsExactly(alive("a", "e:1", 1, 1), alive("c", "e:1", 1, 1), alive("b", "e:1", 1, 2));
  }

  @Test
  void expiredMessageIsNotListedButStillRejectsOlderOnes() {
    add("a", 5, 5);
    time.advance(TTL);
    store.expire(time.now());
    assertThat(gone).isEmpty();

    time.advance(Duration.ofNanos(1));
    store.expire(time.now());
    assertThat(gone).containsExactly(alive("a", "e:1", 5, 5));
    assertThat(store.live()).isEmpty();
    assertThat(store.get(pki("a"))).isEmpty();
    assertThat(add("a", 5, 5)).isEqualTo(AddResult.REFUSED);
  }

  @Test
  void newerMessageReplacesAnExpiredOne() {
    add("a", 5, 5);
    time.advance(TTL.plusNanos(1));
    store.expire(time.now());

    assertThat(add("a", 5, 6)).isEqualTo(AddResult.ADDED);
    assertThat(gone).containsExactly(alive("a", "e:1", 5, 5));
    assertThat(store.size()).isEqualTo(1);
  }

  @Test
  void expiredMessageIsRemovedAfterTwiceItsTimeToLive() {
    add("a", 5, 5);
    time.advance(TTL.multipliedBy(2).plusNanos(1));
    store.expire(time.now());

    assertThat(gone).hasSize(1);
    assertThat(store.bytes()).isZero();
    assertThat(add("a", 1, 1)).isEqualTo(AddResult.ADDED);
  }

  @Test
  void replacementHasItsOwnTimeToLive() {
    add("a", 1, 1);
    time.advance(TTL.dividedBy(2));
    add("a", 1, 2);
    time.advance(TTL.dividedBy(2).plusNanos(1));
    store.expire(time.now());

    assertThat(store.size()).isEqualTo(1);
    assertThat(gone).containsExactly(alive("a", "e:1", 1, 1));
  }

  @Test
  void withoutTimeToLiveNothingExpires() {
    MessageStore<PkiId, PkiId> eternal = names(MessageStoreSettings.withoutExpiry(2, 100));
    eternal.add(pki("a"), time.now());
    time.advance(Duration.ofDays(3_650));
    eternal.expire(time.now());

    assertThat(eternal.live()).containsExactly(pki("a"));
  }

  @Test
  void removeDeletesLiveAndExpiredMessages() {
    add("a", 5, 5);
    assertThat(store.remove(pki("a"))).contains(alive("a", "e:1", 5, 5));
    assertThat(add("a", 1, 1)).isEqualTo(AddResult.ADDED);

    time.advance(TTL.plusNanos(1));
    store.expire(time.now());
    assertThat(store.remove(pki("a"))).isPresent();
    assertThat(store.remove(pki("a"))).isEmpty();
    assertThat(store.bytes()).isZero();
  }

  @Test
  void fullStoreRejectsNewAuthorsAndUpdatesKnownOnes() {
    MessageStore<PkiId, SignedMessage> small = store(1, 1_000);
    small.add(alive("a", "e:1", 1, 1), time.now());

    assertThat(small.add(alive("b", "e:1", 1, 1), time.now())).isEqualTo(AddResult.FULL);
    assertThat(small.add(alive("a", "e:1", 1, 2), time.now())).isEqualTo(AddResult.REPLACED);
  }

  @Test
  void bytesAreLimited() {
    MessageStore<PkiId, SignedMessage> small = store(100, 2 * WEIGHT);
    small.add(alive("a", "e:1", 1, 1), time.now());
    small.add(alive("b", "e:1", 1, 1), time.now());

    assertThat(small.add(alive("c", "e:1", 1, 1), time.now())).isEqualTo(AddResult.FULL);
    assertThat(small.add(alive("a", "e:1", 1, 10), time.now()))
        .as("larger than the remaining space")
        .isEqualTo(AddResult.FULL);
    assertThat(small.get(pki("a"))).contains(alive("a", "e:1", 1, 1));
  }

  @Test
  void bytesOfAMessageCountUntilItIsRemoved() {
    add("a", 1, 1);
    add("b", 1, 1);
    add("b", 1, 2);
    assertThat(store.bytes()).isEqualTo(2 * WEIGHT);

    expireAll(store);
    assertThat(store.bytes()).isEqualTo(2 * WEIGHT);

    store.remove(pki("a"));
    assertThat(store.bytes()).isEqualTo(WEIGHT);
  }

  @Test
  void replacementMayUseTheBytesOfTheMessageThatItReplaces() {
    MessageStore<PkiId, SignedMessage> small = store(100, WEIGHT);
    small.add(alive("a", "e:1", 1, 1), time.now());

    assertThat(small.add(alive("a", "e:1", 1, 2), time.now())).isEqualTo(AddResult.REPLACED);
  }

  @Test
  void expiredMessagesAreEvictedOnlyAsFarAsTheirBytesAreNeeded() {
    MessageStore<PkiId, SignedMessage> small = store(100, 2 * WEIGHT);
    small.add(alive("a", "e:1", 5, 5), time.now());
    small.add(alive("b", "e:1", 5, 5), time.now());
    expireAll(small);

    assertThat(small.add(alive("c", "e:1", 1, 1), time.now())).isEqualTo(AddResult.ADDED);
    assertThat(small.bytes()).isEqualTo(2 * WEIGHT);
    assertThat(small.wouldAccept(alive("a", "e:1", 1, 1))).isTrue();
    assertThat(small.wouldAccept(alive("b", "e:1", 1, 1))).isFalse();
  }

  @Test
  void byteLimitIsUnchangedAfterExpiredMessagesWereEvicted() {
    MessageStore<PkiId, SignedMessage> small = store(100, WEIGHT);
    small.add(alive("a", "e:1", 1, 1), time.now());
    expireAll(small);

    assertThat(small.add(alive("b", "e:1", 1, 1), time.now())).isEqualTo(AddResult.ADDED);
    assertThat(small.add(alive("c", "e:1", 1, 1), time.now())).isEqualTo(AddResult.FULL);
  }

  @Test
  void fullStoreEvictsTheOldestExpiredMessageFirst() {
    MessageStore<PkiId, SignedMessage> small = store(2, 1_000);
    small.add(alive("a", "e:1", 5, 5), time.now());
    small.add(alive("b", "e:1", 5, 5), time.now());
    time.advance(TTL.plusNanos(1));
    small.expire(time.now());

    assertThat(small.add(alive("c", "e:1", 1, 1), time.now())).isEqualTo(AddResult.ADDED);
    assertThat(small.wouldAccept(alive("a", "e:1", 1, 1))).isTrue();
    assertThat(small.wouldAccept(alive("b", "e:1", 1, 1))).isFalse();
  }

  @Test
  void listenerSeesTheUpdatedStore() {
    List<List<PkiId>> seen = new ArrayList<>();
    List<MessageStore<PkiId, PkiId>> self = new ArrayList<>();
    MessageStore<PkiId, PkiId> names =
        new MessageStore<>(
            new MessageStoreSettings(10, 1_000, TTL),
            nameRules(),
            gone -> {
              self.getFirst().remove(pki("c"));
              seen.add(self.getFirst().live());
            });
    self.add(names);
    List.of("a", "b", "c", "a").forEach(name -> names.add(pki(name), time.now()));
    time.advance(TTL.plusNanos(1));
    names.expire(time.now());

    assertThat(seen).containsExactly(List.of(pki("b"), pki("a")), List.of(pki("a")), List.of());
  }

  @Test
  void invalidSettingsAreRejectedByName() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new MessageStoreSettings(0, 1, TTL))
        .withMessageContaining("maxEntries");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new MessageStoreSettings(1, 0, TTL))
        .withMessageContaining("maxBytes");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new MessageStoreSettings(1, 1, Duration.ZERO))
        .withMessageContaining("ttl");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new MessageStoreSettings(1, 1, Duration.ofDays(365L * 200)))
        .withMessageContaining("ttl");
  }

  @Test
  void scanIntervalIsAHundredthOfTheTimeToLive() {
    assertThat(new MessageStoreSettings(1, 1, TTL).scanInterval()).isEqualTo(Duration.ofSeconds(1));
  }

  /**
   * The store stays within its limits, keeps the newest stored message of each author, and rejects
   * messages that are not newer.
   */
  @Test
  void storeStaysWithinItsLimitsAndKeepsTheNewestMessages() {
    for (long seed = 1; seed <= 200; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      MessageStore<PkiId, SignedMessage> any = store(8, 600);
      Map<PkiId, SignedMessage> model = new LinkedHashMap<>();
      for (int i = 0; i < 200; i++) {
        if (random.nextInt(10) == 0) {
          time.advance(Duration.ofSeconds(random.nextInt(150)));
          any.expire(time.now());
        }
        PkiId author = pki("p" + random.nextInt(12));
        SignedMessage message = alive(nameOf(author), "e:1", random.nextInt(3), random.nextInt(5));
        boolean acceptable = any.wouldAccept(message);
        AddResult outcome = any.add(message, time.now());
        if (outcome.isStored()) {
          model.put(author, message);
          assertThat(acceptable).isTrue();
          assertThat(any.wouldAccept(message)).isFalse();
        } else {
          assertThat(acceptable).isEqualTo(outcome == AddResult.FULL);
        }
        assertThat(any.size()).isLessThanOrEqualTo(8);
        assertThat(any.bytes()).isBetween(0L, 600L);
        any.live()
            .forEach(stored ->
                assertThat(stored)
                    .isEqualTo(model.get(((Content.AliveMessage) stored.content()).author())));
      }
    }
  }

  private void expireAll(MessageStore<PkiId, SignedMessage> messages) {
    time.advance(TTL.plusNanos(1));
    messages.expire(time.now());
  }

  private static String nameOf(PkiId author) {
    return author.value().toUtf8().trim();
  }

  private static MessageStore<PkiId, PkiId> names(MessageStoreSettings settings) {
    return new MessageStore<>(settings, nameRules());
  }

  /** A name replaces an equal one. */
  private static MessageRules<PkiId, PkiId> nameRules() {
    return new MessageRules<>(name -> name, (fresh, stored) -> true, name -> 1);
  }
}
