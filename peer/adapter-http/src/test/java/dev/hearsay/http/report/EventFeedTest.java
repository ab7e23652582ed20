// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.PkiId;
import dev.hearsay.http.map.Observation;
import org.junit.jupiter.api.Test;

class EventFeedTest {
  private final EventFeed feed = new EventFeed(3);

  private void add(int count) {
    for (int i = 0; i < count; i++) {
      feed.add(PkiId.NONE, new Observation.Stopped());
    }
  }

  @Test
  void readerGetsWhatCameAfterTheLastOneItHas() {
    add(2);

    assertThat(feed.after(0, 10)).extracting(Observation::number).containsExactly(1L, 2L);
    assertThat(feed.after(1, 10)).extracting(Observation::number).containsExactly(2L);
    assertThat(feed.after(2, 10)).isEmpty();
  }

  @Test
  void slowReaderSeesWhatItHasMissed() {
    add(5);

    assertThat(feed.after(1, 10)).extracting(Observation::number).containsExactly(3L, 4L, 5L);
    assertThat(feed.after(1, 2)).extracting(Observation::number).containsExactly(3L, 4L);
  }

  @Test
  void numbersOfTheFutureAreUnknown() {
    add(1);

    assertThat(feed.after(7, 10)).isEmpty();
    assertThat(feed.last()).isEqualTo(1);
  }
}
