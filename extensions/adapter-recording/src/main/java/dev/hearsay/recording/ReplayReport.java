// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.recording;

import dev.hearsay.application.node.NodeView;
import dev.hearsay.domain.id.Bytes;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The result of a replay.
 *
 * @param inputs the number of inputs that the node handled exactly as recorded
 * @param kinds the number of inputs of each type; the type names are stable across releases
 * @param began the time at which the recorded node was created
 * @param lasted the time from the node's creation to its last input
 * @param checkpoints the number of state hashes that matched the recorded ones
 * @param stateHash a hash of the final state
 * @param view the final state or, if the node was stopped, the state just before that
 * @param ending the reason why the replay ended
 */
public record ReplayReport(
    long inputs,
    Map<String, Long> kinds,
    Instant began,
    Duration lasted,
    long checkpoints,
    Bytes stateHash,
    NodeView view,
    Ending ending) {

  /** Makes an unmodifiable copy of the counts, preserving their order. */
  public ReplayReport {
    kinds = Collections.unmodifiableMap(new LinkedHashMap<>(kinds));
  }

  /** Returns whether everything that could be compared matched the recording. */
  public boolean isSame() {
    return switch (ending) {
      case Ending.Complete _ -> true;
      case Ending.Asked _ -> true;
      case Ending.Torn _ -> true;
      case Ending.Different _ -> false;
      case Ending.Damaged _ -> false;
    };
  }

  /** The reason why a replay ended. */
  public sealed interface Ending {

    /** The recording was replayed up to its end marker. */
    record Complete(Entry.EndReason reason, String detail) implements Ending {}

    /** The requested number of inputs was replayed, and the recording contains more. */
    record Asked() implements Ending {}

    /**
     * The recording has no end marker, because the recorded process was killed or its disk failed.
     *
     * @param bytes the size of the incomplete entry at the end of the file
     */
    record Torn(long bytes) implements Ending {}

    /**
     * The node behaved differently from the recorded one.
     *
     * @param where the 1-based number and the name of the first input at which the behavior differs
     * @param detail a one-line description of the difference
     */
    record Different(String where, String detail) implements Ending {}

    /**
     * The rest of the recording cannot be read.
     *
     * @param position the file offset at which the corrupt entry starts
     * @param detail a one-line description of the problem
     */
    record Damaged(long position, String detail) implements Ending {}
  }
}
