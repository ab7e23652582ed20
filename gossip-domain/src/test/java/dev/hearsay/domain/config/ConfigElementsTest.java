// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigElementsTest {

  private static final String ROOT = ConfigElements.ROOT;

  private record Text(String text) implements ConfigElement.Data {}

  private final ConfigElement a = value(ROOT, "A", "Writers");
  private final ConfigElement b = value(ROOT, "B", "");
  private final ConfigElements both = new ConfigElements(List.of(b, a, root(a, b)));

  @ParameterizedTest
  @ValueSource(strings = {"Org1", "a.b-c", "...", "9"})
  void lettersDigitsDotsAndHyphensAreLegal(String name) {
    assertThat(ConfigElements.isLegalName(name)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ".", "..", "a/b", "a_b", "a b", "é"})
  void otherNamesAreIllegal(String name) {
    assertThat(ConfigElements.isLegalName(name)).isFalse();
  }

  @Test
  void nameHasAtMost249Characters() {
    assertThat(ConfigElements.isLegalName("a".repeat(249))).isTrue();
    assertThat(ConfigElements.isLegalName("a".repeat(250))).isFalse();
  }

  @Test
  void elementsAreSortedAndFoundByName() {
    assertThat(both.all()).containsExactly(root(b, a), a, b);
    assertThat(both.find("value /Channel/A")).contains(a);
    assertThat(both.find(ConfigElement.policyName(ROOT, "A"))).isEmpty();
    assertThat(both.all()).map(ConfigElement::isGroup).containsExactly(true, false, false);
  }

  @Test
  void firstDifferenceIsAChangedElementOrOneThatOnlyOneSideHas() {
    ConfigElements withoutB = new ConfigElements(List.of(a, root(a, b)));

    assertThat(both.firstDifference(both.with(List.of()))).isEmpty();
    assertThat(both.firstDifference(both.with(List.of(value(ROOT, "A", "Readers")))))
        .contains(a.name());
    assertThat(both.firstDifference(withoutB)).contains(b.name());
    assertThat(withoutB.firstDifference(both)).contains(b.name());
  }

  @Test
  void elementsThatNoGroupListsAreDropped() {
    assertThat(both.with(List.of(root(a), value(ROOT, "C", "Admins"))).all())
        .containsExactly(root(a), a);
    assertThat(both.all()).hasSize(3);
  }

  @Test
  void groupMustNotListAMissingElement() {
    assertThatThrownBy(() -> both.with(List.of(root(value(ROOT, "C", "Admins")))))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageStartingWith("value /Channel/C is listed by its group");
  }

  @Test
  void missingModificationPolicyBecomesAdminsOnlyWithOrdererCapabilities() {
    ConfigElements capable = both.with(List.of(value(ROOT + "/Orderer", "Capabilities", "Admins")));

    assertThat(both.with(List.of()).find(b.name())).contains(b);
    assertThat(capable.find(b.name())).contains(value(ROOT, "B", "Admins"));
    assertThat(capable.find(a.name())).contains(a);
  }

  private static ConfigElement root(ConfigElement... members) {
    List<String> names = Stream.of(members).map(ConfigElement::name).toList();
    return new ConfigElement(ConfigElement.groupName(ROOT), ROOT, 0, "Admins", names, new Text(""));
  }

  private static ConfigElement value(String group, String name, String modPolicy) {
    return new ConfigElement(
        ConfigElement.valueName(group, name), group, 0, modPolicy, List.of(), new Text(name));
  }
}
