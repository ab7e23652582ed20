// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.message;

import dev.hearsay.domain.id.Endpoint;

/**
 * The content of a heartbeat's secret envelope.
 *
 * @param internalEndpoint the endpoint that peers in the author's organization use, or {@link
 *     Endpoint#NONE} if the secret is empty
 */
public record Secret(Endpoint internalEndpoint) {}
