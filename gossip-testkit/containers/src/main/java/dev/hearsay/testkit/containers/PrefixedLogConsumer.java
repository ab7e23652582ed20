// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import org.testcontainers.containers.output.OutputFrame;

/**
 * Forwards one container's log lines to a consumer that is shared with other containers.
 *
 * @param name the prefix for each line
 * @param consumer receives the lines of all containers
 */
record PrefixedLogConsumer(String name, Consumer<OutputFrame> consumer)
    implements Consumer<OutputFrame> {
  @Override
  public void accept(OutputFrame line) {
    if (line.getType() != OutputFrame.OutputType.END) {
      byte[] named = (name + " | " + line.getUtf8String()).getBytes(StandardCharsets.UTF_8);
      synchronized (consumer) {
        consumer.accept(new OutputFrame(line.getType(), named));
      }
    }
  }
}
