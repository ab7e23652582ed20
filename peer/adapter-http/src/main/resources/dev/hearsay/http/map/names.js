// SPDX-License-Identifier: Apache-2.0

const MIN_PART = 4;
const MAX_SHORT = 44;
const WORD = /[a-z]+/gi;

/**
 * Abbreviates names for use where space is tight. If any name is longer than `limit`, all names are reduced to the
 * parts that distinguish them. For example, next to peer1.sales.asia.example.com, the name
 * peer0.manufacturing.europe.example.com becomes peer0.man….eur…
 */
export function shortNames(names, limit) {
  if (names.every((name) => name.length <= limit)) {
    return names;
  }
  const split = names.map((name) => name.split(/(?=[.:-])/));
  const columns = Math.max(...split.map((parts) => parts.length));
  const short = names.map(() => "");
  for (let column = 0; column < columns; column++) {
    const parts = split.map((name) => name[column] ?? "");
    const isSame = column > 0 && new Set(parts).size === 1;
    const length = isSame ? 0 : distinctLength(parts, MIN_PART);
    parts.forEach((part, i) => (short[i] += part.length > length + 1 ? `${part.slice(0, length)}…` : part));
  }
  return short.map((name) => withoutMiddle(name.replace(/…{2,}/g, "…")));
}

/**
 * Abbreviates names as far as they stay distinct. Words shrink to their initials, and parts that all names share are
 * left out. For example, org1-peer2 becomes p2 in a network with one organization, and o1-p2 in a network with several.
 */
export function initials(names) {
  const split = names.map((name) => name.split(/(?=[.:-])/));
  const columns = Math.max(0, ...split.map((parts) => parts.length));
  const short = names.map(() => "");
  for (let column = 0; column < columns; column++) {
    const parts = split.map((name) => name[column] ?? "");
    if (new Set(parts).size > 1) {
      const words = parts.flatMap((part) => part.match(WORD) ?? []);
      const length = distinctLength(words, 1);
      parts.forEach((part, i) => (short[i] += part.replace(WORD, (word) => word.slice(0, length))));
    }
  }
  const labels = short.map((name, i) => withoutMiddle(name.replace(/^[.:-]/, "") || names[i]));
  return new Set(labels).size === new Set(names).size ? labels : names;
}

/** Returns a prefix length that is long enough to tell the strings apart. */
function distinctLength(texts, minLength) {
  const different = new Set(texts).size;
  let length = minLength;
  while (new Set(texts.map((text) => text.slice(0, length))).size < different) {
    length *= 2;
  }
  return length;
}

function withoutMiddle(name) {
  const half = MAX_SHORT / 2;
  return name.length > MAX_SHORT ? `${name.slice(0, half)}…${name.slice(1 - half)}` : name;
}
