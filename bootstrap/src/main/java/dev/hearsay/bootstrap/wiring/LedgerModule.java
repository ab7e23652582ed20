// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.wiring;

import com.google.inject.AbstractModule;
import com.google.inject.Provides;
import com.google.inject.Singleton;
import dev.hearsay.application.commit.LedgerStore;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.domain.port.ChannelConfigurations;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.SecurityAdvisor;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.ledger.peer.BlockLogDirectory;
import dev.hearsay.ledger.peer.BlockLogFile;
import java.nio.file.Path;
import java.util.function.BiFunction;

/**
 * Binds {@link LedgerStore} to an implementation that keeps each channel's ledger in a block log
 * file.
 */
public final class LedgerModule extends AbstractModule {
  private final BiFunction<CryptoAdapter, BlockFormat, LedgerStore> store;

  private LedgerModule(BiFunction<CryptoAdapter, BlockFormat, LedgerStore> store) {
    this.store = store;
  }

  /** Returns a module that keeps one block log per channel in a directory. */
  public static LedgerModule inDirectory(Path directory) {
    return new LedgerModule((crypto, format) -> new BlockLogDirectory(directory, crypto, format));
  }

  /**
   * Returns a module that keeps the blocks of a single channel in the given file.
   *
   * @param option the option that specifies the file, for error messages
   */
  public static LedgerModule inFile(Path file, String option) {
    return new LedgerModule((crypto, format) -> new BlockLogFile(file, option, crypto, format));
  }

  /** Returns a module that does not store any blocks. */
  public static LedgerModule none() {
    return new LedgerModule((crypto, format) -> LedgerStore.none());
  }

  /** Returns a module with the same ledgers, which the node does not backfill to block 0. */
  public LedgerModule withoutBackfill() {
    return new LedgerModule(store.andThen(LedgerStore::withoutBackfill));
  }

  @Provides
  @Singleton
  LedgerStore ledgers(
      MessageCryptoService service,
      SecurityAdvisor advisor,
      ChannelConfigurations channels,
      BlockFormat format) {
    return store.apply(new CryptoAdapter(service, advisor, channels), format);
  }
}
