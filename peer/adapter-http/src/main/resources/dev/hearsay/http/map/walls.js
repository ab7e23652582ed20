// SPDX-License-Identifier: Apache-2.0

import { between, distance, pointOn } from "./layout.js";
import { polyline } from "./pen.js";

/* A partition is drawn as a jagged wall around each group of neighboring nodes on one of its sides. */

const TOOTH = 9;
const OVERHANG = 34;

/** @param partition {nodes: the IDs on one side, isHealed} */
export function drawPartition(pen, { places, centre, labels }, { nodes, isHealed }) {
  const order = [...places.keys()];
  const isMinority = 2 * order.filter((id) => nodes.has(id)).length <= order.length;
  const isInside = (i) => nodes.has(order.at(i % order.length)) === isMinority;
  const gapBefore = (i) =>
    between(places.get(order.at((i - 1) % order.length)), places.get(order[i % order.length]), 0.5);
  for (const first of [...order.keys()].filter((i) => isInside(i) && !isInside(i - 1))) {
    let count = 1;
    while (isInside(first + count)) {
      count++;
    }
    const points = wallAround(gapBefore(first), gapBefore(first + count), centre, count / order.length);
    drawWall(pen, points, isHealed);
    if (count >= order.length / 4 && labels !== "turned") {
      const { x, y } = points[0];
      pen.text(isHealed ? "healed" : "partition", { x, y: y + (y < centre.y ? -9 : 9) }, "--fault", { isBold: true });
    }
  }
}

/** Returns a path from one gap in the ellipse to another. The more nodes it encloses, the deeper it reaches. */
function wallAround(from, to, centre, share) {
  const outside = (gap) => between(centre, gap, 1 + OVERHANG / Math.max(1, distance(centre, gap)));
  const inner = between(between(from, to, 0.5), centre, Math.min(1, 0.45 + 2 * share));
  return [outside(from), ...Array.from({ length: 61 }, (_, i) => pointOn(from, inner, to, i / 60)), outside(to)];
}

/** Draws a zigzag line along the points. */
export function drawWall(pen, points, isHealed) {
  const teeth = [];
  let ahead = 0;
  for (const [i, to] of points.slice(1).entries()) {
    const from = points[i];
    const length = distance(from, to);
    for (; ahead < length; ahead += TOOTH) {
      const { x, y } = between(from, to, ahead / length);
      const side = (teeth.length % 2 === 0 ? 4 : -4) / length;
      teeth.push({ x: x + side * (to.y - from.y), y: y - side * (to.x - from.x) });
    }
    ahead -= length;
  }
  pen.stroke(polyline(teeth), "--fault", isHealed ? 1.3 : 3.5, isHealed ? [3, 3] : []);
}
