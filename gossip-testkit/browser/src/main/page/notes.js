// SPDX-License-Identifier: Apache-2.0

import { bytesOf, copiesOf, isPart } from "./copies.js";
import { silentFor, timeoutMillis } from "./facts.js";
import { delay, doubtText, durationText, opinions } from "./state.js";

/* The notes below the nodes' names. Each function returns a list of [ID, {text, colour, isBold}]. */

/** For blocks of at least this size, the notes show how much each node has uploaded. */
const LARGE_BYTES = 64 << 10;

const alarm = (text) => ({ text, colour: "--dead", isBold: true });
const fault = (text) => ({ text, colour: "--fault", isBold: true });
const megabytes = (bytes) => `${Number((bytes / (1 << 20)).toFixed(1))} MB`;

/** Says when and how each node got a block or heartbeat. */
export function notesOfSpread(network, block) {
  const copies = copiesOf(network, block).filter(({ arrival }) => arrival <= network.millis);
  const isLarge = copies.some((copy) => isPart(copy) || bytesOf(copy) >= LARGE_BYTES);
  const hasRedundancy = copies.filter(({ lost }) => !lost).length >= 1.5 * block.arrivals.size;
  const noteOf = (id, { from, route }) => {
    const time = from ? `+${durationText(delay(block, id))}` : "";
    const sent = copies.filter((copy) => copy.from === id);
    const received = copies.filter(({ to, lost }) => to === id && !lost).length;
    if (isLarge) {
      return { text: `sent ${megabytes(sent.reduce((sum, copy) => sum + bytesOf(copy), 0))}`, colour: "--ink" };
    }
    if (route === "pulled") {
      return { text: `pulled, ${time}`, colour: "--pulled" };
    }
    if (!from) {
      return { text: route === "author" ? '"I am alive"' : "publisher", colour: "--ink" };
    }
    return { text: hasRedundancy && received > 1 ? `${time}, ${received} copies` : time };
  };
  return [...block.arrivals]
    .filter(([id]) => network.state.views.has(id))
    .map(([id, arrival]) => [id, noteOf(id, arrival)]);
}

/** Says how long each node will still wait for a member, and points out false positives. */
export function notesOfTimeouts(network, member, falseVerdicts) {
  const waiting = network.running.filter(({ id }) => network.state.views.get(id).members.get(member)?.alive);
  const left = (id) => Math.max(0, timeoutMillis(network) - silentFor(network, id, member));
  return [
    ...waiting.map(({ id }) => [id, { text: `waits ${(left(id) / 1000).toFixed(1)} s`, colour: "--timeout" }]),
    ...falseVerdicts.map(({ from }) => [from, { text: "heard nothing", colour: "--dead" }]),
    ...falseVerdicts.map(({ to }) => [to, alarm("false positive")]),
  ];
}

export function notesOfForgery(forger, victim, rejected) {
  return [
    ...rejected.map(({ to, reason }) => [to, { text: reason, colour: "--dead" }]),
    [victim, fault("impersonated")],
    [forger, { text: "attacker", colour: "--ink", isBold: true }],
  ];
}

/** Names the frozen nodes, and the nodes behind a partition about which there is no other note. */
export function notesOfFaults(network, otherNotes, topic) {
  const frozenText = (id) => {
    const doubts = topic === "timeouts" ? opinions(network.state, id).dead.length : 0;
    return doubts > 0 ? `frozen, ${doubtText(doubts)}` : "frozen";
  };
  const { running, cutOff, hanging } = network;
  return [
    ...running
      .filter(({ id, name }) => cutOff.includes(name) && !otherNotes.has(id))
      .map(({ id }) => [id, fault("cut off")]),
    ...running.filter(({ name }) => hanging.has(name)).map(({ id }) => [id, fault(frozenText(id))]),
  ];
}
