// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class InterestIndexTest {

  private static final List<ChannelId> CHANNELS =
      List.of(ChannelId.NONE, ChannelId.of("one"), ChannelId.of("two"));
  private static final List<List<Class<? extends Content>>> TYPES =
      List.of(
          List.of(),
          List.of(Content.class),
          List.of(Content.Empty.class),
          List.of(Content.StateInfo.class, Content.Empty.class),
          List.of(Content.Pull.class));
  private static final Content CONTENT = new Content.Empty();

  private record Entry(long id, Interest interest) implements InterestIndex.Entry {}

  @Test
  void lookupsEqualAScanOfAllSubscribers() {
    Random random = new Random(1);
    InterestIndex<Entry> index = new InterestIndex<>();
    List<Entry> all = new ArrayList<>();
    for (long id = 0; id < 500; id++) {
      if (all.isEmpty() || random.nextInt(5) < 3) {
        all.add(new Entry(id, new Interest(any(TYPES, random), any(CHANNELS, random))));
        index.add(all.getLast());
      } else {
        Entry removed = all.remove(random.nextInt(all.size()));
        assertThat(index.remove(removed.id())).contains(removed);
      }
      ChannelId channel = any(CHANNELS, random);

      assertThat(index.selecting(channel, CONTENT))
          .isEqualTo(all.stream().filter(it -> it.interest().covers(channel, CONTENT)).toList());
      assertThat(index.of(channel))
          .isEqualTo(all.stream().filter(it -> it.interest().coversChannel(channel)).toList());
    }
  }

  private static <T> T any(List<T> values, Random random) {
    return values.get(random.nextInt(values.size()));
  }
}
