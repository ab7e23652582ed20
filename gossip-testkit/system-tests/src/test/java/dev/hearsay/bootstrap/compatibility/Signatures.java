// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.compatibility;

import static java.util.stream.Collectors.joining;

import dev.hearsay.domain.InternalApi;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What programs can use of public types: constructors, methods, constants, supertypes, and the
 * components by which patterns take records apart.
 *
 * <p>A member is listed for each type on which it can be called, so moving it to a supertype
 * changes nothing. Members that mention a type of Hearsay which is not listed itself are left out:
 * programs cannot use them. Types are named without their packages, but for the one that a line is
 * about.
 */
final class Signatures {
  /** Marks methods that programs must implement when they implement or extend the type. */
  static final String ABSTRACT = "abstract ";

  private static final String HEARSAY = "dev.hearsay.";
  private static final Pattern TOP_LEVEL_TYPE = Pattern.compile("dev\\.hearsay\\.[a-z0-9.]*\\w+");
  private static final Pattern PACKAGE = Pattern.compile("\\b(?:[a-z]\\w*\\.)+(?=[@A-Z])");
  private static final Set<String> OF_EVERY_TYPE =
      Set.of("equals", "hashCode", "toString", "values", "valueOf");

  private final Set<String> known;
  private final SortedMap<String, String> lines = new TreeMap<>();

  private Signatures(Set<String> known) {
    this.known = known;
  }

  /**
   * Describes types and those nested in them.
   *
   * @param passedOn those among them that programs only hand from one method to another: what is in
   *     them is not described
   */
  static SortedMap<String, String> of(Collection<Class<?>> types, Set<Class<?>> passedOn) {
    Signatures signatures =
        new Signatures(types.stream().map(Class::getName).collect(Collectors.toSet()));
    for (Class<?> type : types) {
      if (passedOn.contains(type)) {
        signatures.put(type, "", kind(type));
      } else {
        signatures.add(type);
      }
    }
    return signatures.lines;
  }

  private void add(Class<?> type) {
    put(type, "", kind(type));
    Stream.concat(superclasses(type), interfaces(type))
        .map(AnnotatedType::toString)
        .filter(parent -> !parent.matches("java\\.lang\\.(Object|Record|Enum<.*)"))
        .forEach(parent -> put(type, " is a " + parent, ""));
    superclassBehindUnlisted(type).ifPresent(parent -> put(type, " is a " + parent, ""));
    if (type.isSealed()) {
      put(
          type,
          " in a switch",
          Arrays.stream(type.getPermittedSubclasses())
              .map(Class::getSimpleName)
              .sorted()
              .collect(joining(", ")));
    }
    if (type.isRecord()) {
      put(
          type,
          " as a pattern",
          Arrays.stream(type.getRecordComponents())
              .map(RecordComponent::getAnnotatedType)
              .map(AnnotatedType::toString)
              .collect(joining(", ", "(", ")")));
    }
    for (Constructor<?> constructor : type.getDeclaredConstructors()) {
      if (isVisible(constructor, type)) {
        put(type, parameters(constructor), "constructor" + thrown(constructor));
      }
    }
    hearsaysSupertypes(type).forEach(owner -> addMembers(type, owner));
    Arrays.stream(type.getDeclaredClasses())
        .filter(nested -> Modifier.isPublic(nested.getModifiers()))
        .filter(nested -> !nested.isAnnotationPresent(InternalApi.class))
        .forEach(this::add);
  }

  /** The direct interfaces, and what Hearsay's interfaces without type parameters extend. */
  private static Stream<AnnotatedType> interfaces(Class<?> type) {
    return Arrays.stream(type.getAnnotatedInterfaces())
        .flatMap(direct ->
            direct.getType() instanceof Class<?> parent && parent.getName().startsWith(HEARSAY)
                ? Stream.concat(Stream.of(direct), interfaces(parent))
                : Stream.of(direct));
  }

  /** The superclass, and what that extends if it is a class of Hearsay without type parameters. */
  private static Stream<AnnotatedType> superclasses(Class<?> type) {
    Stream<AnnotatedType> direct = Stream.ofNullable(type.getAnnotatedSuperclass());
    return type.getGenericSuperclass() instanceof Class<?> parent
            && parent.getName().startsWith(HEARSAY)
        ? Stream.concat(direct, superclasses(parent))
        : direct;
  }

  /** What a type still is if it extends {@code Unlisted<Self>}, and that a class of a library. */
  private Optional<String> superclassBehindUnlisted(Class<?> type) {
    if (type.getGenericSuperclass() instanceof ParameterizedType direct
        && direct.getRawType() instanceof Class<?> between
        && between.getName().startsWith(HEARSAY)
        && !known.contains(between.getName())
        && between.getGenericSuperclass() instanceof ParameterizedType behind
        && Arrays.equals(behind.getActualTypeArguments(), between.getTypeParameters())) {
      String arguments = direct.getTypeName().substring(between.getName().length());
      return Optional.of(behind.getRawType().getTypeName() + arguments);
    }
    return Optional.empty();
  }

  private void addMembers(Class<?> type, Class<?> owner) {
    for (Field field : owner.getDeclaredFields()) {
      if (isVisible(field, type)) {
        String rest = field.isEnumConstant() ? "" : field.getAnnotatedType().toString();
        put(type, "." + field.getName(), rest);
      }
    }
    for (Method method : owner.getDeclaredMethods()) {
      boolean callable = owner == type || !Modifier.isStatic(method.getModifiers());
      if (callable && isVisible(method, type) && !isOfNoConcern(method)) {
        put(type, "." + method.getName() + parameters(method), result(method, type));
      }
    }
  }

  /** What every type has, and the tests of a contract, which JUnit calls. */
  private static boolean isOfNoConcern(Method method) {
    return OF_EVERY_TYPE.contains(method.getName())
        || Arrays.stream(method.getAnnotations())
            .anyMatch(found -> found.annotationType().getName().startsWith("org.junit."));
  }

  /** What the type says itself comes first, and counts before what its supertypes say. */
  private void put(Class<?> type, String member, String rest) {
    boolean usable =
        TOP_LEVEL_TYPE
            .matcher(member + " " + rest)
            .results()
            .allMatch(mentioned -> known.contains(mentioned.group()));
    if (usable) {
      String name = type.getCanonicalName().substring(HEARSAY.length());
      lines.putIfAbsent(name + withoutPackages(member), withoutPackages(rest).strip());
    }
  }

  private static String withoutPackages(String text) {
    String plain = text.replace('$', '.').replace("Nullable()", "Nullable");
    return PACKAGE.matcher(plain).replaceAll("").replace(" extends Object", "");
  }

  private static boolean isVisible(Member member, Class<?> type) {
    return !member.isSynthetic()
        && !((AnnotatedElement) member).isAnnotationPresent(InternalApi.class)
        && (Modifier.isPublic(member.getModifiers())
            || (Modifier.isProtected(member.getModifiers()) && canBeExtended(type)));
  }

  private static boolean canBeExtended(Class<?> type) {
    return !Modifier.isFinal(type.getModifiers()) && !type.isSealed();
  }

  /** The type and all that it inherits from within Hearsay, the nearest first. */
  private static List<Class<?>> hearsaysSupertypes(Class<?> type) {
    List<Class<?>> all = new ArrayList<>(List.of(type));
    for (int i = 0; i < all.size(); i++) {
      Class<?> next = all.get(i);
      Stream.concat(Stream.ofNullable(next.getSuperclass()), Arrays.stream(next.getInterfaces()))
          .filter(parent -> parent.getName().startsWith(HEARSAY) && !all.contains(parent))
          .forEach(all::add);
    }
    return all;
  }

  private static String kind(Class<?> type) {
    String kind =
        type.isRecord()
            ? "record"
            : type.isEnum() ? "enum" : type.isInterface() ? "interface" : "class";
    String modifier =
        type.isSealed() && !type.isEnum()
            ? "sealed "
            : !kind.equals("class")
                ? ""
                : Modifier.isAbstract(type.getModifiers())
                    ? ABSTRACT
                    : Modifier.isFinal(type.getModifiers()) ? "final " : "";
    return modifier + kind + variables(type.getTypeParameters());
  }

  private static String parameters(Executable executable) {
    return Arrays.stream(executable.getAnnotatedParameterTypes())
        .map(AnnotatedType::toString)
        .collect(joining(", ", "(", ")"));
  }

  private static String result(Method method, Class<?> type) {
    return (Modifier.isStatic(method.getModifiers()) ? "static " : "")
        + (Modifier.isAbstract(method.getModifiers()) && canBeExtended(type) ? ABSTRACT : "")
        + variables(method.getTypeParameters())
        + method.getAnnotatedReturnType()
        + thrown(method);
  }

  private static String thrown(Executable executable) {
    return Arrays.stream(executable.getExceptionTypes())
        .filter(exception -> !RuntimeException.class.isAssignableFrom(exception))
        .map(exception -> " throws " + exception.getName())
        .sorted()
        .collect(joining());
  }

  private static String variables(TypeVariable<?>[] variables) {
    return variables.length == 0
        ? ""
        : Arrays.stream(variables)
            .map(variable -> variable + " extends " + bounds(variable))
            .collect(joining(", ", "<", "> "));
  }

  private static String bounds(TypeVariable<?> variable) {
    return Arrays.stream(variable.getAnnotatedBounds())
        .map(AnnotatedType::toString)
        .collect(joining(" & "));
  }
}
