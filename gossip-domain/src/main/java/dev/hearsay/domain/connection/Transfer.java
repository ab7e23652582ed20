// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.domain.connection;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.time.Progress;

/**
 * The large messages that an authenticated peer sends on one link.
 *
 * @param progress owned by the connection layer; other components only read it
 */
@InternalApi
public record Transfer(PkiId peer, Progress progress) {}
