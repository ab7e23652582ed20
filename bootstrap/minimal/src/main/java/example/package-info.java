// SPDX-License-Identifier: Apache-2.0

/** The gossip service on its own, without the peer. */
@NullMarked
package example;

import org.jspecify.annotations.NullMarked;
