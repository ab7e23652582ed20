// SPDX-License-Identifier: Apache-2.0

import { bytesOf, copiesOf, isPart, totalBytesOf } from "./copies.js";
import { seconds, silentFor } from "./facts.js";
import { delay, durationText, nameOf } from "./state.js";

/* The notes below the nodes' names. Each function returns a list of [ID, lines]. See Picture.draw for the lines. */

export const NOTE_LINES = 2;

/** For blocks of at least this size, the notes show how much each node has uploaded. */
const LARGE_BYTES = 64 << 10;

const plain = (text) => ({ text, colour: "--ink" });
const alarm = (text) => ({ text, colour: "--dead", isBold: true });
const fault = (text) => ({ text, colour: "--fault", isBold: true });
const megabytes = (bytes) => `${Number((bytes / (1 << 20)).toFixed(1))} MB`;

/** Says when and how each node got a block or heartbeat. */
export function notesOfSpread(network, block) {
  const copies = copiesOf(network, block).filter(({ arrival }) => arrival <= network.millis);
  const isLarge = copies.some((copy) => isPart(copy) || bytesOf(copy) >= LARGE_BYTES);
  const hasRedundancy = copies.filter(({ lost }) => !lost).length >= 1.5 * block.arrivals.size;
  const arrivalOf = (id, { from, route }) => {
    if (!from) {
      return plain(route === "author" ? '"I am alive"' : "publisher");
    }
    const time = `+${durationText(delay(block, id))}`;
    return route === "pulled" ? { text: `pulled, ${time}`, colour: "--pulled" } : { text: time };
  };
  const trafficOf = (id) => {
    if (isLarge) {
      return [uploadOf(network, id, copies)];
    }
    const received = copies.filter(({ to, lost }) => to === id && !lost).length;
    return hasRedundancy && received > 1 ? [{ text: `received ${received}\u00d7` }] : [];
  };
  return [...block.arrivals]
    .filter(([id]) => network.state.views.has(id))
    .map(([id, arrival]) => [id, [arrivalOf(id, arrival), ...trafficOf(id)]]);
}

/** The bar is full if the node has uploaded as much as one whole copy for each of its peers. */
function uploadOf(network, id, copies) {
  const bytes = totalBytesOf(copies.filter(({ from }) => from === id));
  const { size, nodes } = network.periodAt(copies[0].sent).settings;
  return { ...plain(`sent ${megabytes(bytes)}`), bar: Math.min(1, bytes / (1024 * size * (nodes - 1))) };
}

/**
 * Says what each node believes about a member, and when it last heard from that member.
 *
 * @param beliefs see beliefsAbout in facts.js
 */
export function notesOfTimeouts(network, member, beliefs) {
  const fullName = nameOf(network.state, member);
  const name = network.settings.orgs === "1" ? fullName.replace("org1-", "") : fullName;
  const notes = beliefs.map(({ id, isDead }) => [
    id,
    [
      isDead ? alarm(`"${name} is dead"`) : { text: `"${name} is alive"`, colour: "--timeout" },
      { text: `heard ${seconds(silentFor(network, id, member))} ago` },
    ],
  ]);
  return network.state.views.has(member) ? [...notes, [member, [{ ...plain("running"), isBold: true }]]] : notes;
}

export function notesOfForgery(forger, victim, rejected) {
  const hasRejected = rejected.some(({ to }) => to === victim);
  return [
    ...rejected.map(({ to, reason }) => [to, [alarm("rejected:"), { text: reason, colour: "--dead" }]]),
    [victim, [fault("impersonated"), ...(hasRejected ? [alarm("rejected it too")] : [])]],
    [forger, [{ ...plain("attacker"), isBold: true }]],
  ];
}

/** Names the paused nodes, and the nodes behind a partition about which there is no other note. */
export function notesOfFaults({ running, cutOff, hanging }, otherNotes) {
  return [
    ...running
      .filter(({ id, name }) => cutOff.includes(name) && !otherNotes.has(id))
      .map(({ id }) => [id, [fault("cut off")]]),
    ...running.filter(({ name }) => hanging.has(name)).map(({ id }) => [id, [fault("paused")]]),
  ];
}
