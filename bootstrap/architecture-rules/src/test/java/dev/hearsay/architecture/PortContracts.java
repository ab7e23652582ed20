// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.architecture;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import dev.hearsay.conventions.SourceTree;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Which ports have a contract test, and how many modules extend it. Ports are the top-level
 * interfaces of {@code domain.port}. An interface that a port extends is a role of that port and is
 * covered by the port's contract, unless it has a contract of its own.
 */
public final class PortContracts {
  /** Implemented by the node itself. */
  private static final Set<String> NOT_DRIVEN = Set.of("CommListener", "OrdererListener");

  /** The ports whose contracts are part of {@code TransportContract}. */
  private static final Set<String> IN_TRANSPORT_CONTRACT = Set.of("Comm", "TlsTrust");

  private final String root;
  private final JavaClasses classes;
  private final SourceTree sources;

  public PortContracts(String root, JavaClasses classes, SourceTree sources) {
    this.root = root;
    this.classes = classes;
    this.sources = sources;
  }

  /** The simple names of all driven ports, sorted. */
  public List<String> ports() {
    return classes.stream()
        .filter(type -> type.getPackageName().equals(root + ".domain.port"))
        .filter(JavaClass::isInterface)
        .filter(JavaClass::isTopLevelClass)
        .filter(type -> !isRole(type) && !onlyCombinesPorts(type))
        .map(JavaClass::getSimpleName)
        .filter(name -> !name.equals("package-info") && !NOT_DRIVEN.contains(name))
        .sorted()
        .toList();
  }

  /** The ports without a contract. */
  List<String> withoutContract() {
    return ports().stream().filter(port -> !hasContract(port)).toList();
  }

  private boolean hasContract(String port) {
    return classes.contain(root + ".testkit.contracts." + port + "Contract");
  }

  /** Such an interface only combines ports, and shares their contracts. */
  private boolean onlyCombinesPorts(JavaClass type) {
    return !hasContract(type.getSimpleName())
        && !type.getRawInterfaces().isEmpty()
        && type.getMethods().stream().allMatch(method -> method.reflect().isDefault());
  }

  private boolean isRole(JavaClass type) {
    return !hasContract(type.getSimpleName())
        && type.getSubclasses().stream()
            .anyMatch(port ->
                port.isInterface()
                    && port.isTopLevelClass()
                    && port.getPackageName().equals(type.getPackageName()));
  }

  /** The ports whose contract is extended in fewer than two modules. */
  List<String> withFewerThanTwoAdapters() {
    return ports().stream().filter(port -> adaptersOf(port) < 2).toList();
  }

  /** A test that plants bugs in an adapter, or wraps it, is not the test of another adapter. */
  private long adaptersOf(String port) {
    String contracts = IN_TRANSPORT_CONTRACT.contains(port) ? "(Transport|" + port + ")" : port;
    Pattern extension = Pattern.compile("\\bextends\\s+" + contracts + "Contract\\b");
    return sources.files().stream()
        .filter(file -> sources.text(file).contains("Contract")) // much faster than the pattern
        .filter(file -> extension.matcher(sources.text(file)).find())
        .filter(file -> !file.endsWith(port + "ContractTest.java"))
        .filter(file -> !file.getFileName().toString().startsWith("Wrapped"))
        .map(PortContracts::moduleOf)
        .filter(module -> !module.endsWith("contracts"))
        .distinct()
        .count();
  }

  private static String moduleOf(Path file) {
    String path = SourceTree.unixPath(file);
    return path.substring(0, Math.max(0, path.indexOf("/src/")));
  }
}
