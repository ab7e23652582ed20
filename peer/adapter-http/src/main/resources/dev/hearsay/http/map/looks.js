// SPDX-License-Identifier: Apache-2.0

import { placed } from "./pen.js";
import { HEART } from "./symbols.js";

/*
 * A node's looks are {colour, shape, body, icon, number, timeout, seconds, isDoubted, isFaulty}:
 *
 * colour, shape  the symbol of the node's organization
 * body           "full" if the node has the block, "empty" if it does not, "plain" if the picture is not about a block,
 *                or "dead", "unknown", or "forging"
 * icon, number   what is shown inside the node: "paused", "heartbeat", or the number of its latest block
 * timeout        the remaining fraction of the timeout that the node keeps for the selected member
 * seconds        the same in seconds, shown inside the node in place of the icon or number
 */

const ICONS = {
  paused: "M-.48 -.52H-.14V.52H-.48ZM.14 -.52H.48V.52H.14Z",
  heartbeat: HEART,
};
const MASK =
  "M-.9 -.35Q0 -.6 .9 -.35Q.9 .45 .4 .42Q.15 .4 0 .18Q-.15 .4 -.4 .42Q-.9 .45 -.9 -.35Z" +
  "M-.66 -.12Q-.35 -.2 -.18 .06Q-.55 .28 -.66 -.12ZM.66 -.12Q.35 -.2 .18 .06Q.55 .28 .66 -.12Z";
export const MIN_NUMBER_RADIUS = 9;

export function drawNode(pen, place, radius, looks) {
  drawBody(pen, place, radius, looks);
  const { body, icon, number, timeout, seconds, isDoubted, isFaulty } = looks;
  const ink = body === "full" ? "--on-node" : "--ink";
  const inscribe = (text, colour) =>
    pen.text(text, { x: place.x, y: place.y + 1 }, colour, { isBold: true, hasHalo: false, maxWidth: 2 * radius - 5 });
  if (body === "dead") {
    pen.cross(place, radius * 0.85, "--dead", Math.max(2, radius / 4.5));
  } else if (body === "forging") {
    pen.fill(placed(MASK, place, radius * 0.95), "--background");
  } else if (seconds !== undefined && radius >= MIN_NUMBER_RADIUS) {
    inscribe(`${seconds} s`, seconds === 0 ? "--dead" : ink);
  } else if (icon) {
    pen.fill(placed(ICONS[icon], place, icon === "paused" ? radius : radius / 2), ink);
  } else if (number > 0 && radius >= MIN_NUMBER_RADIUS) {
    inscribe(number, ink);
  }
  const gap = Math.min(4.5, 1.5 + radius / 4);
  if (timeout !== undefined) {
    pen.ring(place, radius + gap, "--line", gap - 1);
    pen.ring(place, radius + gap, "--timeout", gap - 1, { part: timeout });
  }
  if (isDoubted) {
    pen.ring(place, radius + (timeout === undefined ? gap : 2 * gap), "--dead", 2, { dash: [4, 3] });
  }
  if (isFaulty) {
    pen.ring(place, radius + (isDoubted ? gap + 3.5 : gap), "--fault", 2);
  }
}

function drawBody(pen, place, radius, { colour, shape, body }) {
  const outline = placed(shape, place, radius);
  pen.fill(outline, { full: colour, plain: "--line", forging: "--ink" }[body] ?? "--background");
  if (body === "empty") {
    pen.faded(0.14, () => pen.fill(outline, colour));
  }
  pen.stroke(outline, "--quiet", 1.2, body === "unknown" ? [2, 3] : []);
}
