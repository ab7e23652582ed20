// SPDX-License-Identifier: Apache-2.0

import { arc, placed, polyline } from "./pen.js";

/*
 * An arrow is {from, to, kind, done, lane, weight}. done is the fraction that has been drawn so far, lane separates
 * arrows between the same two nodes, and weight scales the width. The kinds differ in their line and their end as well
 * as in their color. They are listed in drawing order, with the most important last.
 */
const STYLES = {
  exchange: { colour: "--block", width: 1, opacity: 0.22 },
  silent: { colour: "--link", width: 1.3, dash: [2, 5] },
  heard: { colour: "--timeout", width: 1.4, end: "head" },
  redundant: { colour: "--link", width: 1.3, end: "hollow head" },
  source: { colour: "--quiet", width: 2, end: "head" },
  part: { colour: "--block", width: 2.2, dash: [9, 4], end: "head" },
  flying: { colour: "--block", width: 1.5 },
  lost: { colour: "--lost", width: 1.6, end: "cross" },
  missed: { colour: "--lost", width: 2.6, end: "cross" },
  rejected: { colour: "--dead", width: 1.8, end: "barrier" },
  first: { colour: "--block", width: 2.6, end: "head" },
  pulled: { colour: "--pulled", width: 2.8, dash: [3, 4], end: "head" },
};

const KINDS = Object.keys(STYLES);
const SEGMENTS = 20;
const HEAD = "M0 0L-1 .42L-1 -.42Z";

export const inDrawingOrder = (arrows) => [...arrows].sort((a, b) => KINDS.indexOf(a.kind) - KINDS.indexOf(b.kind));

/**
 * Draws an arrow.
 *
 * @param pointAt returns the point at a fraction of the arrow's path
 * @param scale shrinks the arrows on a crowded map
 */
export function drawArrow(pen, pointAt, { kind, done = 1, weight = 1 }, scale = 1) {
  const { colour, width: usualWidth, dash, end, opacity = 1 } = STYLES[kind];
  const width = usualWidth * weight * scale;
  const points = Array.from({ length: SEGMENTS + 1 }, (_, i) => pointAt((done * i) / SEGMENTS));
  const tip = points.at(-1);
  const distance = ({ x, y }) => Math.hypot(tip.x - x, tip.y - y);
  if (end?.endsWith("head")) {
    const length = 6 * scale + 2.6 * width;
    const shaft = points.filter((point) => distance(point) > length);
    const { x, y } = shaft.at(-1) ?? points[0];
    const angle = Math.atan2(tip.y - y, tip.x - x);
    const neck = { x: tip.x - 0.9 * length * Math.cos(angle), y: tip.y - 0.9 * length * Math.sin(angle) };
    const head = placed(HEAD, tip, length, angle);
    pen.stroke(polyline([...shaft, neck]), colour, width, dash);
    pen.fill(head, end === "head" ? colour : "--background");
    pen.stroke(head, colour, 1);
    return;
  }
  pen.faded(opacity, () => pen.stroke(polyline(points), colour, width, dash));
  if (end === "cross") {
    const rest = points.map((_, i) => pointAt(done + ((1 - done) * i) / SEGMENTS));
    pen.faded(0.55, () => pen.stroke(polyline(rest), colour, 1, [2, 4]));
    pen.cross(tip, 6 * scale, "--background", 6 * scale);
    pen.cross(tip, 6 * scale, colour, 3 * scale);
  } else if (end === "barrier") {
    pen.fill(arc(tip, 7.5 * scale), "--background");
    pen.ring(tip, 7.5 * scale, colour, 2.4 * scale);
    pen.stroke(placed("M-.7 .7L.7 -.7", tip, 7.5 * scale), colour, 2.4 * scale);
  }
}
