// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.pkcs11.TokenException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when new keys and certificates are taken into use.
 *
 * <p>Tools write the files of a node one after the other, and not always at once. So changed files
 * are read at the second look, and taken only if they can be used together. Until then the node
 * keeps what it has; if that lasts for {@value #PATIENCE} further looks, there is one warning.
 * Files that were unusable only because the HSM was unavailable are read again at that interval.
 * One thread at a time may use it.
 */
final class CredentialRenewal {
  /** How often files may be unusable before there is a warning. */
  static final int PATIENCE = 5;

  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  private final Supplier<Bytes> files;
  private final Loader loader;

  /** What the node uses. */
  private Bytes used;

  /** Whether the files were found changed at the last look, and not read yet. */
  private boolean changed;

  /** What could not be used, and why; empty if that is not so. */
  private Bytes unusable = Bytes.EMPTY;

  private String reason = "";

  /** Whether the same files may become usable. */
  private boolean hsmUnavailable;

  /** How often the unusable files were found unchanged. */
  private int looks;

  /** Reads the files. */
  @FunctionalInterface
  interface Loader {
    /**
     * Reads all files, without an effect on the node that runs.
     *
     * @return replaces that node
     * @throws RuntimeException with one line that names the cause if they cannot be used together
     */
    Runnable load();
  }

  /**
   * Watches files.
   *
   * @param used what {@code files} returned before the node read them
   * @param files a fingerprint of the files
   */
  CredentialRenewal(Bytes used, Supplier<Bytes> files, Loader loader) {
    this.used = used;
    this.files = files;
    this.loader = loader;
  }

  /** Looks at the files. Called every few seconds. */
  void look() {
    Bytes current = files.get();
    if (current.equals(used)) {
      settle();
    } else if (current.equals(unusable)) {
      looks++;
      if (looks == PATIENCE) {
        warn();
      }
      if (hsmUnavailable && looks % PATIENCE == 0) {
        take(current);
      }
    } else if (changed) {
      take(current);
    } else {
      changed = true;
    }
  }

  /** Takes changed files into use at once, or says why not. */
  void request() {
    Bytes current = files.get();
    if (current.equals(used)) {
      settle();
      LOG.info("the keys and certificates of this node have not changed");
    } else {
      take(current);
      if (!current.equals(used)) {
        looks = PATIENCE;
        warn();
      }
    }
  }

  private void settle() {
    changed = false;
    unusable = Bytes.EMPTY;
  }

  private void warn() {
    LOG.warn(
        "the new keys and certificates of this node cannot be used, so it keeps the former ones:"
            + " {}",
        reason);
  }

  /** Without effect if the files cannot be used, or change while they are read. */
  private void take(Bytes current) {
    Runnable replacement;
    try {
      replacement = loader.load();
    } catch (RuntimeException failure) {
      changed = false;
      looks = current.equals(unusable) ? looks : 0;
      unusable = current;
      hsmUnavailable = failure instanceof TokenException hsm && hsm.isTemporary();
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
