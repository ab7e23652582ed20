// SPDX-License-Identifier: Apache-2.0

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Several nodes in this JVM, with mutual TLS. One of them sends messages to all others. */
interface Group {
  int NODES = Integer.getInteger("nodes", 3);
  int BYTES = 100;
  int BURST = 1_000;

  /** Sends a message, and returns the number of members that have handled or answered it. */
  CompletionStage<Integer> send(byte[] message, boolean isQuestion) throws Exception;

  /** Prints the milliseconds per event and per question, and the events per second in a burst. */
  default void report() throws Exception {
    double burst = Timing.warmMedianSeconds(() -> sendAll(BURST, false));
    double event = Timing.warmMedianSeconds(() -> sendAll(1, false));
    double question = Timing.warmMedianSeconds(() -> sendAll(1, true));
    IO.println(
        String.format(
            Locale.ROOT, "figures %.3f %.3f %.0f", 1_000 * event, 1_000 * question, BURST / burst));
  }

  private void sendAll(int count, boolean isQuestion) throws Exception {
    List<CompletableFuture<Integer>> results = new ArrayList<>();
    for (int sent = 0; sent < count; sent++) {
      results.add(send(new byte[BYTES], isQuestion).toCompletableFuture());
    }
    for (CompletableFuture<Integer> result : results) {
      if (result.join() != NODES - 1) {
        throw new IllegalStateException("only " + result.join() + " members have responded");
      }
    }
  }
}
