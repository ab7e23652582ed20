// SPDX-License-Identifier: Apache-2.0

/*
 * Nodes are arranged on an ellipse, grouped by organization and sorted by name, so they move only when a new node is
 * discovered, or when a large network is partitioned. Links are drawn as curves through the empty interior.
 */

export const LINE = 15;
const MIN_LINES = 2;
const MIN_LABEL_WIDTH = 70;
const MIN_REMARK_WIDTH = 52;
const MAX_REMARK_WIDTH = 125;
const MAX_ASPECT = 1.5;
const MAX_NARROW_ASPECT = 2.2;

/** A label that leans outward begins this far inside its node's center. */
const INSET = 12;

/** Up to this many nodes keep upright labels even if that makes the ellipse narrow, or leaves no room for remarks. */
const FEW = 10;

/** On a map that is narrower than this, labels at the sides would leave little room for the links. */
const NARROW = 560;
const SAMPLES = 720;
export const byName = new Intl.Collator("en", { numeric: true }).compare;

/** A remark below a name needs room even if the name is short. */
const minLabelWidth = (lines) => (lines > 1 ? MIN_LABEL_WIDTH : 0);

/**
 * Computes the positions of all nodes.
 *
 * @param nodes a list of {id, name, organization, side}, where name is the label to display. Nodes with the same side
 *     are placed next to each other.
 * @param widthOf returns the width of a string in pixels
 * @param lines the number of lines that each label should have. The result has fewer if they do not fit. With 1, no room
 *     is kept for remarks.
 * @return {centre, radius, labels, lines, places: ID -> {x, y, normal, lean}}, with places in order around the ellipse.
 *     normal points from a node toward its label. lean is -1 or 1 if a label above or below its node extends to the left
 *     or the right, away from the arrows. labels is "beside" (horizontal), "turned" (rotated), or "none".
 */
export function layout(nodes, width, height, widthOf, lines = MIN_LINES) {
  const ordered = [...nodes].sort((a, b) =>
    ["side", "organization", "name", "id"].reduce((order, key) => order || byName(a[key] ?? "", b[key] ?? ""), 0),
  );
  const longest = Math.max(0, ...ordered.map((node) => widthOf(node.name)));
  const minLines = Math.min(lines, MIN_LINES);
  const centre = { x: width / 2, y: height / 2 };
  const maxAspect = width < NARROW ? MAX_NARROW_ASPECT : MAX_ASPECT;
  const ring = (labels, marginX, marginY) => {
    const y = Math.max(20, centre.y - marginY);
    const radii = { x: Math.max(20, Math.min(centre.x - marginX, maxAspect * y)), y };
    const { spacing, places } = around(ordered, centre, radii);
    return { centre, labels, places, spacing, radius: Math.max(3, Math.min(17, spacing * 0.36, radii.x / 4)) };
  };
  for (let count = lines; count >= minLines && width < NARROW; count--) {
    const stacked = ring("beside", Math.max(longest, minLabelWidth(count)) + 2, count * LINE + 31);
    for (const place of stacked.places.values()) {
      place.normal = { x: 0, y: place.y < centre.y - stacked.radius ? -1 : 1 };
      place.lean = Math.abs(place.x - centre.x) > stacked.radius ? Math.sign(place.x - centre.x) : 0;
    }
    if (!overlap(ordered, stacked, widthOf, count)) {
      return { ...stacked, lines: count };
    }
  }
  const remarkWidth = lines > 1 ? Math.max(MIN_REMARK_WIDTH, Math.min(MAX_REMARK_WIDTH, (width - NARROW) / 2)) : 0;
  const hasRoomBeside = centre.x - longest - 35 >= (ordered.length > FEW ? 100 : 60);
  for (let count = lines; count >= minLines && hasRoomBeside; count--) {
    const beside = ring("beside", Math.max(longest, remarkWidth) + 35, count * LINE + 31);
    if (!overlap(ordered, beside, widthOf, count)) {
      return { ...beside, lines: count };
    }
  }
  const turned = ring("turned", longest + 24, longest + 24);
  const hasRoomTurned = turned.spacing >= 11 && centre.x - longest - 24 >= 100 && centre.y - longest - 24 >= 50;
  return hasRoomTurned && (ordered.length > FEW || lines === 1) ? turned : ring("none", 40, 40);
}

/** Spaces nodes evenly around an ellipse, leaving one empty slot between organizations. */
function around(ordered, centre, radii) {
  const startsOrganization = (node, i) => node.organization !== ordered.at(i - 1).organization;
  const gaps = ordered.filter(startsOrganization).length;
  const lengths = [0];
  const pointAt = (sample) => {
    const angle = (sample / SAMPLES) * 2 * Math.PI - Math.PI / 2;
    return { x: centre.x + radii.x * Math.cos(angle), y: centre.y + radii.y * Math.sin(angle) };
  };
  for (let i = 1; i <= SAMPLES; i++) {
    const [from, to] = [pointAt(i - 1), pointAt(i)];
    lengths.push(lengths[i - 1] + Math.hypot(to.x - from.x, to.y - from.y));
  }
  const spacing = lengths[SAMPLES] / Math.max(1, ordered.length + gaps);
  const places = new Map();
  let slot = gaps > 0 ? -0.5 : 0;
  let sample = 0;
  ordered.forEach((node, i) => {
    slot += gaps > 0 && startsOrganization(node, i) ? 1 : 0;
    while (sample < SAMPLES && lengths[sample] < slot * spacing) {
      sample++;
    }
    slot++;
    const place = pointAt(sample);
    const [nx, ny] = [(place.x - centre.x) / radii.x ** 2, (place.y - centre.y) / radii.y ** 2];
    const length = Math.hypot(nx, ny);
    places.set(node.id, { ...place, normal: { x: nx / length, y: ny / length } });
  });
  return { spacing, places };
}

/** Returns the bounding box of the label next to a node, and the alignment of its lines. */
export function labelBox(place, radius, textWidth, lines = MIN_LINES) {
  const { x, y, normal, lean = 0 } = place;
  const away = radius + 14;
  const half = (lines * LINE) / 2;
  const upright = Math.abs(normal.x) < 0.35;
  const side = upright ? lean : Math.sign(normal.x);
  const anchor = x + side * (upright ? -INSET : away);
  const left = anchor - ((1 - side) * textWidth) / 2;
  const middle = upright ? y + Math.sign(normal.y) * (away + half - 5) : y + normal.y * away;
  const align = ["right", "center", "left"][side + 1];
  return { left, right: left + textWidth, top: middle - half, bottom: middle + half, anchor, align };
}

/** Whether any label touches another label or a node. */
function overlap(ordered, { places, radius }, widthOf, lines) {
  const boxes = ordered.map(({ id, name }) =>
    labelBox(places.get(id), radius, Math.max(minLabelWidth(lines), widthOf(name)), lines),
  );
  const nodes = [...places.values()].map(({ x, y }) => ({
    left: x - radius,
    right: x + radius,
    top: y - radius,
    bottom: y + radius,
  }));
  const meet = (a, b) => a.left < b.right + 4 && b.left < a.right + 4 && a.top < b.bottom && b.top < a.bottom;
  return boxes.length > 60 || boxes.some((a, i) => [...boxes.slice(i + 1), ...nodes].some((b) => meet(a, b)));
}

/**
 * Returns the control point of the curve between two nodes. The farther apart they are, the closer it is to the center.
 *
 * @param minDepth the least distance to move toward the center, which leaves room for an arrow between neighbors
 */
export function bend(from, to, centre, minDepth = 0) {
  const middle = between(from, to, 0.5);
  const apart = distance(from, to) / Math.hypot(centre.x, centre.y);
  return between(
    middle,
    centre,
    Math.min(0.4, Math.max(apart * 0.6, minDepth / Math.max(1, distance(middle, centre)))),
  );
}

export const distance = (from, to) => Math.hypot(to.x - from.x, to.y - from.y);

export function pointOn(from, inner, to, part) {
  const a = between(from, inner, part);
  return between(a, between(inner, to, part), part);
}

export function between(from, to, part) {
  return { x: from.x + (to.x - from.x) * part, y: from.y + (to.y - from.y) * part };
}
