// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.recording;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.application.node.Input;
import dev.hearsay.application.node.Interest;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.discovery.SelfDescription;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.recording.RecordCodec.Adapter;
import dev.hearsay.wire.ProtobufCodec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Everything that can happen to a node can be encoded and decoded again. */
class RecordCodecTest {

  private final RecordCodec<Input> codec = codecOf(Input.class);
  private final List<Input> samples =
      new Samples().of(Input.class).stream().map(Input.class::cast).toList();

  private static <T> RecordCodec<T> codecOf(Class<T> type) {
    return new RecordCodec<>(type, TypeAdapters.of(new ProtobufCodec()));
  }

  private static <T> Bytes encoded(RecordCodec<T> codec, T value) {
    return Bytes.wrap(codec.encode(value));
  }

  @Test
  void samplesContainEveryInputAndCommand() {
    List<Class<?>> seen = new ArrayList<>();
    for (Input sample : samples) {
      seen.add(
          sample instanceof Input.Commanded(long _, Input.Command command)
              ? command.getClass()
              : sample.getClass());
    }

    assertThat(seen).containsAll(variantsOf(Input.Command.class));
    assertThat(seen)
        .containsAll(
            variantsOf(Input.class).stream()
                .filter(type -> !type.equals(Input.Commanded.class))
                .toList());
    assertThat(samples).hasSizeGreaterThan(500);
  }

  private static List<Class<?>> variantsOf(Class<?> type) {
    return hierarchy(type).stream().filter(kind -> !kind.isSealed()).toList();
  }

  private static List<Class<?>> hierarchy(Class<?> type) {
    List<Class<?>> all = new ArrayList<>(List.of(type));
    if (type.isSealed()) {
      for (Class<?> kind : type.getPermittedSubclasses()) {
        all.addAll(hierarchy(kind));
      }
    }
    return all;
  }

  @Test
  void decodedInputsEqualTheEncodedOnes() {
    for (Input sample : samples) {
      Bytes encoded = encoded(codec, sample);
      Input decoded = codec.decode(encoded);

      assertThat(decoded).as(sample.toString()).hasToString(sample.toString());
      assertThat(encoded(codec, decoded)).as(sample.toString()).isEqualTo(encoded);
      if (hasEquality(sample)) {
        assertThat(decoded).isEqualTo(sample);
      }
    }
  }

  /** Verified messages and blocks are equal only if they are the same object. */
  private static boolean hasEquality(Input sample) {
    return !sample.toString().contains("Verified[");
  }

  @Test
  void differentInputsHaveDifferentBytes() {
    Map<Bytes, Input> seen = new LinkedHashMap<>();
    for (Input sample : samples) {
      Input twin = seen.put(encoded(codec, sample), sample);

      if (twin != null && hasEquality(sample)) {
        assertThat(twin).isEqualTo(sample);
      }
    }
  }

  @Test
  void subscriptionsToEveryTypeOfContentAreKept() {
    for (Class<?> type : hierarchy(Content.class)) {
      Input input =
          new Input.Commanded(
              1,
              new Input.Command.Subscribe(
                  2, new Interest(List.of(type.asSubclass(Content.class)), ChannelId.NONE)));

      assertThat(codec.decode(encoded(codec, input))).isEqualTo(input);
    }
  }

  @Test
  void everySettingIsKept() {
    RecordCodec<NodeSettings> settingsCodec = codecOf(NodeSettings.class);
    Map<Bytes, NodeSettings> seen = new LinkedHashMap<>();
    List<NodeSettings> variants = new Variants().of(NodeSettings.defaults());
    assertThat(variants).hasSizeGreaterThan(90);
    for (NodeSettings settings : variants) {
      Bytes encoded = encoded(settingsCodec, settings);

      assertThat(settingsCodec.decode(encoded)).isEqualTo(settings);
      assertThat(seen.put(encoded, settings)).isNull();
    }
  }

  @Test
  void selfDescriptionsAreKept() {
    RecordCodec<SelfDescription> selfCodec = codecOf(SelfDescription.class);
    for (Object sample : new Samples().of(SelfDescription.class)) {
      SelfDescription self = (SelfDescription) sample;

      assertThat(selfCodec.decode(encoded(selfCodec, self))).isEqualTo(self);
    }
  }

  @Test
  void truncatedInputsAreRejected() {
    for (Input sample : samples.stream().filter(every(17)).toList()) {
      Bytes encoded = encoded(codec, sample);
      for (int length = 0; length < encoded.length(); length++) {
        Bytes truncated = encoded.slice(0, length);
        assertThatThrownBy(() -> codec.decode(truncated))
            .isInstanceOf(IllegalArgumentException.class);
      }
    }
  }

  private static <T> Predicate<T> every(int step) {
    int[] count = {0};
    return any -> count[0]++ % step == 0;
  }

  @Test
  @Tag("slow")
  void changedBytesAreAnInputOrRejected() {
    SplittableRandom random = new SplittableRandom(1);
    int accepted = 0;
    for (int i = 0; i < 20_000; i++) {
      byte[] bytes = codec.encode(samples.get(random.nextInt(samples.size())));
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
      try {
        assertThat(codec.decode(Bytes.wrap(bytes))).isNotNull();
        accepted++;
      } catch (IllegalArgumentException rejected) {
        assertThat(rejected).hasMessageStartingWith("not a valid Input: ");
      }
    }
    assertThat(accepted).isBetween(1, 19_999);
  }

  // ---- the format itself, with types of this test

  private sealed interface Shape {
    record Zero() implements Shape {}

    record Box(List<Shape> content) implements Shape {}

    record Named(Map<String, Shape> content) implements Shape {}
  }

  private static <T> RecordCodec<T> plainCodecOf(Class<T> type) {
    return new RecordCodec<>(type, List.of());
  }

  @Test
  void variantsAreNumberedByName() {
    RecordCodec<Shape> shapes = plainCodecOf(Shape.class);

    assertThat(shapes.encode(new Shape.Box(List.of(new Shape.Zero())))).containsExactly(0, 2, 4);
    assertThat(shapes.encode(new Shape.Named(Map.of()))).containsExactly(2, 0);
    assertThat(shapes.encode(new Shape.Zero())).containsExactly(4);
  }

  @Test
  void unknownVariantsAreRejected() {
    assertThatThrownBy(() -> plainCodecOf(Shape.class).decode(Bytes.hex("06")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("not a valid Shape: unknown number 3 for Shape");
  }

  @Test
  void depthIsLimitedInBothDirections() {
    RecordCodec<Shape> shapes = plainCodecOf(Shape.class);
    Shape deepest = nested(RecordCodec.MAX_DEPTH);
    Shape tooDeep = nested(RecordCodec.MAX_DEPTH + 1);

    assertThat(shapes.decode(encoded(shapes, deepest))).isEqualTo(deepest);
    assertThatThrownBy(() -> shapes.encode(tooDeep))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("more than 200 nested records");

    byte[] hostile = new byte[1 << 20];
    for (int i = 1; i < hostile.length; i += 2) {
      hostile[i] = 2; // a box with one element, which is a box with one element, which ...
    }
    assertThatThrownBy(() -> shapes.decode(Bytes.wrap(hostile)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("not a valid Shape: more than 200 nested records");
  }

  private static Shape nested(int depth) {
    Shape shape = new Shape.Zero();
    for (int i = 1; i < depth; i++) {
      shape = new Shape.Box(List.of(shape));
    }
    return shape;
  }

  private record Empty() {}

  private record Crowd(List<Empty> first, List<Empty> second) {}

  @Test
  void elementsAreLimitedInBothDirections() {
    RecordCodec<Crowd> crowds = plainCodecOf(Crowd.class);
    List<Empty> most = Collections.nCopies(RecordCodec.MAX_ELEMENTS, new Empty());
    Crowd tooMany = new Crowd(most, List.of(new Empty()));

    assertThat(encoded(crowds, new Crowd(most, List.of())).length()).isLessThan(10);
    assertThatThrownBy(() -> crowds.encode(tooMany))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("more than 1048576 elements");
    assertThatThrownBy(() -> crowds.decode(Bytes.hex("808080010280808001")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("not a valid Crowd: more than 1048576 elements");
  }

  private record WithNull(@Nullable String text) {}

  @Test
  void nullIsRejectedWithTheNameOfItsComponent() {
    assertThatThrownBy(() -> plainCodecOf(WithNull.class).encode(new WithNull(null)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("text is null in WithNull[text=null]");
  }

  private record WithThread(List<Thread> threads) {}

  @Test
  void typesThatCannotBeStoredAreRejectedWhenTheCodecIsMade() {
    assertThatThrownBy(() -> plainCodecOf(WithThread.class))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("java.lang.Thread is not a record: it needs an adapter to be recorded");
  }

  private record Price(StringBuilder amount) {}

  @Test
  void adaptersStoreWhatIsNoRecord() {
    Adapter<StringBuilder, String> adapter =
        new Adapter<>(
            StringBuilder.class, String.class, StringBuilder::toString, StringBuilder::new);
    RecordCodec<Price> prices = new RecordCodec<>(Price.class, List.of(adapter));

    Price decoded = prices.decode(encoded(prices, new Price(new StringBuilder("7"))));

    assertThat(decoded.amount()).hasToString("7");
  }

  private record Range(int from, int to) {
    Range {
      if (from > to) {
        throw new IllegalStateException(from + " comes after " + to);
      }
    }
  }

  @Test
  void valuesThatTheirConstructorRejectsAreRejected() {
    assertThat(plainCodecOf(Range.class).decode(Bytes.hex("0204"))).isEqualTo(new Range(1, 2));
    assertThatThrownBy(() -> plainCodecOf(Range.class).decode(Bytes.hex("0402")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("not a valid Range: Range rejects it: 2 comes after 1");
  }

  private record RangeBackwards(int to, int from) {}

  @Test
  void schemasDifferWhereDeclarationsDiffer() {
    assertThat(plainCodecOf(Range.class).schema())
        .isEqualTo(plainCodecOf(Range.class).schema())
        .contains("[int from, int to]");
    assertThat(plainCodecOf(RangeBackwards.class).schema()).contains("[int to, int from]");
    assertThat(codecOf(Input.class).schema())
        .isEqualTo(codec.schema())
        .contains(Input.LinkUp.class.getName(), "LinkInfo", "INBOUND");
  }
}
