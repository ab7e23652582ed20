// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.architecture;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** An adapter or a wrapper that compiles is complete. */
@AnalyzeClasses(packages = "dev.hearsay", importOptions = ImportedClasses.Handwritten.class)
class CompletePortsTest {

  private static final String FROM_ABSTRACT_METHODS =
      "Computes its result with the abstract methods, so an override can only be faster.";

  private static final String BACKFILL =
      "A BackfillableLedger that is passed as a Ledger is backfilled, and serves verified blocks.";

  /** Every default method of a port, and why it is right for an adapter of one's own. */
  private static final Map<String, String> DEFAULT_METHODS =
      Map.ofEntries(
          entry("BlockFormat.configSequence", FROM_ABSTRACT_METHODS),
          entry("ChannelAuthorizer.isReader", FROM_ABSTRACT_METHODS),
          entry("Compressor.compress", FROM_ABSTRACT_METHODS),
          entry("Offload.submitShort", FROM_ABSTRACT_METHODS),
          entry("Randomness.choose", FROM_ABSTRACT_METHODS),
          entry("Scheduler.mapping", FROM_ABSTRACT_METHODS),
          entry("SignatureAlgorithmProvider.create", FROM_ABSTRACT_METHODS),
          entry("SignatureAlgorithmProvider.keyAlgorithm", FROM_ABSTRACT_METHODS),
          entry("SignatureAlgorithmProvider.name", FROM_ABSTRACT_METHODS),
          entry("StreamTransport.create", FROM_ABSTRACT_METHODS),
          entry("StrictCryptoService.ledgerCrypto", "The service is its own LedgerCrypto."),
          entry("CryptoProvider.keyAlgorithm", "Generated keys are P-256, as in Fabric."),
          entry("CryptoProvider.release", "Most adapters hold nothing but memory."),
          entry("DisseminationStrategy.isPrefixTree", "Only the built-in tree uses the protocol."),
          entry("DisseminationStrategy.splitsLargeBlocks", "Whole blocks always work."),
          entry("IdentityValidator.nameOf", "The log shows the PKI-ID instead."),
          entry("Ledger.appendInvalidConfiguration", "Appends a block that configures nothing."),
          entry("LedgerCrypto.signersUnder", "Only matters if an application validates twice."),
          entry("BlockFormat.withoutValidityFlags", "Only Fabric's format has such flags."),
          entry("LedgerStore.backfills", "The node fetches the old blocks."),
          entry("LedgerStore.contains", "The node opens the ledger to find out."),
          entry("LedgerStore.isOptional", "A problem with a ledger stops the node."),
          entry("LedgerStore.replace", "An unusable ledger is never replaced."),
          entry("LedgerStore.withoutBackfill", "Returns a complete wrapper of the store."),
          entry("MessageCryptoService.verifiableFrom", "The block is rejected either way."),
          entry("StreamTransport.settings", "These are the limits of the built-in transports."),
          entry("TransientStore.executor", "The node calls the store on a thread of its own."),
          entry("TransientStore.isUnused", "Every commit waits for the store."),
          entry("TransientStore.processed", "A start replays more blocks."),
          entry("TransientStore.resume", "A start replays all blocks whose data is retained."));

  /** Every test for an adapter's type, and why a wrapper loses nothing that it could forward. */
  private static final Map<String, String> TYPE_TESTS =
      Map.ofEntries(
          entry("ChannelStorage tests for BackfillableLedger", BACKFILL),
          entry("VerifiedBlocks tests for BackfillableLedger", BACKFILL),
          entry("ChannelStorage tests for NoLedger", "The node's own stand-in is never wrapped."),
          entry("AdvisedCrypto tests for ObservantAdvisor", "The node's own outermost wrapper."),
          entry("EventListeners tests for InlineListener", "A wrapper gets a thread of its own."),
          entry("ListenerGroup tests for ListenerGroup", "A wrapped group shares one thread."),
          entry("OffloadPool tests for BlockingLane", "A lane is an argument, not an adapter."),
          entry("PreviewedAdapters tests for TrustRegistry", "The adapter also logs the warnings."),
          entry(
              "PluginAlgorithms tests for SignatureAlgorithmProvider",
              "Selects the plugins of one kind."));

  /** The interfaces that users implement outside the packages for ports and providers. */
  private static final Set<String> OTHER_PORTS =
      Set.of(
          "CommitListener",
          "DisseminationStrategy",
          "GossipService",
          "LedgerStore",
          "PrivateDataFormat",
          "SignatureAlgorithmProvider",
          "StreamTransport");

  @ArchTest
  void everyDefaultMethodOfAPortHasAReason(JavaClasses classes) {
    assertThat(defaultMethods(classes))
        .containsExactlyInAnyOrderElementsOf(DEFAULT_METHODS.keySet());
  }

  @ArchTest
  void noCapabilityHidesBehindATypeTest(JavaClasses classes) {
    assertThat(typeTests(classes)).containsExactlyInAnyOrderElementsOf(TYPE_TESTS.keySet());
  }

  @Test
  void reportsDefaultMethod() {
    assertThat(defaultMethods(ImportedClasses.FIXTURES)).containsExactly("UntestedPort.isTrusted");
  }

  @Test
  void reportsTestsForSubtypesAndSideInterfaces() {
    assertThat(typeTests(ImportedClasses.FIXTURES))
        .containsExactlyInAnyOrder(
            "FindsSideDoors tests for FasterPort",
            "FindsSideDoors tests for SideInterface",
            "FindsSideDoors tests for BuiltInAdapter");
  }

  private static Set<String> defaultMethods(JavaClasses classes) {
    return classes.stream()
        .filter(CompletePortsTest::isPort)
        .flatMap(port -> port.getMethods().stream())
        .filter(method -> method.reflect().isDefault())
        .map(method -> method.getOwner().getSimpleName() + "." + method.getName())
        .collect(Collectors.toSet());
  }

  /** The test kit is left out, because it is no part of a node. */
  private static Set<String> typeTests(JavaClasses classes) {
    Set<String> found = new TreeSet<>();
    for (JavaClass type : classes) {
      if (!type.getPackageName().contains(".testkit.")) {
        ImportedClasses.methodsOf(type).stream()
            .map(ImportedClasses::instructionsOf)
            .flatMap(CompletePortsTest::typesTestedBy)
            .filter(classes::contain)
            .map(classes::get)
            .filter(tested -> isOpenInterface(tested) || isAdapter(tested))
            .forEach(tested -> found.add(outerName(type) + " tests for " + tested.getSimpleName()));
      }
    }
    return found;
  }

  private static String outerName(JavaClass type) {
    return type.getEnclosingClass().map(CompletePortsTest::outerName).orElse(type.getSimpleName());
  }

  /** Returns the types in an {@code instanceof}, a {@code switch}, or a call of isInstance. */
  private static Stream<String> typesTestedBy(List<Instruction> code) {
    return IntStream.range(0, code.size())
        .mapToObj(start -> operandsOfTypeTest(code.subList(start, code.size())))
        .flatMap(List::stream)
        .filter(ClassDesc.class::isInstance)
        .map(ClassDesc.class::cast)
        .map(type -> type.packageName() + "." + type.displayName());
  }

  /** Returns the constants that the first instruction uses to test a type, if it does. */
  private static List<ConstantDesc> operandsOfTypeTest(List<Instruction> code) {
    return switch (code.getFirst()) {
      case TypeCheckInstruction test when test.opcode() == Opcode.INSTANCEOF ->
          List.of(test.type().asSymbol());
      case InvokeDynamicInstruction call when call.name().equalsString("typeSwitch") ->
          call.bootstrapArgs();
      // A method reference first checks its receiver for null, which takes three instructions.
      case ConstantInstruction literal
          when code.stream().limit(5).anyMatch(CompletePortsTest::callsIsInstance) ->
          List.of(literal.constantValue());
      default -> List.of();
    };
  }

  private static boolean callsIsInstance(Instruction instruction) {
    return switch (instruction) {
      case InvokeInstruction call -> call.name().equalsString("isInstance");
      case InvokeDynamicInstruction reference ->
          reference.bootstrapArgs().stream()
              .anyMatch(argument ->
                  argument instanceof DirectMethodHandleDesc method
                      && method.methodName().equals("isInstance"));
      default -> false;
    };
  }

  private static boolean isPort(JavaClass type) {
    return isOpenInterface(type)
        && (type.getPackageName().matches(".*\\.domain\\.(port|provider)")
            || OTHER_PORTS.contains(type.getSimpleName()));
  }

  /** A sealed interface, and any interface that extends one, describes values. */
  private static boolean isOpenInterface(JavaClass type) {
    return type.isInterface()
        && Stream.concat(Stream.of(type), type.getAllRawInterfaces().stream())
            .noneMatch(each -> each.reflect().isSealed());
  }

  private static boolean isAdapter(JavaClass type) {
    return type.getAllRawInterfaces().stream().anyMatch(CompletePortsTest::isPort);
  }
}
