// SPDX-License-Identifier: Apache-2.0

/**
 * The commit use case: blocks arrive in order, their configurations take effect, and they are
 * stored. {@link dev.hearsay.peer.commit.Committer} keeps the ledger of one channel, and {@link
 * dev.hearsay.peer.commit.CommitPorts} lists the adapters that it needs.
 */
@NullMarked
package dev.hearsay.peer.commit;

import org.jspecify.annotations.NullMarked;
