// SPDX-License-Identifier: Apache-2.0

/**
 * Records a node and replays it.
 *
 * <p>{@link dev.hearsay.recording.Recorder} creates a node that writes each step to a file: the
 * input, the time, the answers from its ports and a fingerprint of its effects. {@link
 * dev.hearsay.recording.Replay} recreates the node from that file and compares its behavior with
 * the recording. The replay runs on the calling thread and needs neither keys nor a network. {@link
 * dev.hearsay.recording.Entry} defines the content of a recording, and {@link
 * dev.hearsay.recording.RecordCodec} defines its encoding.
 */
@NullMarked
package dev.hearsay.recording;

import org.jspecify.annotations.NullMarked;
