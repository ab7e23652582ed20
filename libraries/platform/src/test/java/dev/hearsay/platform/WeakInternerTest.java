// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ref.WeakReference;
import org.junit.jupiter.api.Test;

class WeakInternerTest {

  private record Key(String name) {}

  private record Value(Key key, boolean isUsable) {}

  private final WeakInterner<Key, Value> interner = new WeakInterner<>(Value::key, Value::isUsable);

  private static Value usable(String name) {
    return new Value(new Key(name), /* isUsable= */ true);
  }

  @Test
  void firstValueOfEachKeyIsShared() {
    Value first = interner.intern(usable("a"));

    assertThat(interner.intern(usable("a"))).isSameAs(first);
    assertThat(interner.find(new Key("a"))).containsSame(first);
    assertThat(interner.find(new Key("b"))).isEmpty();
  }

  @Test
  void valueThatNoCallerUsesIsReleasedWithItsKey() {
    WeakReference<Key> key = new WeakReference<>(interner.intern(usable("a")).key());

    System.gc();

    assertThat(key.get()).isNull();
    assertThat(interner.find(new Key("a"))).isEmpty();
  }

  @Test
  void replacementOutlivesTheKeyOfAnUnusableValue() {
    interner.intern(new Value(new Key("a"), /* isUsable= */ false));
    Value replacement = interner.intern(usable("a"));

    System.gc();

    assertThat(interner.find(new Key("a"))).containsSame(replacement);
  }
}
