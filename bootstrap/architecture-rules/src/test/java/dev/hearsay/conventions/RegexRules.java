// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.conventions;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaFieldAccess;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.core.domain.JavaModifier;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Runs a {@link RegexProbe} on every regular expression of a set of classes. So that none is
 * missed, each must be a static {@link Pattern} field or a string literal passed to a method such
 * as {@link String#split(String)}.
 */
final class RegexRules {
  private static final Set<String> STRING_METHODS =
      Set.of("matches", "replaceAll", "replaceFirst", "split", "splitWithDelimiters");
  private static final Set<String> SEARCH_METHODS =
      Set.of("find", "replaceAll", "replaceFirst", "results");
  private static final Pattern LITERAL_ARGUMENT =
      Pattern.compile("\\s*+\"((?:[^\"\\\\]|\\\\.)*+)\"\\s*+[,)]");

  private final SourceTree tree;
  private final List<String> violations = new ArrayList<>();
  private int probed;

  /** Checks {@code classes}, whose sources are in {@code tree}. */
  RegexRules(Iterable<JavaClass> classes, SourceTree tree) {
    this.tree = tree;
    classes.forEach(this::check);
  }

  /** One line for each expression that is expensive or cannot be probed. */
  List<String> violations() {
    return violations.stream().sorted().toList();
  }

  /** The number of expressions probed. */
  int probed() {
    return probed;
  }

  private void check(JavaClass type) {
    List<JavaField> constants =
        type.getFields().stream()
            .filter(field -> field.getRawType().isEquivalentTo(Pattern.class))
            .filter(field -> field.getModifiers().contains(JavaModifier.STATIC))
            .toList();
    for (JavaField constant : constants) {
      probe(type.getSimpleName() + "." + constant.getName(), value(constant), searches(constant));
    }
    int compiled = 0;
    for (JavaMethodCall call : type.getMethodCallsFromSelf()) {
      if (isCall(call, String.class, STRING_METHODS)) {
        checkArgument(call);
      } else if (isCall(call, Pattern.class, Set.of("compile", "matches"))) {
        compiled++;
      }
    }
    if (compiled > constants.size()) {
      violations.add(type.getSimpleName() + " compiles a Pattern that is not in a static field");
    }
  }

  private void checkArgument(JavaMethodCall call) {
    String where = call.getOriginOwner().getSimpleName() + ":" + call.getLineNumber();
    String source = sourceFrom(call);
    String method = "." + call.getName() + "(";
    int start = source.indexOf(method);
    String arguments = start < 0 ? "" : source.substring(start + method.length());
    Matcher literal = LITERAL_ARGUMENT.matcher(arguments);
    if (literal.lookingAt()) {
      Pattern pattern = Pattern.compile(literal.group(1).translateEscapes());
      probe(where, pattern, !call.getName().equals("matches"));
    } else if (!arguments.startsWith("File.pathSeparator")) {
      violations.add(where + " needs a string literal or a static Pattern field");
    }
  }

  /** The source file from the line of {@code call} onward. */
  private String sourceFrom(JavaMethodCall call) {
    String file =
        call.getOriginOwner().getPackageName().replace('.', '/')
            + "/"
            + call.getSourceCodeLocation().getSourceFileName();
    return tree.files().stream()
        .filter(path -> path.endsWith(file))
        .flatMap(path -> tree.text(path).lines().skip(call.getLineNumber() - 1L))
        .collect(Collectors.joining("\n"));
  }

  private void probe(String where, Pattern pattern, boolean searches) {
    probed++;
    new RegexProbe(pattern, searches)
        .problem()
        .ifPresent(problem -> violations.add(where + " " + problem));
  }

  /** Assumes a search unless every method that reads the field only matches from the start. */
  private static boolean searches(JavaField constant) {
    return constant.getAccessesToSelf().stream()
        .filter(access -> access.getAccessType() == JavaFieldAccess.AccessType.GET)
        .map(JavaFieldAccess::getOrigin)
        .anyMatch(
            user -> calls(user, SEARCH_METHODS) || !calls(user, Set.of("matches", "lookingAt")));
  }

  private static boolean calls(JavaCodeUnit user, Set<String> matcherMethods) {
    return user.getMethodCallsFromSelf().stream()
        .anyMatch(call -> isCall(call, Matcher.class, matcherMethods));
  }

  private static boolean isCall(JavaMethodCall call, Class<?> owner, Set<String> methods) {
    return methods.contains(call.getName()) && call.getTargetOwner().isEquivalentTo(owner);
  }

  private static Pattern value(JavaField constant) {
    Field field = constant.reflect();
    field.setAccessible(true);
    try {
      return (Pattern) field.get(null);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }
}
