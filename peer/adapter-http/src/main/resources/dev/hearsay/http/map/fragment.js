// SPDX-License-Identifier: Apache-2.0

import { durationText } from "./state.js";

/* Reads and writes a URL fragment such as #time=1m30s&channel=mychannel&node=org1-peer0. */

const UNIT_MILLIS = { ms: 1, s: 1000, m: 60_000, h: 3_600_000 };
const AMOUNT = /(\d+(?:\.\d+)?)(ms|s|m|h)/g;
const KEYS = ["time", "channel", "node"];
const MAX_QUOTED = 40;

/** Quotes what the user has typed, for use in a message. */
export const quoted = (text) => `"${text.slice(0, MAX_QUOTED)}"`;

/**
 * Returns {node, channel, millis, problems}. problems is a list of sentences about the parts that cannot be followed.
 *
 * @param end the length of the recording, or undefined for a live network
 */
export function readFragment(end) {
  const parts = new URLSearchParams(location.hash.slice(1));
  const unknown = [...parts.keys()].filter((key) => !KEYS.includes(key));
  const { millis, problem } = parts.has("time") ? timeOf(parts.get("time"), end) : {};
  return {
    node: parts.get("node") ?? undefined,
    channel: parts.get("channel") ?? undefined,
    millis,
    problems: [problem, ...unknown.map((key) => `The URL has ${quoted(key)}, but only time, channel and node apply.`)],
  };
}

/**
 * Sets parts of the fragment, and removes the parts whose value is undefined.
 *
 * @param isEntry whether the browser's Back button should undo the change
 */
export function writeFragment(changes, isEntry) {
  const parts = new URLSearchParams(location.hash.slice(1));
  const before = String(parts);
  Object.entries(changes).forEach(([key, value]) => (value === undefined ? parts.delete(key) : parts.set(key, value)));
  if (String(parts) !== before) {
    history[isEntry ? "pushState" : "replaceState"](undefined, "", `#${parts}`);
  }
}

function timeOf(text, end) {
  if (end === undefined) {
    return { problem: "A live map cannot show another time." };
  }
  const amounts = [...text.matchAll(AMOUNT)];
  if (amounts.length === 0 || amounts.map(([all]) => all).join("") !== text) {
    return { problem: `${quoted(text)} is not a time. Use a time such as 12.5s or 1m30s.` };
  }
  const millis = Math.round(amounts.reduce((sum, [, number, unit]) => sum + number * UNIT_MILLIS[unit], 0));
  return { millis, problem: millis > end ? `The recording ends at ${durationText(end)}, before ${text}.` : undefined };
}
