// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.cli.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class CommandFactoryTest {
  private final Printer printer = new Printer() {};
  private final Store store = new Store() {};

  interface Printer {}

  interface Store {}

  public record Export(Store store, Printer printer) {}

  record Version() {}

  @Test
  void passesServicesToAPublicConstructorByTheirInterfaces() throws Exception {
    Export command = new CommandFactory(printer, store).create(Export.class);

    assertThat(command).isEqualTo(new Export(store, printer));
  }

  @Test
  void returnsAServiceWhenItsInterfaceIsRequested() throws Exception {
    assertThat(new CommandFactory(printer, store).create(Store.class)).isSameAs(store);
  }

  @Test
  void createsACommandThatNeedsNoServices() throws Exception {
    assertThat(new CommandFactory(printer).create(Version.class)).isEqualTo(new Version());
  }

  @Test
  void failsIfAServiceIsMissing() {
    assertThatThrownBy(() -> new CommandFactory(printer).create(Export.class))
        .isInstanceOf(NoSuchMethodException.class)
        .hasMessageContaining("Export");
  }
}
