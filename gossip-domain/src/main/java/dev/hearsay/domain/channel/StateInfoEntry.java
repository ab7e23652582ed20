// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content.Chaincode;
import dev.hearsay.domain.message.Content.Properties;
import dev.hearsay.domain.message.Content.StateInfo;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.message.StateInfoFlag;

/**
 * A verified StateInfo in the store. Its contents are copied out of the larger buffer in which they
 * arrived.
 *
 * @param message the original bytes and the decoded message
 * @param org the author's organization
 */
record StateInfoEntry(SignedMessage message, StateInfo info, OrgId org) {

  @SuppressWarnings("ReferenceEquality") // A value that is already compact is returned as is.
  static StateInfoEntry of(SignedMessage message, StateInfo info, OrgId org) {
    StateInfo compact = compact(info);
    GossipMessage original = message.message();
    GossipMessage kept =
        compact == info
            ? original
            : new GossipMessage(original.nonce(), original.channel(), original.tag(), compact);
    return new StateInfoEntry(new SignedMessage(message.envelope().compact(), kept), compact, org);
  }

  @SuppressWarnings("ReferenceEquality")
  private static StateInfo compact(StateInfo info) {
    Bytes mac = info.channelMac().compact();
    Properties properties = compact(info.properties());
    return mac == info.channelMac() && properties == info.properties()
        ? info
        : new StateInfo(info.time(), info.pkiId(), mac, properties);
  }

  @SuppressWarnings("ReferenceEquality")
  private static Properties compact(Properties claimed) {
    return claimed.chaincodes().stream().allMatch(chaincode -> compact(chaincode) == chaincode)
        ? claimed
        : new Properties(
            claimed.ledgerHeight(),
            claimed.leftChannel(),
            claimed.chaincodes().stream().map(StateInfoEntry::compact).toList());
  }

  @SuppressWarnings("ReferenceEquality")
  private static Chaincode compact(Chaincode chaincode) {
    Bytes metadata = chaincode.metadata().compact();
    return metadata == chaincode.metadata()
        ? chaincode
        : new Chaincode(chaincode.name(), chaincode.version(), metadata);
  }

  /**
   * Returns whether the author participates in the {@link dev.hearsay.domain.routing.PrefixTree}.
   */
  boolean isInTree() {
    return StateInfoFlag.IN_TREE.isSetIn(message.message().nonce());
  }

  /**
   * Returns whether both entries show the same participation, that is, the same prefix tree flag
   * and the same "left channel" flag.
   */
  boolean participatesLike(StateInfoEntry other) {
    return isInTree() == other.isInTree()
        && properties().leftChannel() == other.properties().leftChannel();
  }

  PkiId author() {
    return info.pkiId();
  }

  Bytes mac() {
    return info.channelMac();
  }

  Envelope envelope() {
    return message.envelope();
  }

  Properties properties() {
    return info.properties();
  }

  /** Returns the content of a message, which must be a StateInfo. */
  static StateInfo stateInfoOf(SignedMessage message) {
    if (message.content() instanceof StateInfo info) {
      return info;
    }
    throw new IllegalArgumentException("not a state info: " + message);
  }
}
