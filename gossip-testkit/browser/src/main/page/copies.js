// SPDX-License-Identifier: Apache-2.0

import { isRefused } from "./messages.js";

/* Turns the copies of a block or heartbeat into arrows (see arrows.js), according to what became of each copy. */

/** The arrows of large messages get wider, up to this factor. */
const MAX_WEIGHT = 2.2;
const MEGABYTE = 1 << 20;

export const bytesOf = ({ content }) => Number(content.bytes ?? 0);
export const totalBytesOf = (messages) => messages.reduce((sum, message) => sum + bytesOf(message), 0);
export const isPart = ({ content }) => content.part !== undefined;

/** Returns the messages that have carried a block or heartbeat so far. */
export function copiesOf(network, block) {
  return block.copies ?? network.traces.ofBlock(block.number, network.millis);
}

/** Returns one arrow for each whole copy, and one for all the parts that one node has sent to another. */
export function arrowsOfCopies(network, block) {
  const copies = copiesOf(network, block);
  const served = new Set();
  const whole = copies.filter((copy) => !isPart(copy)).sort((a, b) => a.arrival - b.arrival || 0);
  const kinds = new Map(whole.map((copy) => [copy, kindOf(network, block, copy, served)]));
  const arrows = copies.filter((copy) => kinds.has(copy)).map((copy) => arrowOf(network, copy, kinds.get(copy)));
  return inLanes([...arrows, ...arrowsOfParts(network, block, copies.filter(isPart))]);
}

/** @param served the nodes whose first copy has already been found */
function kindOf(network, block, { from, to, arrival, lost }, served) {
  const delivery = block.arrivals.get(to);
  if (network.millis < arrival) {
    return "flying";
  }
  if (lost || (!delivery && !network.state.views.has(to))) {
    return "lost";
  }
  if (!delivery) {
    return "flying";
  }
  if (delivery.from !== from || served.has(to)) {
    return "redundant";
  }
  served.add(to);
  return delivery.route === "pulled" ? "pulled" : "first";
}

function arrowOf(network, message, kind) {
  const { id, from, to } = message;
  const weight = Math.min(MAX_WEIGHT, 1 + bytesOf(message) / MEGABYTE);
  const done = kind === "lost" ? 0.5 : network.messages.progress(message);
  return { id, from, to, kind, done, weight: kind === "lost" ? 1 : weight };
}

/** Emphasizes the parts that the publisher deals out. Two peers that exchange parts share one faint line. */
function arrowsOfParts(network, block, parts) {
  const arrows = new Map();
  for (const part of parts.filter(({ arrival }) => arrival <= network.millis)) {
    const isDealt = block.arrivals.get(part.from)?.route === "published";
    const kind = part.lost ? "lost" : isDealt ? "part" : "exchange";
    const ends = kind === "exchange" ? [part.from, part.to].sort() : [part.from, part.to];
    arrows.set(`${ends} ${kind}`, arrowOf(network, part, kind));
  }
  return [...arrows.values()];
}

/** Returns an arrow for each copy of a forged heartbeat. */
export function arrowsOfForgery(network, copies) {
  const kindOfForged = (copy) =>
    network.millis < copy.arrival ? "flying" : copy.lost ? "lost" : isRefused(copy) ? "rejected" : "flying";
  return copies.map((copy) => arrowOf(network, copy, kindOfForged(copy))).map(stopShort);
}

/** Leaves room for the symbol at the end of a rejected copy. */
const stopShort = (arrow) => (arrow.kind === "rejected" ? { ...arrow, done: 0.96 } : arrow);

/** Moves arrows between the same two nodes apart. */
function inLanes(arrows) {
  const used = new Map();
  return arrows.map((arrow) => {
    const pair = `${arrow.from} ${arrow.to}`;
    const lane = used.get(pair) ?? 0;
    used.set(pair, lane + 1);
    return { ...arrow, lane: lane % 4 };
  });
}

/** Counts the whole copies of a block or heartbeat, both in `all` and by kind of arrow, and counts the `parts`. */
export function countCopies(network, block) {
  const copies = copiesOf(network, block);
  const whole = new Set(copies.filter((copy) => !isPart(copy)).map(({ id }) => id));
  const counts = {
    all: whole.size,
    parts: copies.length - whole.size,
    first: 0,
    redundant: 0,
    lost: 0,
    pulled: 0,
    flying: 0,
  };
  arrowsOfCopies(network, block)
    .filter(({ id }) => whole.has(id))
    .forEach(({ kind }) => counts[kind]++);
  return counts;
}
