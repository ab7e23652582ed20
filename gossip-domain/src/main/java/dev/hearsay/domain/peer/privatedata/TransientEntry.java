// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.domain.peer.privatedata;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Content.PrivatePayload;
import dev.hearsay.domain.port.TransientStore.Lifetime;

/** The private data of one collection in one transaction, and its retention period. */
public record TransientEntry(PrivatePayload payload, Lifetime lifetime) {

  /** The approximate storage overhead of an entry's keys and index records. */
  private static final int OVERHEAD_BYTES = 512;

  long bytes() {
    return (long) OVERHEAD_BYTES
        + payload.rwset().length()
        + payload.collectionConfigs().length()
        + payload.txId().length()
        + payload.namespace().length()
        + payload.collection().length();
  }

  TransientEntry with(Bytes rwset) {
    return new TransientEntry(
        new PrivatePayload(
            payload.collection(),
            payload.namespace(),
            payload.txId(),
            rwset,
            payload.simulationHeight(),
            payload.collectionConfigs()),
        lifetime);
  }

  boolean belongsTo(String namespace, String collection) {
    return payload.namespace().equals(namespace) && payload.collection().equals(collection);
  }

  /** Returns whether another endorser sent the same content, possibly at a different height. */
  boolean hasSameContentAs(PrivatePayload other) {
    return belongsTo(other.namespace(), other.collection())
        && payload.rwset().equals(other.rwset())
        && payload.collectionConfigs().equals(other.collectionConfigs());
  }
}
