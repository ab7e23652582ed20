// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hearsay.fixtures.process.ChildProcess;
import dev.hearsay.fixtures.process.CommandResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Finds the addresses of a machine that has several, in a network namespace of its own. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs network namespaces")
class AddressSectionTest {
  private static final String INTERFACES =
      """
      ip link add card type bridge
      ip link add engine type veth peer name container
      ip address add 192.0.2.7/24 dev card
      ip address add 192.0.2.8/24 dev card
      ip address add 172.17.0.1/16 dev engine
      ip link set card up
      ip link set container up
      ip link set engine up
      """;

  @Test
  void firstAddressIsThatOfTheNetworkCardAndNotOfAContainerEngine() {
    assumeTrue(run(INTERFACES).exitCode() == 0, "this user may not create network interfaces");

    CommandResult found = run(INTERFACES + "exec \"$@\"");

    assertThat(found.out()).isEqualTo("[192.0.2.7, 192.0.2.8, 172.17.0.1]");
  }

  /** The program in the namespace. */
  static final class Main {
    private Main() {}

    public static void main(String[] args) {
      System.out.print(AddressSection.ipv4());
    }
  }

  private static CommandResult run(String script) {
    return ChildProcess.of("unshare", "--map-root-user", "--net", "sh", "-ec", script, "sh")
        .arguments(ChildProcess.jvm(Main.class).command())
        .separateErrors()
        .run();
  }
}
