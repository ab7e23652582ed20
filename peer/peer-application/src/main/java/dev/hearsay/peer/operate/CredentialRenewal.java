// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.peer.operate;

import dev.hearsay.domain.id.Bytes;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * Decides when to switch to new keys and certificates.
 *
 * <p>Tools write a node's files one at a time, and not always atomically. For this reason, when a
 * poll detects a change, the files are not read until the next poll, and they are adopted only if
 * they are usable together. Until then, the node keeps its current credentials. If the files remain
 * unusable for another {@value #POLLS_BEFORE_WARNING} polls, a single warning is logged. Unusable
 * files are retried every {@value #POLLS_BEFORE_WARNING} polls if the cause may have gone away, for
 * example because the HSM was unavailable. Not thread-safe.
 */
public final class CredentialRenewal {
  /** The number of polls for which files may be unusable before a warning is logged. */
  public static final int POLLS_BEFORE_WARNING = 5;

  private final Supplier<Bytes> files;
  private final Loader loader;
  private final Predicate<RuntimeException> isWorthRetrying;
  private final Logger logger;

  /** The fingerprint of the files in use. */
  private Bytes used;

  /** Whether the last poll found changes that have not been read yet. */
  private boolean changed;

  /** The fingerprint of the files that could not be used, or empty if there are none. */
  private Bytes unusable = Bytes.EMPTY;

  private String reason = "";

  /** Whether the unusable files may have become usable. */
  private BooleanSupplier mayBeUsable = () -> false;

  /** The number of polls since the unusable files last changed. */
  private int unusablePolls;

  /** Reads the files, as {@link ReplaceNode#prepare} does. */
  @FunctionalInterface
  public interface Loader {
    /**
     * Reads all files without affecting the running node.
     *
     * @return an action that replaces the running node
     * @throws RuntimeException if the files are not usable together; the one-line message gives the
     *     cause
     */
    Runnable load();
  }

  /**
   * Creates an instance that watches the given files.
   *
   * @param used the fingerprint that {@code files} returned before the node read the files
   * @param files supplies the current fingerprint of the files
   * @param isWorthRetrying whether the loader may succeed now, after the given failure and with the
   *     same fingerprint. It is asked before each retry
   */
  public CredentialRenewal(
      Bytes used,
      Supplier<Bytes> files,
      Loader loader,
      Predicate<RuntimeException> isWorthRetrying,
      Logger logger) {
    this.used = used;
    this.files = files;
    this.loader = loader;
    this.isWorthRetrying = isWorthRetrying;
    this.logger = logger;
  }

  /** Polls the files. Called every few seconds. */
  public void poll() {
    Bytes current = files.get();
    if (current.equals(used)) {
      settle();
    } else if (current.equals(unusable)) {
      unusablePolls++;
      if (unusablePolls % POLLS_BEFORE_WARNING == 0 && mayBeUsable.getAsBoolean()) {
        adopt(current);
      }
      if (unusablePolls == POLLS_BEFORE_WARNING && !current.equals(used)) {
        warn();
      }
    } else if (changed) {
      adopt(current);
    } else {
      changed = true;
    }
  }

  /** Adopts changed files immediately, or logs why that is not possible. */
  public void request() {
    Bytes current = files.get();
    if (current.equals(used)) {
      settle();
      logger.info("this node's keys and certificates have not changed");
    } else {
      adopt(current);
      if (!current.equals(used)) {
        unusablePolls = POLLS_BEFORE_WARNING;
        warn();
      }
    }
  }

  private void settle() {
    changed = false;
    unusable = Bytes.EMPTY;
  }

  private void warn() {
    logger.warn(
        "this node's new keys and certificates cannot be used, so it keeps the previous ones: {}",
        reason);
  }

  /** Adopts the files, unless they are unusable or change while they are being read. */
  private void adopt(Bytes current) {
    Runnable replacement;
    try {
      replacement = loader.load();
    } catch (RuntimeException failure) {
      changed = false;
      unusablePolls = current.equals(unusable) ? unusablePolls : 0;
      unusable = current;
      mayBeUsable = () -> isWorthRetrying.test(failure);
      reason = String.valueOf(failure.getMessage());
      return;
    }
    if (files.get().equals(current)) {
      replacement.run();
      used = current;
      settle();
    } else {
      changed = true;
      reason = "they are still being written";
    }
  }
}
