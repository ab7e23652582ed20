// SPDX-License-Identifier: Apache-2.0

/**
 * Decides whether a channel may commit its next block. {@link
 * dev.hearsay.application.judge.BlockJudge} checks that the block continues the chain, and {@link
 * dev.hearsay.application.judge.UpdateJudge} validates and applies the configuration in it. A
 * followed channel and a peer's ledger use the same classes, so they reach the same verdicts.
 */
@InternalApi
@NullMarked
package dev.hearsay.application.judge;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
