// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.ChannelStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** A store that can fail, and that loses whatever is not durable when it fails or crashes. */
public final class UnreliableStore implements ChannelStore {
  private final ChannelStore durable;
  private final NavigableMap<Long, Bytes> appended = new TreeMap<>();
  private long position;
  private boolean isFailing;
  private Runnable duringForce = () -> {};

  public UnreliableStore(ChannelStore durable) {
    this.durable = durable;
    this.position = durable.position();
  }

  public synchronized void setFailing(boolean fails) {
    isFailing = fails;
  }

  synchronized void duringNextForce(Runnable action) {
    duringForce = action;
  }

  @Override
  public synchronized Optional<Bytes> read(long number) {
    return Optional.ofNullable(appended.get(number)).or(() -> durable.read(number));
  }

  @Override
  public synchronized long height() {
    return appended.isEmpty() ? durable.height() : appended.lastKey() + 1;
  }

  @Override
  public synchronized void append(long number, Bytes block) {
    assertThat(number).isGreaterThanOrEqualTo(height());
    appended.put(number, block);
  }

  @Override
  public synchronized long position() {
    return position;
  }

  @Override
  public synchronized void savePosition(long number) {
    position = number;
  }

  @Override
  public synchronized void force() {
    duringForce.run();
    duringForce = () -> {};
    if (isFailing) {
      appended.clear();
      position = durable.position();
      throw new UncheckedIOException(new IOException("No space left on device"));
    }
    appended.forEach(durable::append);
    appended.clear();
    durable.savePosition(position);
    durable.force();
  }
}
