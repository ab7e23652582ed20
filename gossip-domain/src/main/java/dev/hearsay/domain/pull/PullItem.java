// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.pull;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.SignedMessage;

/**
 * An item that has arrived but has not been verified yet.
 *
 * @param digest the item's digest, as claimed by the item itself
 * @param message the decoded item with its original bytes
 */
@InternalApi
public record PullItem(Bytes digest, SignedMessage message) {}
