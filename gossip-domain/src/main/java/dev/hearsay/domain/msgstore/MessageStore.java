// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.msgstore;

import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Stores the newest message for each key.
 *
 * <p>A message expires when it is older than the time to live. An expired message is no longer
 * listed, but still causes older messages to be rejected. It is removed after twice the time to
 * live. The store's owner must call {@link #expire} once per {@link
 * MessageStoreSettings#scanInterval()}.
 *
 * <p>Both the number of messages and their total size are limited. When the store is full, expired
 * messages are evicted, oldest first. Live messages are never evicted.
 *
 * @param <K> the type of the keys
 * @param <M> the type of the messages
 */
public final class MessageStore<K, M> {

  private record Entry<M>(M message, int weight, long addedNanos) {}

  private final MessageStoreSettings settings;
  private final MessageRules<K, M> rules;
  private final Consumer<M> onGone;
  private final LinkedHashMap<K, Entry<M>> live = new LinkedHashMap<>();
  private final LinkedHashMap<K, Entry<M>> expired = new LinkedHashMap<>();
  private long bytes;
  private long expiredBytes;

  /** Creates an empty store. */
  public MessageStore(MessageStoreSettings settings, MessageRules<K, M> rules) {
    this(settings, rules, gone -> {});
  }

  /**
   * Creates an empty store with a removal callback.
   *
   * @param onGone called with each message that expires or is replaced by a newer one; it may call
   *     back into the store
   */
  public MessageStore(MessageStoreSettings settings, MessageRules<K, M> rules, Consumer<M> onGone) {
    this.settings = settings;
    this.rules = rules;
    this.onGone = onGone;
  }

  /** Adds a message, unless a stored message takes precedence or there is no room. */
  public AddResult add(M message, Now now) {
    if (!wouldAccept(message)) {
      return AddResult.REFUSED;
    }
    K key = rules.keyOf().apply(message);
    Entry<M> fresh = new Entry<>(message, rules.weigher().applyAsInt(message), now.elapsedNanos());
    if (!couldFit(key, fresh)) {
      return AddResult.FULL;
    }
    Optional<M> superseded = get(key);
    forget(key);
    live.put(key, fresh);
    bytes += fresh.weight();
    dropExpiredForRoom();
    superseded.ifPresent(onGone);
    return superseded.isPresent() ? AddResult.REPLACED : AddResult.ADDED;
  }

  /**
   * Returns true unless a live or expired message takes precedence over {@code message}. A result
   * of true does not guarantee that there is room for the message.
   */
  public boolean wouldAccept(M message) {
    @Nullable Entry<M> stored = find(rules.keyOf().apply(message));
    return stored == null || rules.supersedes().test(message, stored.message());
  }

  /** Returns the live message with the given key, if any. */
  public Optional<M> get(K key) {
    return Optional.ofNullable(live.get(key)).map(Entry::message);
  }

  /** Returns the live messages in insertion order. */
  public List<M> live() {
    return live.values().stream().map(Entry::message).toList();
  }

  /** Returns the number of live messages. */
  public int size() {
    return live.size();
  }

  /** Returns the total size in bytes of all messages, including expired ones. */
  public long bytes() {
    return bytes;
  }

  /**
   * Removes and returns the live or expired message with the given key, without invoking the
   * removal callback.
   */
  public Optional<M> remove(K key) {
    Optional<M> removed = Optional.ofNullable(find(key)).map(Entry::message);
    forget(key);
    return removed;
  }

  /** Marks old messages as expired, and removes those that expired long ago. */
  public void expire(Now now) {
    if (!settings.expires()) {
      return;
    }
    for (K key : olderThan(live, settings.ttl(), now)) {
      Optional.ofNullable(live.remove(key)).ifPresent(entry -> moveToExpired(key, entry));
    }
    olderThan(expired, settings.ttl().multipliedBy(2), now).forEach(this::forget);
  }

  private void moveToExpired(K key, Entry<M> entry) {
    expired.put(key, entry);
    expiredBytes += entry.weight();
    onGone.accept(entry.message());
  }

  /** Returns the keys of the entries older than {@code age}. The entries must be ordered by age. */
  private List<K> olderThan(SequencedMap<K, Entry<M>> entries, Duration age, Now now) {
    return entries.entrySet().stream()
        .takeWhile(entry -> now.since(entry.getValue().addedNanos()).compareTo(age) > 0)
        .map(Map.Entry::getKey)
        .toList();
  }

  private @Nullable Entry<M> find(K key) {
    Entry<M> entry = live.get(key);
    return entry != null ? entry : expired.get(key);
  }

  private void forget(K key) {
    Entry<M> removed = live.remove(key);
    if (removed != null) {
      bytes -= removed.weight();
      return;
    }
    Entry<M> tombstone = expired.remove(key);
    if (tombstone != null) {
      bytes -= tombstone.weight();
      expiredBytes -= tombstone.weight();
    }
  }

  /**
   * Returns whether a new message would fit alongside the live messages, assuming that it replaces
   * any message stored under {@code key}.
   */
  private boolean couldFit(K key, Entry<M> fresh) {
    Entry<M> stored = live.get(key);
    int entries = live.size() + (stored == null ? 1 : 0);
    long weight = bytes - expiredBytes + fresh.weight() - (stored == null ? 0 : stored.weight());
    return entries <= settings.maxEntries() && weight <= settings.maxBytes();
  }

  private void dropExpiredForRoom() {
    while (live.size() + expired.size() > settings.maxEntries() || bytes > settings.maxBytes()) {
      forget(expired.firstEntry().getKey());
    }
  }
}
