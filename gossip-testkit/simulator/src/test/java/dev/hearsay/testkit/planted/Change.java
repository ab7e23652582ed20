// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.planted;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** A change to the bytecode of a method. */
@FunctionalInterface
interface Change {

  /**
   * Writes the changed code of a method.
   *
   * @return the number of changed places; 0 if there was nothing to change
   */
  int apply(CodeModel original, CodeBuilder code);

  /** Replaces the whole method; {@code result} puts its result on the stack. */
  static Change toAnswer(Consumer<CodeBuilder> result) {
    return (original, code) -> {
      result.accept(code);
      code.return_(TypeKind.from(original.parent().orElseThrow().methodTypeSymbol().returnType()));
      return 1;
    };
  }

  /** Makes the method return a constant. */
  static Change toAnswer(boolean result) {
    return toAnswer(constant(result));
  }

  /** Runs additional code at the start of the method. */
  static Change first(Consumer<CodeBuilder> added) {
    return (original, code) -> {
      added.accept(code);
      original.forEach(code);
      return 1;
    };
  }

  /** Makes the method do nothing. */
  static Change toNothing() {
    return toAnswer(code -> {});
  }

  /** Puts a boolean on the stack. */
  static Consumer<CodeBuilder> constant(boolean value) {
    return code -> code.loadConstant(value ? 1 : 0);
  }

  /** Puts an enum constant on the stack. */
  static Consumer<CodeBuilder> constant(String type, String name) {
    ClassDesc owner = Bug.nameOf(type);
    return code -> code.getstatic(owner, name, owner);
  }

  /** Replaces the result of each call of {@code callee}. */
  static Change withCall(String callee, Consumer<CodeBuilder> result) {
    return replacing(
        each -> each instanceof InvokeInstruction call && call.name().equalsString(callee),
        (code, call) -> {
          drop(code, (InvokeInstruction) call);
          result.accept(code);
        });
  }

  /** Replaces each call of {@code callee} with the call's only argument, which is an object. */
  static Change withoutCall(String callee) {
    return replacing(
        each -> each instanceof InvokeInstruction call && call.name().equalsString(callee),
        (code, call) -> code.swap().pop());
  }

  private static void drop(CodeBuilder code, InvokeInstruction call) {
    for (ClassDesc argument : call.typeSymbol().parameterList().reversed()) {
      if (TypeKind.from(argument).slotSize() == 2) {
        code.pop2();
      } else {
        code.pop();
      }
    }
    if (call.opcode() != Opcode.INVOKESTATIC) {
      code.pop();
    }
  }

  /** Removes the second operand of each sum of longs. */
  static Change withoutAdding() {
    return replacing(each -> each.opcode() == Opcode.LADD, (code, sum) -> code.pop2());
  }

  /** Replaces the condition of branches. */
  static Change comparing(Opcode wrong, Opcode right) {
    return replacing(
        each -> each.opcode() == right,
        (code, branch) -> code.branch(wrong, ((BranchInstruction) branch).target()));
  }

  private static Change replacing(
      Predicate<Instruction> isPlace, BiConsumer<CodeBuilder, Instruction> replacement) {
    return (original, code) -> {
      int places = 0;
      for (CodeElement element : original) {
        if (element instanceof Instruction place && isPlace.test(place)) {
          replacement.accept(code, place);
          places++;
        } else {
          code.with(element);
        }
      }
      return places;
    };
  }
}
