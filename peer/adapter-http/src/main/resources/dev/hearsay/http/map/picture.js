// SPDX-License-Identifier: Apache-2.0

import { arrowsOf, looksOf, remarksOf, sourceOf } from "./appearance.js";
import { drawArrow, inDrawingOrder } from "./arrows.js";
import { LINE, bend, between, distance, labelBox, layout, pointOn } from "./layout.js";
import { drawNode } from "./looks.js";
import { initials, shortNames } from "./names.js";
import { Pen, polyline, rectangle } from "./pen.js";
import { linkedPairs, linksOf, nameOf } from "./state.js";
import { drawPartition } from "./walls.js";

const NAME_LIMITS = [22, 10];
const LANE = 13;
const BAR_WIDTH = 80;

/** In a larger network, walls around scattered nodes would overlap, so each side of a partition moves together. */
export const MAX_SCATTERED = 20;

/** With more links than this, the map becomes unreadable. */
export const MAX_LINKS = 500;

/** Draws the network on a canvas and finds the node at a given point. */
export class Picture {
  pen;
  /** The names of the legend entries (see legend.js) that the last drawing needs. */
  symbols = new Set();
  #layout = { places: new Map() };
  #arranged;
  /** The label of each node, by node ID. */
  #labels = new Map();

  constructor(canvas) {
    this.pen = new Pen(canvas);
  }

  /** The IDs of all nodes, in order around the ellipse. */
  get order() {
    return [...this.#layout.places.keys()];
  }

  /** The radius of the nodes in the pen's units. */
  get radius() {
    return this.#layout.radius;
  }

  /** Returns the distance, in the pen's units, from a position in CSS pixels to the center of a node. */
  distanceTo(id, x, y) {
    const place = this.#layout.places.get(id);
    return place ? distance(place, this.pen.pointAt(x, y)) : Infinity;
  }

  nodeAt(x, y) {
    const reach = Math.max(14, this.#layout.radius + 4);
    const away = (id) => this.distanceTo(id, x, y);
    const nearest = this.order.sort((a, b) => away(a) - away(b))[0];
    return away(nearest) <= reach ? nearest : undefined;
  }

  /**
   * Draws a scene. Only state, spread, and faulty are required.
   *
   * state, channel    the network (see state.js), and the channel whose blocks are shown
   * spread, now       the block that is being traced (see spread.js), and the time of its animation
   * observer          the node whose view is drawn
   * focused, hovered  the nodes that the keyboard and the pointer are on
   * faulty, paused    the sets of nodes that have some fault, and that are paused
   * forger            the node that forges messages
   * partitions        a list of {nodes, isHealed}
   * arrows            the arrows to draw (see arrows.js) in place of the links and the block's first copies
   * timeouts          {member, left: ID -> the remaining fraction of that node's timeout for the member, seconds}. If
   *                   seconds, the length of the timeout, is given, each node shows its remaining seconds.
   * notes             ID -> a list of {text, colour, isBold, bar}, shown below a node's name in place of the usual
   *                   remark. bar is a fraction that is drawn behind the text.
   * noteLines         the greatest number of lines in a note. A crowded map shows only the first.
   * speech            {from, text}: what a node says, shown in a speech bubble
   * isPlain           whether the picture is about something other than the spread of a block or heartbeat
   * hidesDoubts       whether to leave out that running nodes have been declared dead
   * sourceName        where published blocks come from
   */
  draw(scene) {
    this.pen.clear();
    this.symbols.clear();
    this.#arrange(scene);
    const arrows = arrowsOf(scene);
    if (!scene.arrows?.length) {
      this.#drawLinks(scene, arrows.length > 0);
    }
    for (const partition of scene.partitions ?? []) {
      drawPartition(this.pen, this.#layout, partition);
      this.symbols.add(partition.isHealed ? "healed" : "partition");
    }
    inDrawingOrder(arrows).forEach((arrow) => this.#drawArrow(arrow));
    this.#drawSource(sourceOf(scene));
    if (scene.speech) {
      this.#drawSpeech(scene.speech);
    }
    this.#layout.places.forEach((place, id) => this.#drawNode(scene, id, place));
    this.#layout.places.forEach((place, id) => this.#drawLabel(scene, id, place));
  }

  /**
   * Lays out the nodes if they or the canvas have changed. If the labels do not fit, abbreviates the names,
   * and as a last resort leaves out the remarks.
   */
  #arrange({ state, noteLines = 1, partitions = [] }) {
    const { width, height } = this.pen;
    const sideOf = (id) => (state.nodes.size > MAX_SCATTERED ? partitions.map((one) => one.nodes.has(id)).join() : "");
    const nodes = [...state.nodes.values()].map((node) => ({
      ...node,
      name: nameOf(state, node.id),
      side: sideOf(node.id),
    }));
    const arranged = JSON.stringify([width, height, nodes, noteLines]);
    if (arranged === this.#arranged) {
      return;
    }
    this.#arranged = arranged;
    const names = nodes.map((node) => node.name);
    const shortest = initials(names);
    const choices = [
      ...NAME_LIMITS.map((limit) => [shortNames(names, limit), 1 + noteLines]),
      [shortest, 1 + noteLines],
      [shortest, 1],
    ];
    for (const [labels, lines] of choices) {
      const labelled = nodes.map((node, i) => ({ ...node, name: labels[i] }));
      this.#labels = new Map(labelled.map((node) => [node.id, node.name]));
      this.#layout = layout(labelled, width, height, (text) => this.pen.widthOf(text), lines);
      if (this.#layout.labels !== "none") {
        return;
      }
    }
  }

  /**
   * Draws the links, which get fainter as their number grows. If there is an observer, draws only its links. If there
   * are too many links, draws only the links of the hovered or focused node.
   */
  #drawLinks({ state, observer, focused, hovered }, isBehindArrows) {
    const { places, centre } = this.#layout;
    const all = linkedPairs(state).filter((pair) => pair.every((id) => places.has(id)));
    const node = observer ?? (all.length > MAX_LINKS ? (hovered ?? focused ?? "none") : undefined);
    const pairs = node ? [...linksOf(state, node)].map((peer) => [node, peer]) : all;
    const path = new Path2D();
    for (const [from, to] of pairs.map((pair) => pair.map((id) => places.get(id)))) {
      const inner = bend(from, to, centre);
      path.moveTo(from.x, from.y);
      path.quadraticCurveTo(inner.x, inner.y, to.x, to.y);
      this.symbols.add("link");
    }
    const opacity = node ? 0.7 : Math.max(0.15, Math.min(isBehindArrows ? 0.35 : 0.5, 30 / pairs.length));
    this.pen.faded(opacity, () => this.pen.stroke(path, "--link", 1));
  }

  get #arrowScale() {
    return Math.max(0.55, Math.min(1, this.radius / 14));
  }

  #drawArrow(arrow) {
    const way = this.way(arrow);
    if (way) {
      drawArrow(this.pen, way, arrow, this.#arrowScale);
      this.symbols.add(arrow.kind);
    }
  }

  /**
   * Returns the curve from the edge of one node to the edge of another, as a function from a fraction to a point. Each
   * direction keeps to its own side. Returns undefined if either node is missing.
   */
  way({ from: fromId, to: toId, lane = 0 }) {
    const { places, centre } = this.#layout;
    const [from, to] = [places.get(fromId), places.get(toId)];
    if (!from || !to || from === to) {
      return undefined;
    }
    const aside = (LANE * this.#arrowScale * (1 + 2 * lane)) / distance(from, to);
    const { x, y } = bend(from, to, centre, 3.4 * this.radius);
    return this.#trimmed(from, { x: x - aside * (to.y - from.y), y: y + aside * (to.x - from.x) }, to);
  }

  #trimmed(from, inner, to) {
    const edge = (end) => Math.min(0.4, (1.4 * this.radius) / (2 * distance(inner, end)));
    const [begin, end] = [edge(from), 1 - 1.08 * edge(to)];
    return (part) => pointOn(from, inner, to, begin + part * (end - begin));
  }

  /**
   * Draws the block's source as a box. With a single publisher, the box is in the nearest corner, because arrows cross
   * the center. If each organization has a publisher, the center is free, because blocks do not leave their organization.
   */
  #drawSource({ name, nodes }) {
    const { places, centre } = this.#layout;
    const targets = nodes.map((id) => places.get(id)).filter((place) => place);
    if (targets.length === 0) {
      return;
    }
    const half = { x: this.pen.widthOf(name, true) / 2 + 8, y: 12 };
    const reach = Math.max(...[...places.values()].map(({ x }) => Math.abs(x - centre.x))) + 40;
    const side = { x: targets[0].x > centre.x + 1 ? 1 : -1, y: targets[0].y > centre.y + 1 ? 1 : -1 };
    const corner = {
      x: centre.x + side.x * Math.min(reach, centre.x - half.x - 2),
      y: centre.y + side.y * (centre.y - half.y - 4),
    };
    const box = targets.length > 1 ? centre : corner;
    for (const target of targets) {
      const way = (part) => between(box, target, part * (1 - (this.radius + 7) / distance(box, target)));
      drawArrow(this.pen, way, { kind: "source" }, this.#arrowScale);
    }
    this.#drawBox(name, box, half, "--quiet");
  }

  /** Draws a speech bubble between a node and the center. */
  #drawSpeech({ from, text }) {
    const { places, centre } = this.#layout;
    const place = places.get(from);
    if (place) {
      const box = between(place, centre, 0.6);
      const tip = between(place, box, (this.radius + 3) / distance(place, box));
      const across = { x: (9 * (box.y - tip.y)) / distance(tip, box), y: (9 * (tip.x - box.x)) / distance(tip, box) };
      const base = [1, -1].map((side) => ({ x: box.x + side * across.x, y: box.y + side * across.y }));
      this.pen.fill(polyline([tip, ...base]), "--ink");
      this.#drawBox(text, box, { x: this.pen.widthOf(text, true) / 2 + 10, y: 14 }, "--ink");
    }
  }

  #drawBox(text, { x, y }, half, colour) {
    this.pen.fill(rectangle(x - half.x, y - half.y, 2 * half.x, 2 * half.y), colour);
    this.pen.text(text, { x, y: y + 1 }, "--background", { isBold: true, hasHalo: false });
  }

  #drawNode(scene, id, place) {
    const looks = looksOf(scene, id);
    drawNode(this.pen, place, this.radius, looks);
    if (id === scene.observer || id === scene.focused) {
      this.pen.ring(place, this.radius + 12, "--ink", 2, { dash: id === scene.observer ? [] : [2, 2] });
    }
    const { body, icon, isDoubted, isFaulty, timeout } = looks;
    const isEmptyAnyway = body === "empty" && !scene.spread.block;
    const fault = icon === "paused" ? "paused" : isFaulty && "faulty";
    [!isEmptyAnyway && body, fault, isDoubted && "doubted", timeout !== undefined && "timeout"]
      .filter((symbol) => symbol)
      .forEach((symbol) => this.symbols.add(symbol));
  }

  #drawLabel(scene, id, place) {
    const { pen } = this;
    const { labels, radius } = this.#layout;
    const name = this.#labels.get(id);
    const isBold = [scene.observer, scene.focused, scene.hovered, scene.timeouts?.member].includes(id);
    if (labels === "beside") {
      const lines = [{ text: name, colour: "--ink", isBold }, ...remarksOf(scene, id)].slice(0, this.#layout.lines);
      const { top, anchor, align } = labelBox(place, radius, pen.widthOf(name), lines.length);
      lines.forEach((line, i) => this.#drawWithin(line, anchor, top + 8 + i * LINE, align));
    } else if (labels === "turned") {
      const leftwards = place.normal.x < 0;
      pen.context.save();
      pen.context.translate(place.x + place.normal.x * (radius + 9), place.y + place.normal.y * (radius + 9));
      pen.context.rotate(Math.atan2(place.normal.y, place.normal.x) + (leftwards ? Math.PI : 0));
      pen.text(name, { x: 0, y: 0 }, "--ink", { align: leftwards ? "right" : "left", size: 11, isBold });
      pen.context.restore();
    } else if (isBold) {
      const y = place.y + (place.normal.y < 0 ? -1 : 1) * (radius + 18);
      this.#drawWithin({ text: name, colour: "--ink" }, place.x, y, "center");
    }
  }

  /** Draws text, shifting it inward if it would be clipped at the edge of the canvas. */
  #drawWithin({ text, colour = "--quiet", isBold, bar }, x, y, align) {
    const { pen } = this;
    const hasBar = bar !== undefined;
    const width = Math.max(hasBar ? BAR_WIDTH : 0, pen.widthOf(text, isBold));
    const wanted = x - { center: width / 2, left: 0, right: width }[align];
    const left = Math.max(0, Math.min(pen.width - width, wanted));
    if (hasBar) {
      pen.faded(0.6, () => pen.fill(rectangle(left, y - 7.5, width, 14), "--line"));
      pen.faded(0.45, () => pen.fill(rectangle(left, y - 7.5, bar * width, 14), "--block"));
    }
    pen.text(text, { x: left + width / 2, y }, colour, { isBold, hasHalo: !hasBar });
  }
}
