// SPDX-License-Identifier: Apache-2.0

/*
 * The URL fragment contains a script (the seed and the actions taken), followed by the view settings:
 * #seed=1&3s=publish:org1-peer0&scene=publish&node=org1-peer3&mode=present
 */

const PRESENTING = "mode=present";

/** The fragment that describes the current run. */
let fragment = "";

/** Parses the URL fragment into {script, scene, node, channel, isPresenting}. */
export function readAddress() {
  fragment = location.hash;
  const text = decoded(location.hash.slice(1));
  const named = new URLSearchParams(location.hash.slice(1));
  const script = text
    .split("&")
    .filter((part) => /^(seed=|\d)/.test(part))
    .join("&");
  return {
    script,
    scene: named.get("scene") ?? undefined,
    node: named.get("node") ?? undefined,
    channel: named.get("channel") ?? undefined,
    isPresenting: parts().includes(PRESENTING),
  };
}

function decoded(text) {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

const parts = () => fragment.slice(1).split("&");

/** Records the run and the view settings in the URL, and keeps the mode. */
export function writeAddress(script, shown) {
  const named = Object.entries(shown).filter(([, value]) => value);
  write([script, new URLSearchParams(named).toString(), parts().includes(PRESENTING) && PRESENTING]);
}

/** Records in the URL whether the page is in presentation mode. */
export function writeMode(isPresenting) {
  write([...parts().filter((part) => part !== PRESENTING), isPresenting && PRESENTING]);
}

/** Adds an entry to the browser history, so that later changes of the URL do not overwrite the current run. */
export function keepInHistory() {
  try {
    history.pushState(undefined, "", fragment);
  } catch {
    // A page without a URL of its own has no history either.
  }
}

/** Updates the URL without adding an entry to the browser history. */
function write(newParts) {
  fragment = `#${newParts.filter((part) => part).join("&")}`;
  try {
    if (fragment !== location.hash) {
      history.replaceState(undefined, "", fragment);
    }
  } catch {
    // A page without a URL of its own, such as one in a srcdoc frame, cannot change it. linkToRun still works.
  }
}

/** Returns a link to the run. If the page has no URL of its own, the link is relative to the page's usual file name. */
export function linkToRun() {
  const hasUrl = ["http:", "https:", "file:"].includes(location.protocol);
  return (hasUrl ? location.href.split("#")[0] : "hearsay.html") + fragment;
}
