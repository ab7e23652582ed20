// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.message;

/**
 * A decoded message together with its original bytes. Its signature may not have been verified yet;
 * see {@code VerifiedMessage} in {@link dev.hearsay.domain.trust}.
 *
 * @param envelope the original bytes, for storing and forwarding
 * @param message the decoded message
 */
public record SignedMessage(Envelope envelope, GossipMessage message) {

  /** The approximate size of a decoded list element, excluding the bytes that it refers to. */
  private static final int ELEMENT_BYTES = 64;

  /** Returns the content of the message. */
  public Content content() {
    return message.content();
  }

  /**
   * Returns the memory that the message occupies in a queue or store: its bytes plus its decoded
   * list elements. The elements are counted because a list of empty elements is small on the wire
   * but large on the heap.
   */
  public int weight() {
    return (int) Math.min(Integer.MAX_VALUE, envelope.weight() + ELEMENT_BYTES * elements());
  }

  private long elements() {
    return switch (content()) {
      case Content.MembershipRequest request -> request.known().size();
      case Content.MembershipResponse response ->
          (long) response.alive().size() + response.dead().size();
      case Content.DataDigest digest -> digest.digests().size();
      case Content.DataRequest request -> request.digests().size();
      case Content.DataUpdate update -> update.data().size();
      case Content.DataMessage data -> data.payload().privateData().size();
      case Content.RemoteStateResponse response ->
          response.payloads().stream().mapToLong(block -> 1 + block.privateData().size()).sum();
      case Content.StateInfo info -> info.properties().chaincodes().size();
      case Content.StateInfoSnapshot snapshot -> snapshot.elements().size();
      case Content.RemotePrivateDataRequest request -> request.digests().size();
      case Content.RemotePrivateDataResponse response ->
          response.elements().stream().mapToLong(element -> 1 + element.payload().size()).sum();
      case Content withoutLists -> 0;
    };
  }
}
