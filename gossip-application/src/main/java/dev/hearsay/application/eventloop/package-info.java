// SPDX-License-Identifier: Apache-2.0

/**
 * The {@link dev.hearsay.application.eventloop.EventLoop} on which the state machines of a channel
 * run. Unlike the node loop, it may block, for example to write a block to the disk.
 */
@InternalApi
@NullMarked
package dev.hearsay.application.eventloop;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
