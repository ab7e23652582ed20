// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.browser.substitute.java.util.concurrent;

import java.util.LinkedHashSet;

/** A plain insertion-ordered set, which is sufficient because the browser runs a single thread. */
public final class CopyOnWriteArraySet<E> extends LinkedHashSet<E> {

  /** Creates an empty set. */
  public CopyOnWriteArraySet() {}
}
