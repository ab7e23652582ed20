// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.ChannelStore;
import java.util.Optional;

/**
 * The application's store, with a watch on its writes. A write does not see an interrupt of the
 * application's thread, which would close a {@code FileChannel}.
 */
record WatchedStore(ChannelStore store, CallWatch writes) implements ChannelStore {

  @Override
  public Optional<Bytes> read(long number) {
    return store.read(number);
  }

  @Override
  public long height() {
    return store.height();
  }

  @Override
  public long position() {
    return store.position();
  }

  @Override
  public void append(long number, Bytes block) {
    write(() -> store.append(number, block));
  }

  @Override
  public void savePosition(long number) {
    write(() -> store.savePosition(number));
  }

  @Override
  public void force() {
    write(store::force);
  }

  private void write(Runnable call) {
    boolean wasInterrupted = Thread.interrupted();
    writes.begin();
    try {
      call.run();
    } finally {
      writes.end();
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
