// SPDX-License-Identifier: Apache-2.0

import { arrowsOf, looksOf, remarksOf, sourceOf } from "./appearance.js";
import { setText } from "./panels.js";
import { describe, outcome } from "./reader.js";
import { linkedPairs, nameOf } from "./state.js";

/* The text alternative to a figure: one line for each node, built from the same data as the picture. */

/** What an arrow means for the node that it points to. The sender's name follows. See arrows.js for the kinds. */
const ARROWS = {
  first: "first copy from",
  pulled: "pulled from",
  redundant: "redundant copy from",
  lost: "lost copy from",
  flying: "copy on its way from",
  part: "parts from",
  exchange: "exchanged parts with",
  rejected: "rejected a forged heartbeat from",
  heard: "gets the heartbeats of",
  missed: "got no heartbeat from",
  silent: "no heartbeats sent by",
};

/**
 * @param drawing see drawing.js. The section is hidden if there is none.
 * @param order the node IDs in display order
 * @param messages the messages that are drawn on top of the picture
 */
export function showDescription(section, drawing, order, messages = []) {
  section.hidden = !drawing;
  if (!drawing) {
    return;
  }
  const arrows = arrowsOf(drawing);
  const hasArrow = new Set(arrows.map(({ id }) => id));
  const links = drawing.arrows?.length ? [] : linkedPairs(drawing.state);
  const connections = [
    ...arrows.map(({ from, to, kind }) => ({ from, to, text: ARROWS[kind] })),
    ...arrows
      .filter(({ kind }) => kind === "exchange")
      .map(({ from, to }) => ({ from: to, to: from, text: ARROWS.exchange })),
    ...messages.filter(({ id }) => !hasArrow.has(id)).map(connectionOf),
    ...links.flatMap(([a, b]) => [
      { from: a, to: b, text: "linked to" },
      { from: b, to: a, text: "linked to" },
    ]),
  ];
  const lines = [
    ...drawing.partitions.map((partition) => partitionText(drawing.state, partition)),
    ...order.filter((id) => drawing.state.nodes.has(id)).map((id) => nodeText(drawing, id, connections)),
  ];
  setText(section.querySelector("h2"), drawing.title);
  showLines(section.querySelector("ul"), lines);
}

function connectionOf(message) {
  const { from, to } = message;
  return { from, to, text: `${describe(message)} (${outcome(message) || "on its way"}) sent by` };
}

/** Keeps the list's items, so that readers do not lose their place. */
function showLines(list, lines) {
  lines.forEach((line, i) => setText(list.children[i] ?? list.appendChild(document.createElement("li")), line));
  [...list.children].slice(lines.length).forEach((item) => item.remove());
}

const namesOf = (state, ids) => [...ids].map((id) => nameOf(state, id)).join(", ");

function partitionText(state, { nodes, isHealed }) {
  const start = isHealed ? "A healed partition separated" : "A partition separates";
  return `${start} ${namesOf(state, nodes)} from the rest`;
}

/** @param connections a list of {from, to, text}, where text describes the connection from the receiver's side */
function nodeText(drawing, id, connections) {
  const { state, spread, timeouts, speech } = drawing;
  const { body, icon, number, timeout, seconds, isDoubted } = looksOf(drawing, id);
  const traced = spread.block?.isHeartbeat ? "the heartbeat" : spread.block?.name.toLowerCase();
  const source = sourceOf(drawing);
  const left = seconds === undefined ? `${Math.round(100 * timeout)}%` : `${seconds} s`;
  const remarks = remarksOf(drawing, id).map(({ text }) => text);
  const facts = [
    traced && { full: `has ${traced}`, empty: `does not have ${traced}` }[body],
    { dead: "stopped or dead", unknown: "unknown" }[body],
    icon === "paused" && "paused",
    isDoubted && "declared dead",
    number > 0 && number !== spread.block?.number && `latest block ${number}`,
    source.nodes.includes(id) && "got it from the orderer",
    remarks.join(", ").replace(":,", ":"),
    speech?.from === id && `says ${speech.text}`,
    timeout !== undefined && `${left} left of its timeout for ${nameOf(state, timeouts.member)}`,
    ...connectionTexts(state, connections.filter(({ to }) => to === id)),
  ];
  return `${nameOf(state, id)}: ${[...new Set(facts.filter((fact) => fact))].join("; ")}`;
}

function connectionTexts(state, connections) {
  const senders = new Map();
  connections.forEach(({ from, text }) => senders.set(text, (senders.get(text) ?? new Set()).add(from)));
  const isEveryone = (ids) => ids.size > 2 && ids.size === state.nodes.size - 1;
  return [...senders].map(([text, ids]) => `${text} ${isEveryone(ids) ? "all other nodes" : namesOf(state, ids)}`);
}
