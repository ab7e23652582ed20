// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.planted;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** A change to the bytecode of a method. */
@FunctionalInterface
interface Change {

  /**
   * Changes a method.
   *
   * @return the number of changed places; 0 if there was nothing to change
   */
  int apply(MethodNode method);

  /** Replaces the whole method; {@code result} puts its result on the stack. */
  static Change toAnswer(Consumer<GeneratorAdapter> result) {
    return first(result.andThen(GeneratorAdapter::returnValue));
  }

  /** Makes the method return a constant. */
  static Change toAnswer(boolean result) {
    return toAnswer(constant(result));
  }

  /** Runs additional code at the start of the method. */
  static Change first(Consumer<GeneratorAdapter> added) {
    return method -> {
      method.instructions.insert(generate(method, added));
      return 1;
    };
  }

  /** Makes the method do nothing. */
  static Change toNothing() {
    return toAnswer(code -> {});
  }

  /** Puts a boolean on the stack. */
  static Consumer<GeneratorAdapter> constant(boolean value) {
    return code -> code.push(value);
  }

  /** Puts an enum constant on the stack. */
  static Consumer<GeneratorAdapter> constant(String type, String name) {
    Type owner = Bug.nameOf(type);
    return code -> code.getStatic(owner, name, owner);
  }

  /** Replaces the result of each call of {@code callee}. */
  static Change withCall(String callee, Consumer<GeneratorAdapter> result) {
    return replacing(
        instruction -> instruction instanceof MethodInsnNode call && call.name.equals(callee),
        (code, call) -> {
          drop(code, (MethodInsnNode) call);
          result.accept(code);
        });
  }

  private static void drop(GeneratorAdapter code, MethodInsnNode call) {
    for (Type argument : List.of(Type.getArgumentTypes(call.desc)).reversed()) {
      code.visitInsn(argument.getSize() == 2 ? Opcodes.POP2 : Opcodes.POP);
    }
    if (call.getOpcode() != Opcodes.INVOKESTATIC) {
      code.pop();
    }
  }

  /** Removes the second operand of each sum of longs. */
  static Change withoutAdding() {
    return replacing(
        instruction -> instruction.getOpcode() == Opcodes.LADD, (code, sum) -> code.pop2());
  }

  /** Replaces the condition of branches. */
  static Change comparing(int wrong, int right) {
    return method -> {
      List<AbstractInsnNode> branches = find(method, branch -> branch.getOpcode() == right);
      branches.forEach(branch -> ((JumpInsnNode) branch).setOpcode(wrong));
      return branches.size();
    };
  }

  private static Change replacing(
      Predicate<AbstractInsnNode> isPlace,
      BiConsumer<GeneratorAdapter, AbstractInsnNode> replacement) {
    return method -> {
      List<AbstractInsnNode> places = find(method, isPlace);
      for (AbstractInsnNode place : places) {
        method.instructions.insert(
            place, generate(method, code -> replacement.accept(code, place)));
        method.instructions.remove(place);
      }
      return places.size();
    };
  }

  private static List<AbstractInsnNode> find(
      MethodNode method, Predicate<AbstractInsnNode> isPlace) {
    return Stream.of(method.instructions.toArray()).filter(isPlace).toList();
  }

  private static InsnList generate(MethodNode method, Consumer<GeneratorAdapter> code) {
    MethodNode generated = new MethodNode();
    code.accept(new GeneratorAdapter(generated, method.access, method.name, method.desc));
    return generated.instructions;
  }
}
