// SPDX-License-Identifier: Apache-2.0

/**
 * Tests of the container image, which run after packaging. {@link
 * dev.hearsay.bootstrap.containers.EngineCondition} skips them if there is no container engine.
 */
@NullMarked
package dev.hearsay.bootstrap.containers;

import org.jspecify.annotations.NullMarked;
