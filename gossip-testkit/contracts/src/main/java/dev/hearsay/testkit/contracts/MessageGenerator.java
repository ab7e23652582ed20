// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.PullType;
import dev.hearsay.domain.message.Secret;
import dev.hearsay.domain.message.SecretEnvelope;
import dev.hearsay.domain.message.Tag;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/**
 * Generates random messages of every content type. The same seed produces the same messages.
 *
 * <p>The generator favors edge cases: numbers at the limits of the unsigned range, empty byte
 * strings, non-ASCII text, empty lists, and tags that do not match the content. Mandatory fields
 * are always set. This class is not thread-safe.
 */
public final class MessageGenerator {

  private static final int LONGEST_LIST = 4;
  private static final int LARGEST_BYTES = 300;
  private static final List<Long> EDGE_NUMBERS =
      List.of(0L, 1L, 127L, 128L, 1L << 32, Long.MAX_VALUE, Long.MIN_VALUE, -1L);
  private static final List<String> TEXTS =
      List.of("", "a", "peer0.org1.example.com:7051", "ключ", "鍵\uD83D\uDD11", "\u0000", "x\ny");

  private final SplittableRandom random;
  private final List<Supplier<Content>> contents;

  /** Creates a generator whose messages are determined by {@code seed}. */
  public MessageGenerator(long seed) {
    this.random = new SplittableRandom(seed);
    this.contents =
        List.of(
            this::alive,
            () -> new Content.MembershipRequest(envelope(), list(this::bytes)),
            () -> new Content.MembershipResponse(list(this::envelope), list(this::envelope)),
            () -> new Content.ConnEstablish(pkiId(), peerIdentity(), bytes(), random.nextBoolean()),
            () -> new Content.PeerIdentityMessage(pkiId(), peerIdentity(), bytes()),
            () -> new Content.GossipHello(number(), bytes(), pullType()),
            () -> new Content.DataDigest(number(), list(this::bytes), pullType()),
            () -> new Content.DataRequest(number(), list(this::bytes), pullType()),
            () -> new Content.DataUpdate(number(), list(this::envelope), pullType()),
            () -> new Content.DataMessage(payload()),
            () -> new Content.RemoteStateRequest(number(), number()),
            () -> new Content.RemoteStateResponse(list(this::payload)),
            this::stateInfo,
            () -> new Content.StateInfoSnapshot(list(this::envelope)),
            () -> new Content.StateInfoPullRequest(bytes()),
            () -> new Content.LeadershipMessage(pkiId(), time(), random.nextBoolean()),
            () -> new Content.Acknowledgement(text()),
            Content.Empty::new,
            this::privateData,
            () -> new Content.RemotePrivateDataRequest(list(this::privateDigest)),
            () -> new Content.RemotePrivateDataResponse(list(this::privateElement)));
  }

  /** Returns a message of each content type, always in the same order. */
  public List<GossipMessage> oneOfEach() {
    return contents.stream().map(content -> message(content.get())).toList();
  }

  /** Returns a message of a random content type. */
  public GossipMessage message() {
    return message(pick(contents).get());
  }

  /** Returns a message with {@code content} and a random nonce, channel and tag. */
  public GossipMessage message(Content content) {
    return new GossipMessage(
        number(), new ChannelId(bytes()), pick(List.of(Tag.values())), content);
  }

  /**
   * Returns an envelope with a random payload. The envelope may also have a signature and a secret.
   */
  public Envelope envelope() {
    Envelope envelope = Envelope.signed(bytes(), bytes());
    return random.nextBoolean()
        ? envelope
        : envelope.withSecret(new SecretEnvelope(bytes(), bytes()));
  }

  /** Returns the content of a secret envelope. */
  public Secret secret() {
    return new Secret(new Endpoint(text()));
  }

  /** Returns up to {@value #LARGEST_BYTES} random bytes. The result is often empty. */
  public Bytes bytes() {
    return random.nextInt(4) == 0 ? Bytes.EMPTY : bytes(1 + random.nextInt(LARGEST_BYTES));
  }

  /** Returns exactly {@code length} random bytes. */
  public Bytes bytes(int length) {
    byte[] array = new byte[length];
    random.nextBytes(array);
    return Bytes.wrap(array);
  }

  /** Returns a random number from 0 (inclusive) to {@code bound} (exclusive). */
  public int below(int bound) {
    return random.nextInt(bound);
  }

  // ---- contents --------------------------------------------------------------------------------

  private Content alive() {
    Content.Member member = new Content.Member(new Endpoint(text()), bytes(), pkiId());
    return new Content.AliveMessage(member, time(), peerIdentity());
  }

  private Content.Payload payload() {
    return new Content.Payload(number(), bytes(), list(this::bytes));
  }

  private Content stateInfo() {
    Content.Properties properties =
        new Content.Properties(number(), random.nextBoolean(), list(this::chaincode));
    return new Content.StateInfo(time(), pkiId(), bytes(), properties);
  }

  private Content.Chaincode chaincode() {
    return new Content.Chaincode(text(), text(), bytes());
  }

  private Content privateData() {
    return new Content.PrivateDataMessage(
        new Content.PrivatePayload(text(), text(), text(), bytes(), number(), collectionConfigs()));
  }

  private Content.PrivateDataElement privateElement() {
    return new Content.PrivateDataElement(privateDigest(), list(this::bytes));
  }

  private Content.PrivateDataDigest privateDigest() {
    return new Content.PrivateDataDigest(text(), text(), text(), number(), number());
  }

  /** Returns a serialized {@code CollectionConfigPackage} whose collections have only a name. */
  private Bytes collectionConfigs() {
    return Bytes.concat(list(() -> nest(nest(nest(Bytes.utf8("collection" + below(10)))))));
  }

  /** Encodes {@code inner}, which must not exceed 127 bytes, as field 1 of a protobuf message. */
  private static Bytes nest(Bytes inner) {
    return Bytes.concat(List.of(Bytes.wrap(new byte[] {0x0a, (byte) inner.length()}), inner));
  }

  // ---- parts -----------------------------------------------------------------------------------

  private PkiId pkiId() {
    return new PkiId(bytes(random.nextInt(3) == 0 ? 1 + random.nextInt(40) : PkiId.LENGTH));
  }

  private PeerIdentity peerIdentity() {
    return new PeerIdentity(bytes());
  }

  private PeerTime time() {
    return new PeerTime(number(), number());
  }

  private PullType pullType() {
    return pick(List.of(PullType.values()));
  }

  private long number() {
    return random.nextBoolean() ? pick(EDGE_NUMBERS) : random.nextLong();
  }

  private String text() {
    return pick(TEXTS);
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private <T> List<T> list(Supplier<T> element) {
    int size = random.nextInt(LONGEST_LIST + 1);
    List<T> list = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      list.add(element.get());
    }
    return list;
  }
}
