// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.msgstore;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Divides limited capacity fairly among owners. An owner that already has entries may add more only
 * if the remaining free capacity is at least as large as the capacity that the owner uses. An owner
 * with no entries may always add one, so the limit can be exceeded by one entry per owner. The
 * component that stores the entries must therefore enforce its own hard limit.
 *
 * @param <K> the type of the owners
 */
public final class FairShares<K> {

  private static final class Share {
    private int entries;
    private long bytes;

    void add(int more, long weight) {
      entries += more;
      bytes += weight;
    }
  }

  private final Map<K, Share> shares = new LinkedHashMap<>();
  private final int maxEntries;
  private final int maxEntriesPerOwner;
  private final long maxBytes;
  private final Share all = new Share();

  /** Creates an instance with the given limits on the total number and size of entries. */
  public FairShares(int maxEntries, long maxBytes) {
    this(maxEntries, maxEntries, maxBytes);
  }

  /**
   * Creates an instance with the given total limits and an additional per-owner limit.
   *
   * @param maxEntriesPerOwner the maximum number of entries per owner, even if more capacity is
   *     free
   */
  public FairShares(int maxEntries, int maxEntriesPerOwner, long maxBytes) {
    this.maxEntries = maxEntries;
    this.maxEntriesPerOwner = maxEntriesPerOwner;
    this.maxBytes = maxBytes;
  }

  /**
   * Returns whether {@code owner} may add or replace an entry.
   *
   * @param more 1 for a new entry, or 0 for a replacement
   * @param weight the entry's size in bytes, minus the size of any entry that it replaces
   */
  public boolean permits(K owner, int more, long weight) {
    Share share = shares.get(owner);
    int entries = share == null ? more : share.entries + more;
    long bytes = share == null ? weight : share.bytes + weight;
    return entries <= 1
        || (more == 0 && weight <= 0)
        || (entries <= maxEntriesPerOwner
            && entries <= maxEntries - all.entries
            && bytes <= maxBytes - all.bytes);
  }

  /** Records that an entry was added. */
  public void add(K owner, int weight) {
    account(owner, 1, weight);
  }

  /** Records that an entry was removed. */
  public void remove(K owner, int weight) {
    account(owner, -1, -weight);
  }

  private void account(K owner, int more, int weight) {
    all.add(more, weight);
    Share share = shares.computeIfAbsent(owner, _ -> new Share());
    share.add(more, weight);
    if (share.entries == 0) {
      shares.remove(owner);
    }
  }

  /** Returns the total size of an owner's entries in bytes. */
  public long bytesOf(K owner) {
    Share share = shares.get(owner);
    return share == null ? 0 : share.bytes;
  }

  /** Returns the total size of all entries in bytes. */
  public long bytes() {
    return all.bytes;
  }
}
