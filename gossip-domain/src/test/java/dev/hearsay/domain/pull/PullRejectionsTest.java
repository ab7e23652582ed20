// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.pull;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.PullType;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.pull.PullFixture.Node;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which pull messages are rejected. */
class PullRejectionsTest {

  private static final Duration INTERVAL = Duration.ofSeconds(4);
  private static final PullType TYPE = PullType.IDENTITY;

  private final PullFixture fixture = new PullFixture(settings());
  private final Node a = fixture.node("a");
  private final Node b = fixture.node("b");
  private final Node unknownPeer = fixture.node("unknownPeer");

  private static PullSettings settings() {
    return PullFixture.limited(limits -> {
      limits.maxDigests = 5;
      limits.maxDigestBytes = 8;
      limits.maxUpdateBytes = 40;
      limits.maxPeerBytesPerSecond = 1_000;
      limits.maxHellos = 6;
      limits.maxHellosPerPeer = 3;
      limits.maxRequestsPerHello = 2;
    });
  }

  private static List<Bytes> names(String... names) {
    List<Bytes> list = new ArrayList<>();
    for (String name : names) {
      list.add(Bytes.utf8(name));
    }
    return list;
  }

  /** Lets a send a hello to b, and loses the answers of b. */
  private long helloFromAToB() {
    a.knows(b).started();
    fixture.lost = message -> true;
    fixture.time.advance(INTERVAL);
    return fixture.sent(Content.GossipHello.class).getLast().nonce();
  }

  private long requestFromAToB(String... names) {
    long nonce = helloFromAToB();
    a.receive(b, new Content.DataDigest(nonce, names(names), TYPE));
    return nonce;
  }

  private static Content.DataUpdate update(long nonce, String... names) {
    List<Envelope> items = new ArrayList<>();
    for (String name : names) {
      items.add(PullFixture.itemNamed(name));
    }
    return new Content.DataUpdate(nonce, items, TYPE);
  }

  private void assertRejected(Node node, Rejection... reasons) {
    assertThat(node.events.rejections()).containsExactly(reasons);
  }

  // ---- requests

  @Test
  void digestWithAWrongNonceIsRejected() {
    long nonce = helloFromAToB();
    a.receive(b, new Content.DataDigest(nonce + 1, names("1"), TYPE));

    assertRejected(a, Rejection.UNSOLICITED);
    assertThat(fixture.sent(Content.DataRequest.class)).isEmpty();
  }

  @Test
  void digestOfAnotherPeerIsRejected() {
    long nonce = helloFromAToB();
    a.receive(unknownPeer, new Content.DataDigest(nonce, names("1"), TYPE));

    assertRejected(a, Rejection.UNSOLICITED);
  }

  @Test
  void secondDigestIsRejected() {
    long nonce = requestFromAToB("1");
    a.receive(b, new Content.DataDigest(nonce, names("2"), TYPE));

    assertRejected(a, Rejection.UNSOLICITED);
  }

  @Test
  void digestAndUpdateWithoutARoundAreRejected() {
    a.receive(b, new Content.DataDigest(1, names("1"), TYPE));
    a.receive(b, update(1, "1"));

    assertRejected(a, Rejection.UNSOLICITED, Rejection.UNSOLICITED);
  }

  @Test
  void digestAfterTheRoundIsRejected() {
    long nonce = helloFromAToB();
    fixture.time.advance(Duration.ofSeconds(1));
    a.receive(b, new Content.DataDigest(nonce, names("1"), TYPE));

    assertRejected(a, Rejection.UNSOLICITED);
  }

  @Test
  void emptyDigestEndsTheRound() {
    long nonce = helloFromAToB();
    a.receive(b, new Content.DataDigest(nonce, List.of(), TYPE));
    a.engine.startRoundSoon(fixture.time.now());
    fixture.time.advance(Duration.ofMillis(500));

    assertRejected(a);
    assertThat(fixture.sent(Content.GossipHello.class)).hasSize(2);
  }

  @Test
  void digestWithTooManyNamesIsRejected() {
    requestFromAToB("1", "2", "3", "4", "5", "6");

    assertRejected(a, Rejection.TOO_MANY_ELEMENTS);
    assertThat(fixture.sent(Content.DataRequest.class)).isEmpty();
  }

  @Test
  void digestThatReachesBothLimitsIsAccepted() {
    requestFromAToB("1", "2", "3", "4", "12345678");

    assertRejected(a);
    assertThat(fixture.sent(Content.DataRequest.class).getLast().digests()).hasSize(5);
  }

  @Test
  void tooLongNameIsNotRequested() {
    requestFromAToB("1", "much too long");

    assertRejected(a, Rejection.TOO_MANY_ELEMENTS);
    assertThat(fixture.sent(Content.DataRequest.class).getFirst().digests())
        .containsExactly(Bytes.utf8("1"));
  }

  @Test
  void repeatedNameIsRequestedOnce() {
    requestFromAToB("1", "1");

    assertThat(fixture.sent(Content.DataRequest.class).getFirst().digests())
        .containsExactly(Bytes.utf8("1"));
  }

  @Test
  void updateBeforeTheRequestIsRejected() {
    long nonce = helloFromAToB();
    a.receive(b, update(nonce, "1"));

    assertRejected(a, Rejection.UNSOLICITED);
    assertThat(a.arrivals).isEmpty();
  }

  @Test
  void updateWithAWrongNonceOrOfAnotherPeerIsRejected() {
    long nonce = requestFromAToB("1");
    a.receive(b, update(nonce + 1, "1"));
    a.receive(unknownPeer, update(nonce, "1"));

    assertRejected(a, Rejection.UNSOLICITED, Rejection.UNSOLICITED);
    assertThat(a.arrivals).isEmpty();
  }

  @Test
  void lateUpdateIsRejected() {
    long nonce = requestFromAToB("1");
    fixture.time.advance(Duration.ofMillis(1_999));
    a.receive(b, update(nonce));
    assertRejected(a);

    fixture.time.advance(Duration.ofMillis(1));
    a.receive(b, update(nonce, "1"));
    assertRejected(a, Rejection.UNSOLICITED);
    assertThat(a.arrivals).isEmpty();
  }

  @Test
  void itemThatWasNotRequestedIsRejectedAndTheOthersAreDelivered() {
    long nonce = requestFromAToB("1", "2", "3");
    a.receive(b, update(nonce, "other", "1", "2"));

    assertRejected(a, Rejection.UNEXPECTED_ELEMENT);
    assertThat(a.arrivals).containsExactly("b:1", "b:2");
  }

  @Test
  void updateWithMoreItemsThanRequestedIsRejected() {
    long nonce = requestFromAToB("1");
    a.receive(b, update(nonce, "1", "1"));

    assertRejected(a, Rejection.TOO_MANY_ELEMENTS);
    assertThat(a.arrivals).isEmpty();
  }

  @Test
  void repeatedUpdateIsDeliveredOnce() {
    long nonce = requestFromAToB("1", "2");
    a.receive(b, update(nonce, "1"));
    fixture.time.advance(Duration.ofMillis(10));
    a.receive(b, update(nonce, "1"));

    assertThat(a.arrivals).containsExactly("b:1");
  }

  @Test
  void messageOfAnotherPullTypeIsRejected() {
    a.receive(b, new Content.GossipHello(1, Bytes.EMPTY, PullType.BLOCK));

    assertRejected(a, Rejection.UNEXPECTED_ELEMENT);
  }

  // ---- responses

  private void helloFromBToA(long nonce) {
    a.receive(b, new Content.GossipHello(nonce, Bytes.EMPTY, TYPE));
  }

  private void requestFromBToA(long nonce, String... names) {
    a.receive(b, new Content.DataRequest(nonce, names(names), TYPE));
  }

  @Test
  void requestWithoutAHelloIsRejected() {
    a.has("1");
    requestFromBToA(7, "1");

    assertRejected(a, Rejection.UNSOLICITED);
    assertThat(fixture.sent).isEmpty();
  }

  @Test
  void helloOfAnotherPeerDoesNotPermitARequest() {
    a.has("1");
    helloFromBToA(7);
    a.receive(unknownPeer, new Content.DataRequest(7, names("1"), TYPE));

    assertRejected(a, Rejection.UNSOLICITED);
    assertThat(fixture.sent(Content.DataUpdate.class)).isEmpty();
  }

  @Test
  void helloIsValidForOneAndAHalfSeconds() {
    a.has("1");
    helloFromBToA(7);
    fixture.time.advance(Duration.ofMillis(1_499));
    requestFromBToA(7, "1");
    assertThat(fixture.sent(Content.DataUpdate.class)).hasSize(1);

    fixture.time.advance(Duration.ofMillis(1));
    requestFromBToA(7, "1");
    assertRejected(a, Rejection.UNSOLICITED);
  }

  @Test
  void requestsPerHelloAreLimited() {
    a.has("1");
    helloFromBToA(7);
    for (int i = 0; i < 3; i++) {
      requestFromBToA(7, "1");
    }

    assertThat(fixture.sent(Content.DataUpdate.class)).hasSize(2);
    assertRejected(a, Rejection.OVERLOADED);
  }

  @Test
  void hellosPerPeerAreLimited() {
    a.has("1");
    for (int i = 0; i < 4; i++) {
      helloFromBToA(i);
    }

    assertRejected(a, Rejection.OVERLOADED);
    a.receive(unknownPeer, new Content.GossipHello(9, Bytes.EMPTY, TYPE));
    assertThat(fixture.sent(Content.DataDigest.class)).hasSize(4);
  }

  @Test
  void totalNumberOfHellosIsLimitedUntilTheyExpire() {
    a.has("1");
    for (int i = 0; i < 8; i++) {
      a.receive(fixture.node("p" + i), new Content.GossipHello(1, Bytes.EMPTY, TYPE));
    }
    assertRejected(a, Rejection.OVERLOADED, Rejection.OVERLOADED);

    fixture.time.advance(Duration.ofMillis(1_500));
    helloFromBToA(1);
    assertThat(a.events.rejections()).hasSize(2);
  }

  @Test
  void requesterWithoutDisclosedItemsGetsNoAnswer() {
    a.has("1");
    a.disclosed = digest -> false;
    helloFromBToA(7);
    requestFromBToA(7, "1");

    assertThat(fixture.sent).isEmpty();
    assertRejected(a);
  }

  @Test
  void disclosureAppliesToDigestsAndItems() {
    a.has("1", "2", "3");
    a.disclosed = digest -> !digest.equals(Bytes.utf8("2"));
    helloFromBToA(7);
    requestFromBToA(7, "1", "2", "3", "4");

    assertThat(fixture.sent(Content.DataDigest.class).getFirst().digests())
        .isEqualTo(names("1", "3"));
    assertThat(fixture.sent(Content.DataUpdate.class).getFirst().data())
        .containsExactly(PullFixture.itemNamed("1"), PullFixture.itemNamed("3"));
    assertThat(a.disclosures).isEqualTo(2);
  }

  @Test
  void requestWithTooManyNamesIsRejected() {
    a.has("1");
    helloFromBToA(7);
    requestFromBToA(7, "1", "2", "3", "4", "5", "6");

    assertRejected(a, Rejection.TOO_MANY_ELEMENTS);
  }

  @Test
  void repeatedNameInARequestIsAnsweredOnce() {
    a.has("1");
    helloFromBToA(7);
    requestFromBToA(7, "1", "1");

    assertThat(fixture.sent(Content.DataUpdate.class).getFirst().data()).hasSize(1);
  }

  @Test
  void updateSizeIsLimitedExceptForASingleLargeItem() {
    String large = "x".repeat(100);
    a.store.put(Bytes.utf8("large"), PullFixture.itemNamed(large));
    a.has("1", "2", "3", "4", "5", "6");
    helloFromBToA(7);
    requestFromBToA(7, "large", "1");
    requestFromBToA(7, "1", "2", "3", "4", "5");

    List<Content.DataUpdate> updates = fixture.sent(Content.DataUpdate.class);
    assertThat(updates.get(0).data()).containsExactly(PullFixture.itemNamed(large));
    assertThat(updates.get(1).data().stream().mapToInt(Envelope::weight).sum())
        .isLessThanOrEqualTo(40)
        .isGreaterThan(20);
  }

  @Test
  void numberOfOfferedNamesIsLimited() {
    a.has("1", "2", "3", "4", "5", "6", "7");
    helloFromBToA(7);

    assertThat(fixture.sent(Content.DataDigest.class).getFirst().digests())
        .hasSize(5)
        .doesNotHaveDuplicates();
  }
}
