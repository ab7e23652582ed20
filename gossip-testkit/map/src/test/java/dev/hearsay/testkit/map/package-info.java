// SPDX-License-Identifier: Apache-2.0

/** Tests of the live map in a real browser, against a server with made-up networks. */
@NullMarked
package dev.hearsay.testkit.map;

import org.jspecify.annotations.NullMarked;
