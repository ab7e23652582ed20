// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

/**
 * The traffic written in one direction between two nodes, whether or not it arrived.
 *
 * @param from the name of the sender
 * @param to the name of the receiver
 * @param messages the number of envelopes
 * @param bytes the size of the envelopes on a real connection; see {@link WireSize}
 */
public record Traffic(String from, String to, long messages, long bytes) {}
