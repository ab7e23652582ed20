// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.privatedata;

import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content.PrivatePayload;
import dev.hearsay.domain.peer.privatedata.Table;
import dev.hearsay.domain.peer.privatedata.TransientData;
import dev.hearsay.domain.port.TransientStore;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** A transient store that keeps private data in memory. The data is lost when the process exits. */
public final class InMemoryTransientStore implements TransientStore {

  private final TransientData data;
  private boolean closed;

  /**
   * Creates a store that holds up to {@code maxBytes}, including an overhead of about half a
   * kilobyte per entry.
   */
  public InMemoryTransientStore(long maxBytes) {
    this.data = new TransientData(new SortedTable<>(), new SortedTable<>(), maxBytes);
  }

  private static final class SortedTable<V> implements Table<V> {
    private final TreeMap<String, V> values = new TreeMap<>();

    @Override
    public Optional<V> get(String key) {
      return Optional.ofNullable(values.get(key));
    }

    @Override
    public void put(String key, V value) {
      values.put(key, value);
    }

    @Override
    public void remove(String key) {
      values.remove(key);
    }

    @Override
    public Optional<String> ceilingKey(String key) {
      return Optional.ofNullable(values.ceilingKey(key));
    }
  }

  @Override
  public synchronized Outcome put(
      ChannelId channel, PrivatePayload payload, Lifetime lifetime, WriteSets writeSets) {
    return openData().put(channel, compact(payload), lifetime, writeSets);
  }

  /** Copies the payload so that it does not keep the rest of the received message in memory. */
  private static PrivatePayload compact(PrivatePayload payload) {
    return new PrivatePayload(
        payload.collection(),
        payload.namespace(),
        payload.txId(),
        payload.rwset().compact(),
        payload.simulationHeight(),
        payload.collectionConfigs().compact());
  }

  @Override
  public synchronized List<PrivatePayload> find(
      ChannelId channel, String txId, String namespace, String collection) {
    return openData().find(channel, txId, namespace, collection);
  }

  @Override
  public synchronized Optional<String> txIdAt(ChannelId channel, long block, long position) {
    return openData().txIdAt(channel, block, position);
  }

  @Override
  public synchronized void committed(ChannelId channel, long block, List<String> txIds) {
    openData().committed(channel, block, txIds);
  }

  @Override
  public synchronized void skippedTo(ChannelId channel, long next) {
    openData().skippedTo(channel, next);
  }

  @Override
  public synchronized void purge(
      ChannelId channel, long block, List<Purge> purges, WriteSets writeSets) {
    openData().purge(channel, block, purges, writeSets);
  }

  @Override
  public synchronized void processed(ChannelId channel, long height) {
    openData().processed(channel, height);
  }

  @Override
  public synchronized long resume(ChannelId channel, long height) {
    return openData().resume(channel, height);
  }

  private TransientData openData() {
    if (closed) {
      throw new IllegalStateException("the transient store is closed");
    }
    return data;
  }

  @Override
  public synchronized void close() {
    closed = true;
  }
}
