// SPDX-License-Identifier: Apache-2.0

/**
 * The ports through which a peer gets its ledgers and join blocks. Applications implement them, so
 * they have kept this package name. The rest of the peer is in {@code dev.hearsay.peer}.
 */
@NullMarked
package dev.hearsay.application.commit;

import org.jspecify.annotations.NullMarked;
