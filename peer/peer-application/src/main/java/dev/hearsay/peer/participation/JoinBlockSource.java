// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.peer.participation;

import dev.hearsay.application.commit.JoinBlock;
import java.util.List;

/**
 * The port through which a node finds join blocks, for example in a directory. Calls are not
 * concurrent.
 *
 * <p>A source may have several blocks for one channel, and blocks that a node cannot join with.
 */
@FunctionalInterface
public interface JoinBlockSource {

  /**
   * Returns the current contents. This method is called frequently and does not throw. A block
   * whose entry has not changed is the same instance as in the previous result.
   */
  Contents scan();

  /**
   * The result of a scan.
   *
   * @param blocks the join blocks, in a stable order
   * @param problems one line for each entry that cannot be used, with its name, the reason and the
   *     fix
   */
  record Contents(List<JoinBlock> blocks, List<String> problems) {

    /** Makes unmodifiable copies of the lists. */
    public Contents {
      blocks = List.copyOf(blocks);
      problems = List.copyOf(problems);
    }
  }

  /** Returns a source that is always empty. */
  static JoinBlockSource none() {
    return () -> new Contents(List.of(), List.of());
  }
}
