// SPDX-License-Identifier: Apache-2.0

/**
 * Call this before an element is hidden, disabled, or replaced. If the keyboard focus is inside the element, it moves to
 * the first successor that can take it. Otherwise, the browser would drop the focus.
 */
export function passFocus(element, ...successors) {
  for (const successor of successors) {
    if (element.contains(document.activeElement)) {
      successor?.focus();
    }
  }
}
