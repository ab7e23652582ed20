// SPDX-License-Identifier: Apache-2.0

/** A node over gRPC with peers that send invalid handshakes and messages. */
@NullMarked
package dev.hearsay.bootstrap.it;

import org.jspecify.annotations.NullMarked;
