// SPDX-License-Identifier: Apache-2.0

/**
 * Decides who may change the configuration of a channel. {@link
 * dev.hearsay.domain.configupdate.ConfigUpdateValidator} replays the signed update in a block on
 * the current configuration, and checks the modification policy of every element that changes.
 */
@InternalApi
@NullMarked
package dev.hearsay.domain.configupdate;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
