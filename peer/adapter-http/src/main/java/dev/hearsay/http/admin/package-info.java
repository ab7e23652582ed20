// SPDX-License-Identifier: Apache-2.0

/**
 * The admin API of a running node ({@link dev.hearsay.http.admin.AdminServer}) and the live map
 * server ({@link dev.hearsay.http.admin.MapServer}).
 */
@InternalApi
@NullMarked
package dev.hearsay.http.admin;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
