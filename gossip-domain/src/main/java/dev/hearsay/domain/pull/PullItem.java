// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.pull;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.SignedMessage;

/**
 * An item that arrived and is not verified yet.
 *
 * @param digest the digest for which it was requested, as the item itself states
 * @param message the decoded item with its original bytes
 */
@InternalApi
public record PullItem(Bytes digest, SignedMessage message) {}
