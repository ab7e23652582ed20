// SPDX-License-Identifier: Apache-2.0

/** An example of a small crypto adapter for the gossip service, without certificates. */
@NullMarked
package dev.hearsay.testkit.examples.keylist;

import org.jspecify.annotations.NullMarked;
