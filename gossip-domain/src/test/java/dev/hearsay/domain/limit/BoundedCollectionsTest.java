// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.limit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BoundedCollectionsTest {

  @Test
  void oldestKeyIsDroppedHoweverAnotherIsAdded() {
    Map<String, Integer> map = BoundedCollections.map(2);

    map.put("a", 1);
    map.put("b", 2);
    map.putIfAbsent("c", 3);
    map.computeIfAbsent("d", key -> 4);

    assertThat(map.keySet()).containsExactly("c", "d");
  }

  @Test
  void elementThatIsAddedAgainStaysAsOldAsItWas() {
    Set<String> set = BoundedCollections.set(2);

    set.addAll(List.of("a", "b", "a", "c"));

    assertThat(set).containsExactly("b", "c");
  }
}
