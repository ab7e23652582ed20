// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.recording;

import dev.hearsay.domain.id.Bytes;
import java.io.ByteArrayOutputStream;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Encodes and decodes values of one type. The format is derived from the type declarations by
 * reflection when the codec is created, so a new record or variant needs no code here.
 *
 * <pre>
 * record            its components, in declaration order
 * sealed interface  the variant's index among all variants sorted by name, then the variant
 * enum              the constant's ordinal
 * list, map         the number of elements, then the elements
 * int, long         7 bits per byte, least significant first; the lowest bit is the sign
 * boolean           0 or 1
 * text, byte string the number of bytes, then the bytes
 * </pre>
 *
 * <p>Any other class needs an {@link Adapter}. The encoded bytes do not include the schema, so only
 * a codec with the same {@link #schema} can decode them.
 *
 * <p>Decoding arbitrary bytes either returns a value or throws an {@link IllegalArgumentException},
 * because the nesting depth and the number of elements are limited. The same limits apply to
 * encoding, so every encoded value can be decoded.
 *
 * @param <T> the type of the values
 */
final class RecordCodec<T> {

  /** The maximum nesting depth of records. */
  static final int MAX_DEPTH = 200;

  /** The maximum total number of elements in all lists and maps of a value. */
  static final int MAX_ELEMENTS = 1 << 20;

  private static final int MAX_BYTES = 1 << 30;

  private static final int MAX_INITIAL_BUFFER = 1 << 16;

  private static final Map<Class<?>, Format> SIMPLE =
      Map.of(
          Long.class, simple(Long.class, Output::number, Input::number),
          Integer.class, simple(Integer.class, Output::integer, Input::integer),
          Boolean.class, simple(Boolean.class, Output::flag, Input::flag),
          String.class, simple(String.class, Output::text, Input::text),
          Bytes.class, simple(Bytes.class, Output::bytes, Input::bytes));

  private final Class<T> type;
  private final Map<Class<?>, Adapter<?, ?>> adapters = new HashMap<>();
  private final Map<TypeUse, Format> formats = new HashMap<>();
  private final StringBuilder schema = new StringBuilder();
  private final Format format;

  /** The initial size of the next buffer. Most values are about as large as the previous one. */
  private int bufferBytes;

  /**
   * Converts instances of a class that is not a record to and from another type that can be
   * encoded.
   *
   * @param store converts the original to the value that is encoded
   * @param restore converts the decoded value back; may throw any exception on failure
   */
  record Adapter<A, S>(
      Class<A> type, Class<S> storedAs, Function<A, S> store, Function<S, A> restore) {}

  /** The encoder and decoder for a type. */
  private record Format(BiConsumer<Output, Object> encoder, Function<Input, Object> decoder) {
    void write(Output out, Object value) {
      encoder.accept(out, value);
    }

    Object read(Input in) {
      return decoder.apply(in);
    }
  }

  /** A resolved type: a class and its type arguments. */
  private record TypeUse(Class<?> raw, List<TypeUse> arguments) {

    /** Resolves {@code declared}, a type in the declaration of {@code owner}. */
    static TypeUse of(Type declared, TypeUse owner) {
      return switch (declared) {
        case Class<?> plain ->
            new TypeUse(MethodType.methodType(plain).wrap().returnType(), List.of());
        case ParameterizedType generic ->
            new TypeUse(
                (Class<?>) generic.getRawType(),
                Stream.of(generic.getActualTypeArguments())
                    .map(argument -> of(argument, owner))
                    .toList());
        case WildcardType wildcard -> of(wildcard.getUpperBounds()[0], owner);
        case TypeVariable<?> variable ->
            owner.arguments.get(List.of(owner.raw.getTypeParameters()).indexOf(variable));
        default -> throw new IllegalArgumentException(declared + " in " + owner + " has no format");
      };
    }
  }

  /**
   * Creates a codec for a type.
   *
   * @throws IllegalArgumentException if the type contains a class that is not a record, an enum or
   *     a sealed interface, and has no adapter
   */
  RecordCodec(Class<T> type, List<Adapter<?, ?>> adapters) {
    this.type = type;
    adapters.forEach(adapter -> this.adapters.put(adapter.type(), adapter));
    this.format = formatOf(new TypeUse(type, List.of()));
  }

  /**
   * Returns a complete description of the format. Codecs with the same schema can decode each
   * other's output.
   */
  String schema() {
    return schema.toString();
  }

  /**
   * Encodes a value.
   *
   * @throws IllegalArgumentException if the value is too large or contains null
   */
  byte[] encode(T value) {
    Output out = new Output(bufferBytes);
    format.write(out, value);
    bufferBytes = Math.min(out.bytes.size(), MAX_INITIAL_BUFFER);
    return out.bytes.toByteArray();
  }

  /**
   * Decodes a value. Its byte strings are views of {@code bytes}, not copies.
   *
   * @throws IllegalArgumentException if the bytes do not encode a value of this type
   */
  T decode(Bytes bytes) {
    Input in = new Input(bytes);
    try {
      T value = type.cast(format.read(in));
      in.end();
      return value;
    } catch (RuntimeException e) { // Constructors and adapters throw if a value is invalid.
      throw new IllegalArgumentException(
          "not a valid " + type.getSimpleName() + ": " + e.getMessage(), e);
    }
  }

  private Format formatOf(TypeUse use) {
    Format known = formats.get(use);
    if (known != null) {
      return known;
    }
    // A recursive type refers to itself, so register a placeholder. The placeholder looks up the
    // final format at the time of use.
    formats.put(
        use,
        new Format((out, value) -> formatOf(use).write(out, value), in -> formatOf(use).read(in)));
    Format made = newFormat(use);
    formats.put(use, made);
    return made;
  }

  private Format newFormat(TypeUse use) {
    Class<?> raw = use.raw;
    Adapter<?, ?> adapter = adapters.get(raw);
    Format simple = SIMPLE.get(raw);
    if (adapter != null) {
      return adapted(adapter);
    } else if (simple != null) {
      return simple;
    } else if (raw.equals(List.class)) {
      return list(formatOf(use.arguments.getFirst()));
    } else if (raw.equals(Map.class)) {
      return map(formatOf(use.arguments.getFirst()), formatOf(use.arguments.getLast()));
    } else if (raw.equals(Class.class)) {
      return oneOf(use, hierarchy(use.arguments.getFirst().raw));
    } else if (raw.isEnum()) {
      return oneOf(use, List.of(raw.getEnumConstants()));
    } else if (raw.isSealed()) {
      return sealed(use);
    } else if (raw.isRecord()) {
      return record(use);
    }
    throw new IllegalArgumentException(
        raw.getName() + " is not a record: it needs an adapter to be recorded");
  }

  private static <V> Format simple(
      Class<V> type, BiConsumer<Output, V> write, Function<Input, V> read) {
    return new Format((out, value) -> write.accept(out, type.cast(value)), read::apply);
  }

  private <A, S> Format adapted(Adapter<A, S> adapter) {
    describe(adapter.type, adapter.storedAs);
    Format stored = formatOf(new TypeUse(adapter.storedAs, List.of()));
    return new Format(
        (out, value) -> stored.write(out, adapter.store.apply(adapter.type.cast(value))),
        in -> adapter.restore.apply(adapter.storedAs.cast(stored.read(in))));
  }

  private static Format list(Format element) {
    return new Format(
        (out, value) -> {
          List<?> elements = (List<?>) value;
          out.elements(elements.size());
          elements.forEach(each -> element.write(out, each));
        },
        in -> {
          List<Object> elements = new ArrayList<>();
          for (int left = in.elements(); left > 0; left--) {
            elements.add(element.read(in));
          }
          return List.copyOf(elements);
        });
  }

  private static Format map(Format key, Format element) {
    return new Format(
        (out, value) -> {
          Map<?, ?> elements = (Map<?, ?>) value;
          out.elements(elements.size());
          elements.forEach((name, each) -> {
            key.write(out, name);
            element.write(out, each);
          });
        },
        in -> {
          Map<Object, Object> elements = new LinkedHashMap<>();
          for (int left = in.elements(); left > 0; left--) {
            elements.put(key.read(in), element.read(in));
          }
          return Collections.unmodifiableMap(elements);
        });
  }

  /** Returns the format of a type that has a fixed set of values. */
  private Format oneOf(TypeUse use, List<?> choices) {
    describe(use, choices);
    Map<Object, Integer> positions = new HashMap<>();
    choices.forEach(choice -> positions.put(choice, positions.size()));
    return new Format(
        (out, value) -> {
          Integer position = positions.get(value);
          if (position == null) {
            throw new IllegalArgumentException(value + " is not one of " + choices);
          }
          out.number(position);
        },
        in -> {
          int position = in.integer();
          if (position < 0 || position >= choices.size()) {
            throw new IllegalArgumentException(
                "unknown number " + position + " for " + use.raw.getSimpleName());
          }
          return choices.get(position);
        });
  }

  private Format sealed(TypeUse use) {
    List<Class<?>> variants = hierarchy(use.raw).stream().filter(type -> !type.isSealed()).toList();
    Format variant = oneOf(use, variants);
    Map<Object, Format> formatByVariant = new HashMap<>();
    // A variant of a generic interface has the same type variables as the interface.
    variants.forEach(type -> formatByVariant.put(type, formatOf(new TypeUse(type, use.arguments))));
    return new Format(
        (out, value) -> {
          variant.write(out, value.getClass());
          Objects.requireNonNull(formatByVariant.get(value.getClass())).write(out, value);
        },
        in -> Objects.requireNonNull(formatByVariant.get(variant.read(in))).read(in));
  }

  /** Returns a sealed interface and all its subtypes, sorted by name. */
  private static List<Class<?>> hierarchy(Class<?> type) {
    return withSubtypes(type).distinct().sorted(Comparator.comparing(Class::getName)).toList();
  }

  private static Stream<Class<?>> withSubtypes(Class<?> type) {
    return type.isSealed()
        ? Stream.concat(
            Stream.of(type),
            Stream.of(type.getPermittedSubclasses()).flatMap(RecordCodec::withSubtypes))
        : Stream.of(type);
  }

  private Format record(TypeUse use) {
    List<RecordComponent> components = List.of(use.raw.getRecordComponents());
    describe(
        use,
        components.stream().map(each -> each.getGenericType() + " " + each.getName()).toList());
    List<Format> parts =
        components.stream()
            .map(component -> formatOf(TypeUse.of(component.getGenericType(), use)))
            .toList();
    List<Method> accessors = components.stream().map(RecordComponent::getAccessor).toList();
    accessors.forEach(accessor -> accessor.setAccessible(true));
    Constructor<?> constructor = canonicalConstructor(use.raw, components);
    return new Format(
        (out, value) -> {
          out.enter();
          for (int i = 0; i < parts.size(); i++) {
            parts.get(i).write(out, get(accessors.get(i), value));
          }
          out.leave();
        },
        in -> {
          in.enter();
          Object[] values = new Object[parts.size()];
          for (int i = 0; i < values.length; i++) {
            values[i] = parts.get(i).read(in);
          }
          in.leave();
          return newRecord(constructor, values);
        });
  }

  private static Constructor<?> canonicalConstructor(
      Class<?> type, List<RecordComponent> components) {
    Class<?>[] parameters =
        components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new);
    try {
      Constructor<?> constructor = type.getDeclaredConstructor(parameters);
      constructor.setAccessible(true);
      return constructor;
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException(type + " has no canonical constructor", e);
    }
  }

  private static Object get(Method accessor, Object value) {
    try {
      Object part = accessor.invoke(value);
      if (part == null) {
        throw new IllegalArgumentException(accessor.getName() + " is null in " + value);
      }
      return part;
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException(value + " cannot be read", e);
    }
  }

  private static Object newRecord(Constructor<?> constructor, Object[] values) {
    try {
      return constructor.newInstance(values);
    } catch (ReflectiveOperationException e) {
      Throwable cause = e.getCause() == null ? e : e.getCause();
      throw new IllegalArgumentException(
          constructor.getDeclaringClass().getSimpleName() + " rejects it: " + cause.getMessage(),
          cause);
    }
  }

  private void describe(Object type, Object format) {
    schema.append(type).append(" = ").append(format).append('\n');
  }

  /** Enforces the same limits on depth and element count for encoding and decoding. */
  private static class Limits {
    private int depth;
    private int elements;

    void enter() {
      if (++depth > MAX_DEPTH) {
        throw new IllegalArgumentException("more than " + MAX_DEPTH + " nested records");
      }
    }

    void leave() {
      depth--;
    }

    int counted(int more) {
      if (more < 0 || more > MAX_ELEMENTS - elements) {
        throw new IllegalArgumentException("more than " + MAX_ELEMENTS + " elements");
      }
      elements += more;
      return more;
    }
  }

  private static final class Output extends Limits {
    private final ByteArrayOutputStream bytes;

    Output(int bufferBytes) {
      bytes = new ByteArrayOutputStream(bufferBytes);
    }

    void number(long value) {
      long rest = (value << 1) ^ (value >> 63);
      while ((rest & ~0x7FL) != 0) {
        bytes.write((int) (rest | 0x80));
        rest >>>= 7;
      }
      bytes.write((int) rest);
    }

    void integer(int value) {
      number(value);
    }

    void flag(boolean value) {
      bytes.write(value ? 1 : 0);
    }

    void text(String value) {
      bytes(Bytes.utf8(value));
    }

    void bytes(Bytes value) {
      if (value.length() > MAX_BYTES - bytes.size()) {
        throw new IllegalArgumentException("more than " + MAX_BYTES + " bytes");
      }
      number(value.length());
      value.read((array, offset, length) -> {
        bytes.write(array, offset, length);
        return length;
      });
    }

    void elements(int count) {
      number(counted(count));
    }
  }

  private static final class Input extends Limits {
    private final Bytes bytes;
    private int position;

    Input(Bytes bytes) {
      this.bytes = bytes;
    }

    private int octet() {
      if (position == bytes.length()) {
        throw new IllegalArgumentException("unexpected end");
      }
      return bytes.at(position++) & 0xFF;
    }

    long number() {
      long value = 0;
      for (int shift = 0; shift < Long.SIZE; shift += 7) {
        int octet = octet();
        value |= (long) (octet & 0x7F) << shift;
        if ((octet & 0x80) == 0) {
          return (value >>> 1) ^ -(value & 1);
        }
      }
      throw new IllegalArgumentException("a number has more than 64 bits");
    }

    int integer() {
      return Math.toIntExact(number());
    }

    boolean flag() {
      int octet = octet();
      if (octet > 1) {
        throw new IllegalArgumentException(octet + " is neither true nor false");
      }
      return octet == 1;
    }

    String text() {
      return bytes().toUtf8();
    }

    Bytes bytes() {
      int length = integer();
      Bytes value = bytes.slice(position, length);
      position += length;
      return value;
    }

    int elements() {
      return counted(integer());
    }

    void end() {
      if (position < bytes.length()) {
        throw new IllegalArgumentException(bytes.length() - position + " bytes are left over");
      }
    }
  }
}
