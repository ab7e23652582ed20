// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.msp;

import dev.hearsay.domain.InternalApi;

/**
 * A CRL that does not have the effect that its author probably intended.
 *
 * @param index the CRL's position in the MSP configuration
 * @param origin the CRL's file. Channels share their MSPs, so it may name another channel
 * @param text what happens, and what to do about it
 */
@InternalApi
public record CrlProblem(int index, String origin, String text) {}
