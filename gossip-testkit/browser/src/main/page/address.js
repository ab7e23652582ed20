// SPDX-License-Identifier: Apache-2.0

import { stepsOf } from "./network.js";

/*
 * The URL fragment contains a script (the seed and the actions taken), followed by the view settings:
 * #seed=1&3s=publish:org1-peer0&scene=publish&node=org1-peer3
 */

/** Parses the URL fragment into {script, steps, scene, node, channel}. */
export function readAddress() {
  const text = decoded(location.hash.slice(1));
  const named = new URLSearchParams(location.hash.slice(1));
  const script = text
    .split("&")
    .filter((part) => /^(seed=|\d)/.test(part))
    .join("&");
  return {
    script,
    steps: stepsOf(script),
    scene: named.get("scene") ?? undefined,
    node: named.get("node") ?? undefined,
    channel: named.get("channel") ?? undefined,
  };
}

function decoded(text) {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/** Updates the URL without adding an entry to the browser history. */
export function writeAddress(script, shown) {
  const named = Object.entries(shown).filter(([, value]) => value);
  const rest = new URLSearchParams(named).toString();
  const hash = `#${script}${rest ? `&${rest}` : ""}`;
  if (hash !== location.hash) {
    history.replaceState(undefined, "", hash);
  }
}
