// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.domain.msgstore;

import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.limit.Require;
import dev.hearsay.domain.time.Now;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A limit on the total size of one kind of buffer, shared by all of a node's channels.
 *
 * <p>Each {@link Holder} charges its bytes to the peer that is responsible for them. When the limit
 * is exceeded, the peer that uses the most memory gives way, in the holder where it uses the most.
 * A peer therefore gains nothing by spreading its data over many channels, and a busy channel
 * cannot crowd out a quiet one. Nothing ever waits for memory, so a budget cannot cause a deadlock.
 *
 * <p>Owned by the node loop.
 */
public final class MemoryBudget {

  /** One channel's buffer. */
  @FunctionalInterface
  public interface Holder {

    /** Drops at least one item that is charged to the peer, and releases the item's bytes. */
    void evict(PkiId peer, Now now);
  }

  private static final class Usage {
    private final Map<Holder, Long> byHolder = new LinkedHashMap<>();
    private long bytes;
  }

  private final Map<PkiId, Usage> byPeer = new LinkedHashMap<>();
  private long maxBytes;
  private long bytes;

  /** Creates an empty budget. */
  public MemoryBudget(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /**
   * Changes the limit, and evicts items until it is met.
   *
   * @throws IllegalArgumentException if the limit is negative
   */
  public void limit(long limitBytes, Now now) {
    Require.that(limitBytes >= 0, "maxBytes", limitBytes, "be 0 or more");
    maxBytes = limitBytes;
    enforce(now);
  }

  /** Charges bytes to a peer, or releases them if the number is negative. Evicts nothing. */
  public void charge(Holder holder, PkiId peer, long change) {
    Usage usage = byPeer.computeIfAbsent(peer, first -> new Usage());
    if (usage.byHolder.merge(holder, change, Long::sum) == 0) {
      usage.byHolder.remove(holder);
    }
    usage.bytes += change;
    bytes += change;
    if (usage.byHolder.isEmpty()) {
      byPeer.remove(peer);
    }
  }

  /** Sets the size of a holder for whose contents no peer is responsible. Evicts nothing. */
  public void resize(Holder holder, long size) {
    charge(holder, PkiId.NONE, size - bytesOf(holder, PkiId.NONE));
  }

  /** Releases everything that a holder has charged. */
  public void release(Holder holder) {
    for (PkiId peer : List.copyOf(byPeer.keySet())) {
      charge(holder, peer, -bytesOf(holder, peer));
    }
  }

  private long bytesOf(Holder holder, PkiId peer) {
    Usage usage = byPeer.get(peer);
    return usage == null ? 0 : usage.byHolder.getOrDefault(holder, 0L);
  }

  /**
   * Evicts items until the limit is met. A holder calls this method after it has grown, once its
   * state is consistent, because the holder itself may have to give way.
   */
  public void enforce(Now now) {
    while (bytes > maxBytes) {
      long before = bytes;
      Map.Entry<PkiId, Usage> peer =
          Collections.max(
              byPeer.entrySet(), Comparator.comparingLong(each -> each.getValue().bytes));
      Collections.max(peer.getValue().byHolder.entrySet(), Map.Entry.comparingByValue())
          .getKey()
          .evict(peer.getKey(), now);
      if (bytes >= before) {
        throw new IllegalStateException("an eviction did not release any memory");
      }
    }
  }

  /** Returns the total size of all holders in bytes. */
  public long bytes() {
    return bytes;
  }

  /** Returns the limit in bytes. */
  public long maxBytes() {
    return maxBytes;
  }
}
