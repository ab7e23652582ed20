// SPDX-License-Identifier: Apache-2.0

/**
 * JMH benchmarks of individual node operations. Run them with {@code mvn -Pbenchmarks -pl
 * gossip-testkit/benchmarks -am verify -DskipTests}. The results are in README.md.
 */
@NullMarked
package dev.hearsay.testkit.benchmarks;

import org.jspecify.annotations.NullMarked;
