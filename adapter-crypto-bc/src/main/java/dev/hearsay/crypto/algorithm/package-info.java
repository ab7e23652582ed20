// SPDX-License-Identifier: Apache-2.0

/**
 * Signature algorithms that Fabric does not support. The classes only describe the algorithms;
 * Bouncy Castle implements them. You can add another algorithm the same way, in any JAR.
 */
@NullMarked
package dev.hearsay.crypto.algorithm;

import org.jspecify.annotations.NullMarked;
