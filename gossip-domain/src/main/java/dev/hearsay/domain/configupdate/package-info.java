// SPDX-License-Identifier: Apache-2.0

/**
 * Authorization of changes to a channel's configuration. {@link
 * dev.hearsay.domain.configupdate.ConfigUpdateValidator} replays a block's signed update against
 * the current configuration, and checks the modification policy of every element that changes.
 */
@InternalApi
@NullMarked
package dev.hearsay.domain.configupdate;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
