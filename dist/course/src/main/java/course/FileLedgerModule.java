// SPDX-License-Identifier: Apache-2.0
package course;

import com.google.inject.AbstractModule;
import com.google.inject.Module;
import dev.hearsay.application.commit.LedgerStore;
import java.nio.file.Path;

/** The Guice module that gives each channel a {@link FileLedger}. */
public final class FileLedgerModule extends AbstractModule {
  private final Path directory;

  /** Stores each channel in a subdirectory that is named after the channel. */
  public FileLedgerModule(Path directory) {
    this.directory = directory;
  }

  /** Binds {@link LedgerStore}, the factory that opens the ledger of a channel. */
  @Override
  protected void configure() {
    // TODO exercise 8, part 2
  }

  /** Returns the bindings of a complete node, with this module in place of the node's ledger. */
  public Module swapInto(Module node) {
    return node; // TODO exercise 8, part 2
  }
}
