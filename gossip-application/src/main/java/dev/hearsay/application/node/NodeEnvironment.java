// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.domain.port.Offload;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.port.Scheduler;

/**
 * The parts of a node's environment, other than its adapters, that can make one run differ from
 * another.
 *
 * @param offload runs slow work and returns the results as inputs
 * @param timers schedules timers, which come back as inputs
 * @param randomness the source of random numbers
 * @param replies receives replies and messages for the application
 */
public record NodeEnvironment(
    Offload<Input> offload,
    Scheduler<Input.TimerDue> timers,
    Randomness randomness,
    Replies replies) {}
