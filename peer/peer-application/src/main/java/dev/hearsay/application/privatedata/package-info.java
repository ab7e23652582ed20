// SPDX-License-Identifier: Apache-2.0
/**
 * Private data support for nodes that do not validate transactions. This package stores the data
 * that endorsers send and serves it to the peers that are entitled to it.
 *
 * <p>It uses only the public API of {@link dev.hearsay.application.service}. An application that
 * has its own ledger can skip this package and subscribe to the same messages directly.
 */
@NullMarked
package dev.hearsay.application.privatedata;

import org.jspecify.annotations.NullMarked;
