// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.browser.compiler;

import dev.hearsay.wire.BoundedParser;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.teavm.model.ClassHierarchy;
import org.teavm.model.ClassHolder;
import org.teavm.model.ClassHolderTransformer;
import org.teavm.model.ClassHolderTransformerContext;
import org.teavm.model.ElementModifier;
import org.teavm.model.MethodHolder;
import org.teavm.model.MethodReader;
import org.teavm.model.ValueType;
import org.teavm.model.emit.ProgramEmitter;
import org.teavm.vm.spi.TeaVMHost;
import org.teavm.vm.spi.TeaVMPlugin;

/**
 * Keeps protobuf's descriptors, and therefore its reflection support, out of the compiled code. In
 * the compiled code, methods that take or return a descriptor throw an exception, and messages
 * cannot be compared or printed. Encoding and decoding need descriptors only to estimate how much
 * memory a large message will take. That estimate can safely be skipped, because the nodes in a web
 * page receive messages only from each other.
 */
public final class SmallProtobuf implements TeaVMPlugin, ClassHolderTransformer {

  private static final Set<String> DESCRIPTIONS =
      Set.of(
          "com.google.protobuf.Descriptors",
          "com.google.protobuf.GeneratedMessage$FieldAccessorTable",
          "com.google.protobuf.UninitializedMessageException");

  private static final Set<String> COMPARISON_AND_TEXT = Set.of("equals", "hashCode", "toString");

  @Override
  public void install(TeaVMHost host) {
    host.add(this);
  }

  @Override
  public void transformClass(ClassHolder target, ClassHolderTransformerContext context) {
    ClassHierarchy hierarchy = context.getHierarchy();
    if (hierarchy.isSuperType(
        "com.google.protobuf.MessageLiteOrBuilder", target.getName(), false)) {
      List.copyOf(target.getMethods()).stream()
          .filter(method -> COMPARISON_AND_TEXT.contains(method.getName()))
          .forEach(target::removeMethod);
    }
    if (target.getName().equals(BoundedParser.class.getName())) {
      skip(target, "payFor", hierarchy);
    }
    target.getMethods().stream()
        .filter(method -> !method.hasModifier(ElementModifier.ABSTRACT))
        .filter(SmallProtobuf::hasDescription)
        .forEach(method -> fail(method, hierarchy));
  }

  private static boolean hasDescription(MethodReader method) {
    return Arrays.stream(method.getSignature())
        .anyMatch(type ->
            type instanceof ValueType.Object object
                && DESCRIPTIONS.stream().anyMatch(object.getClassName()::startsWith));
  }

  private static void skip(ClassHolder target, String name, ClassHierarchy hierarchy) {
    MethodHolder method =
        target.getMethods().stream()
            .filter(candidate -> candidate.getName().equals(name))
            .findFirst()
            .orElseThrow(() -> new IllegalStateException(target.getName() + " has no " + name));
    ProgramEmitter.create(method, hierarchy).exit();
  }

  private static void fail(MethodHolder method, ClassHierarchy hierarchy) {
    ProgramEmitter.create(method, hierarchy).construct(UnsupportedOperationException.class).raise();
  }
}
