// SPDX-License-Identifier: Apache-2.0

import { drawArrow } from "./arrows.js";
import { drawNode } from "./looks.js";
import { Pen, polyline } from "./pen.js";
import { CIRCLE, symbolOf } from "./symbols.js";
import { drawWall } from "./walls.js";

const HEIGHT = 26;
const MIDDLE = HEIGHT / 2;
const NODE_SPACING = 19;
const ACROSS = [
  { x: 1, y: MIDDLE },
  { x: 33, y: MIDDLE },
];

const nodes = (all, radius = 7.5) => ({
  width: HEIGHT + (all.length - 1) * NODE_SPACING,
  draw: (pen) =>
    all.forEach((looks, i) =>
      drawNode(pen, { x: MIDDLE + i * NODE_SPACING, y: MIDDLE }, radius, {
        colour: "--organization-0",
        shape: CIRCLE,
        body: "empty",
        ...looks,
      }),
    ),
});
const node = (looks, radius) => nodes([looks], radius);
const line = (draw) => ({ width: 34, draw });
const arrow = (kind, length = 32) =>
  line((pen) => drawArrow(pen, (part) => ({ x: 1 + length * part, y: MIDDLE }), { kind }));

/**
 * The legend entries by name. Each symbol is drawn by the same code as on the map. An entry with a body shows that body
 * once for each organization.
 */
const ENTRIES = {
  full: { body: "full", text: ({ traced }) => `has ${traced}` },
  empty: { body: "empty", text: ({ traced }) => `does not have ${traced}` },
  number: { ...node({ body: "full", number: 1 }, 9), text: () => "number of its latest block" },
  height: {
    ...node({ body: "full", number: 1 }, 9),
    text: () => "its latest block; the height is one more because it also counts block 0",
  },
  first: { ...arrow("first"), text: () => "first copy" },
  redundant: { ...arrow("redundant"), text: () => "redundant copy" },
  part: { ...arrow("part"), text: () => "parts from the publisher" },
  exchange: { ...arrow("exchange"), text: () => "peers exchange parts" },
  lost: { ...arrow("lost", 24), text: () => "lost copy" },
  pulled: { ...arrow("pulled"), text: () => "pulled (anti-entropy)" },
  rejected: { ...arrow("rejected", 23), text: () => "forged heartbeat, rejected" },
  heard: { ...arrow("heard"), text: () => "heartbeats arrive, directly or relayed" },
  missed: { ...arrow("missed", 24), text: () => "no heartbeat got through" },
  silent: { ...arrow("silent"), text: () => "no heartbeats sent" },
  link: { ...line((pen) => pen.stroke(polyline(ACROSS), "--link", 1)), text: () => "link" },
  partition: { ...line((pen) => drawWall(pen, ACROSS, false)), text: () => "partition" },
  healed: { ...line((pen) => drawWall(pen, ACROSS, true)), text: () => "healed partition" },
  timeout: {
    ...node({ body: "plain", timeout: 0.7 }),
    text: ({ member }) => `time until this node declares ${member} dead`,
  },
  dead: { ...node({ body: "dead" }), text: () => "stopped or dead" },
  unknown: { ...node({ body: "unknown" }), text: () => "unknown" },
  paused: { ...node({ icon: "paused", isFaulty: true }), text: () => "paused" },
  forging: { ...node({ body: "forging" }), text: () => "attacker" },
  faulty: { ...node({ isFaulty: true }), text: () => "injected fault" },
  doubted: { ...node({ isDoubted: true }), text: () => "declared dead" },
};

/**
 * Explains the symbols that are on the map.
 *
 * @param symbols the names of the entries to show. See Picture.symbols.
 * @param words {traced, member, organizations}: what is being traced, such as "the block", whose timeouts are shown,
 *     and the organizations to list. Only traced is required.
 */
export function showLegend(list, symbols, words) {
  const shapes = words.organizations?.length ? words.organizations.map((name) => symbolOf(name)) : [{}];
  const withBody = (entry) => ({ ...entry, ...nodes(shapes.map((shape) => ({ ...shape, body: entry.body }))) });
  const entries = [
    ...(words.organizations ?? []).map((name) => ({ ...node({ ...symbolOf(name), body: "full" }), text: () => name })),
    ...Object.entries(ENTRIES).flatMap(([name, entry]) =>
      symbols.has(name) ? [entry.body ? withBody(entry) : entry] : [],
    ),
  ];
  const { color, fontSize } = getComputedStyle(list);
  const key = JSON.stringify([entries.map(({ text }) => text(words)), color, fontSize]);
  if (list.dataset.shown === key) {
    return;
  }
  list.dataset.shown = key;
  list.replaceChildren();
  for (const { width, draw, text } of entries) {
    const canvas = document.createElement("canvas");
    canvas.ariaHidden = true;
    list.appendChild(document.createElement("li")).append(canvas, text(words));
    const pen = new Pen(canvas);
    pen.clear(width, HEIGHT);
    canvas.style.width = `${width * pen.zoom}px`;
    canvas.style.height = `${HEIGHT * pen.zoom}px`;
    draw(pen);
  }
}
