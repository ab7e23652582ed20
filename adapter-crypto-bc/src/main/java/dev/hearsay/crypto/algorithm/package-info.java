// SPDX-License-Identifier: Apache-2.0

/**
 * Signature algorithms that Fabric does not support. Each class only describes an algorithm that
 * Bouncy Castle implements. You can add another algorithm the same way, in any JAR.
 */
@NullMarked
package dev.hearsay.crypto.algorithm;

import org.jspecify.annotations.NullMarked;
