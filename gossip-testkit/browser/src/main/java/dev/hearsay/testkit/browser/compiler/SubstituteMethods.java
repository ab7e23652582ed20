// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.browser.compiler;

import java.util.Arrays;
import org.teavm.model.AccessLevel;
import org.teavm.model.ClassHierarchy;
import org.teavm.model.ClassHolder;
import org.teavm.model.ClassHolderTransformer;
import org.teavm.model.ClassHolderTransformerContext;
import org.teavm.model.ClassReader;
import org.teavm.model.ElementModifier;
import org.teavm.model.MethodHolder;
import org.teavm.model.MethodReader;
import org.teavm.model.ValueType;
import org.teavm.model.emit.ProgramEmitter;
import org.teavm.model.emit.ValueEmitter;
import org.teavm.vm.spi.TeaVMHost;
import org.teavm.vm.spi.TeaVMPlugin;

/**
 * Adds the methods of a class {@code XMethods} to the class {@code X}, replacing any existing
 * versions. All methods in {@code XMethods} are static. A method whose first parameter is an {@code
 * X} becomes an instance method with that parameter as its receiver, unless {@code X} has a static
 * method with the same signature.
 */
public final class SubstituteMethods implements TeaVMPlugin, ClassHolderTransformer {

  static final String SUFFIX = "Methods";

  @Override
  public void install(TeaVMHost host) {
    host.add(this);
  }

  @Override
  public void transformClass(ClassHolder target, ClassHolderTransformerContext context) {
    ClassHierarchy hierarchy = context.getHierarchy();
    ClassReader source = hierarchy.getClassSource().get(target.getName() + SUFFIX);
    if (source != null) {
      source.getMethods().stream()
          .filter(method -> method.getLevel() == AccessLevel.PUBLIC)
          .forEach(method -> put(method, target, hierarchy));
    }
  }

  private static void put(MethodReader source, ClassHolder target, ClassHierarchy hierarchy) {
    boolean isStatic = !takesObject(source, target, hierarchy);
    ValueType[] signature = source.getSignature();
    MethodHolder method =
        new MethodHolder(
            source.getName(),
            isStatic ? signature : Arrays.copyOfRange(signature, 1, signature.length));
    method.setLevel(AccessLevel.PUBLIC);
    if (isStatic) {
      method.getModifiers().add(ElementModifier.STATIC);
    }
    MethodHolder former = target.getMethod(method.getDescriptor());
    if (former != null) {
      target.removeMethod(former);
    }
    target.addMethod(method);
    callInstead(source, method, hierarchy);
  }

  private static boolean takesObject(
      MethodReader source, ClassReader target, ClassHierarchy hierarchy) {
    return target.getMethod(source.getDescriptor()) == null
        && source.parameterCount() > 0
        && source.parameterType(0) instanceof ValueType.Object first
        && hierarchy.isSuperType(first.getClassName(), target.getName(), false);
  }

  private static void callInstead(
      MethodReader source, MethodHolder method, ClassHierarchy hierarchy) {
    ProgramEmitter program = ProgramEmitter.create(method, hierarchy);
    int first = method.hasModifier(ElementModifier.STATIC) ? 1 : 0;
    ValueEmitter[] arguments = new ValueEmitter[source.parameterCount()];
    for (int i = 0; i < arguments.length; i++) {
      arguments[i] = program.var(first + i, source.parameterType(i));
    }
    ValueEmitter result = program.invoke(source.getReference(), arguments);
    if (source.getResultType() == ValueType.VOID) {
      program.exit();
    } else {
      result.returnValue();
    }
  }
}
