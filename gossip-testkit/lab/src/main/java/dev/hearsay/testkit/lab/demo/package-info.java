// SPDX-License-Identifier: Apache-2.0

/**
 * The {@code hearsay demo} command. {@link dev.hearsay.testkit.lab.demo.DemoRun} runs a network and
 * executes the user's commands, {@link dev.hearsay.testkit.lab.demo.DemoTable} renders the state of
 * the nodes, and {@link dev.hearsay.testkit.lab.demo.Prompt} parses commands.
 */
@InternalApi
@NullMarked
package dev.hearsay.testkit.lab.demo;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
