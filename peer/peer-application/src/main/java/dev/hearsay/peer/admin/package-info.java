// SPDX-License-Identifier: Apache-2.0

/** Plain data that the server and the clients of the admin API share. */
@InternalApi
@NullMarked
package dev.hearsay.peer.admin;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
