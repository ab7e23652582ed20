// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.platform;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TaskLimitTest {

  @Test
  void refusedThreadNamesTheLimit() {
    OutOfMemoryError refused = new OutOfMemoryError("unable to create native thread: possibly");

    OutOfMemoryError explained = TaskLimit.explained(refused);

    assertThat(explained).hasMessageContaining("task limit").hasCause(refused);
  }

  @Test
  void exhaustedHeapIsNotBlamedOnTheLimit() {
    OutOfMemoryError heap = new OutOfMemoryError("Java heap space");

    assertThat(TaskLimit.explained(heap)).isSameAs(heap);
  }

  @Test
  void causesMayFormACycle() {
    Exception first = new Exception();
    first.initCause(new Exception(first));

    assertThat(TaskLimit.caused(first)).isFalse();
  }
}
