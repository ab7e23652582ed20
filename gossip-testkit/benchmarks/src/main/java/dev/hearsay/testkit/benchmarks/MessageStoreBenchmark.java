// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.benchmarks;

import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.msgstore.AddResult;
import dev.hearsay.domain.msgstore.MessageRules;
import dev.hearsay.domain.msgstore.MessageStore;
import dev.hearsay.domain.msgstore.MessageStoreSettings;
import dev.hearsay.domain.time.Now;
import java.util.ArrayList;
import java.util.List;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/**
 * Measures the operations of a store that holds one heartbeat per author. The cost of these
 * operations must not depend on the number of authors.
 */
public class MessageStoreBenchmark extends Microbenchmark {

  private static final Now NOW = BenchmarkData.now(1);

  @Param({"100", "1000", "10000"})
  private int entries;

  /**
   * The number of authors whose messages are accessed. The messages of 100 authors fit in the CPU
   * caches.
   */
  @Param({"100", "10000"})
  private int activeAuthors;

  private MessageStore<PkiId, SignedMessage> store;
  private List<SignedMessage> known;
  private List<SignedMessage> newer;
  private int next;

  @Setup
  public void fill() {
    store = newStore();
    known = new ArrayList<>();
    newer = new ArrayList<>();
    for (int author = 0; author < entries; author++) {
      known.add(BenchmarkData.signed(BenchmarkData.alive(author, 1)));
      newer.add(BenchmarkData.signed(BenchmarkData.alive(author, 2)));
    }
    known.forEach(message -> store.add(message, NOW));
  }

  private static MessageStore<PkiId, SignedMessage> newStore() {
    return new MessageStore<>(
        MessageStoreSettings.withoutExpiry(1 << 20, 1L << 30),
        MessageRules.signed(
            MessageStoreBenchmark::author,
            message -> ((Content.AliveMessage) message.content()).time()));
  }

  private static PkiId author(SignedMessage message) {
    return message.content() instanceof Content.AliveMessage alive ? alive.author() : PkiId.NONE;
  }

  private int nextIndex() {
    next = next + 1 < Math.min(entries, activeAuthors) ? next + 1 : 0;
    return next;
  }

  @Benchmark
  public AddResult addDuplicate() {
    return store.add(known.get(nextIndex()), NOW);
  }

  @Benchmark
  public AddResult removeAndAdd() {
    int index = nextIndex();
    store.remove(author(known.get(index)));
    return store.add(known.get(index), NOW);
  }

  @Benchmark
  public AddResult replaceRemoveAndAdd() {
    int index = nextIndex();
    AddResult outcome = store.add(newer.get(index), NOW);
    store.remove(author(newer.get(index)));
    store.add(known.get(index), NOW);
    return outcome;
  }
}
