// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.architecture;

import java.util.List;

/**
 * The packages of the modules below a root package. The same rules check the program and the
 * fixtures that break them.
 *
 * @param root the root package
 */
record ModulePackages(String root) {
  /** The program. */
  static final ModulePackages PROGRAM = new ModulePackages("dev.hearsay");

  /** Classes that break every rule. */
  static final ModulePackages FIXTURES = new ModulePackages("dev.hearsay.fixture");

  private static final List<String> ADAPTERS =
      List.of("grpc", "crypto", "metrics", "mvstore", "pkcs11");

  String domain() {
    return module("domain");
  }

  String application() {
    return module("application");
  }

  /** The part of the application that runs unchanged under virtual time. */
  String node() {
    return module("application.node");
  }

  String wire() {
    return module("wire");
  }

  String bootstrap() {
    return module("bootstrap");
  }

  String testkit() {
    return module("testkit");
  }

  /** Networks in containers, which embed nodes as programs of users do. */
  String containers() {
    return module("testkit.containers");
  }

  /** What embedders call, and the helpers in their artifact. */
  String[] forEmbedders() {
    return new String[] {module("bootstrap.embed")};
  }

  /** Adapters of the test kit that the program may use: they need nothing but memory. */
  String memoryAdapters() {
    return module("testkit.memory");
  }

  /** Adapters of the test kit that the program may use, too: they need nothing but the JDK. */
  String exampleAdapters() {
    return module("testkit.examples");
  }

  /** Simulations of whole networks, with their faults and invariants. */
  String[] simulations() {
    return new String[] {
      module("testkit.scenario"),
      module("testkit.simulation"),
      module("testkit.fault"),
      module("testkit.invariant")
    };
  }

  /** What the live map shows of simulations. */
  String simulationsOnTheMap() {
    return module("map.simulation");
  }

  /** The command that runs simulations. */
  String simulateCommand() {
    return module("bootstrap.lab.simulate");
  }

  List<String> adapters() {
    return ADAPTERS.stream().map(this::module).toList();
  }

  /** The packages of one module, as ArchUnit names them. */
  String module(String name) {
    return root + "." + name + "..";
  }
}
