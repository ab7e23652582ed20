// SPDX-License-Identifier: Apache-2.0

import { bend, between, labelBox, layout, pointOn } from "./layout.js";
import { shortNames } from "./names.js";
import { arrivalText, condition, doubtText, leads, linkedPairs, nameOf, opinion, opinions } from "./state.js";
import { symbolOf } from "./symbols.js";

const NAME_LIMITS = [22, 10];

/** With more links than this, the map becomes unreadable. */
export const MAX_LINKS = 500;

/** Draws the network on a canvas and finds the node at a given point. */
export class Picture {
  #canvas;
  #context;
  #colours;
  #layout = { places: new Map() };
  #arranged;
  /** The label of each node, by node ID. */
  #labels = new Map();

  constructor(canvas) {
    this.#canvas = canvas;
    this.#context = canvas.getContext("2d");
  }

  /** The IDs of all nodes, in order around the ellipse. */
  get order() {
    return [...this.#layout.places.keys()];
  }

  /** The radius of the nodes in pixels. */
  get radius() {
    return this.#layout.radius;
  }

  /** Returns the distance from a point to the center of a node. */
  distanceTo(id, x, y) {
    const place = this.#layout.places.get(id);
    return place ? Math.hypot(place.x - x, place.y - y) : Infinity;
  }

  nodeAt(x, y) {
    const reach = Math.max(14, this.#layout.radius + 4);
    const distance = (id) => this.distanceTo(id, x, y);
    const nearest = this.order.sort((a, b) => distance(a) - distance(b))[0];
    return distance(nearest) <= reach ? nearest : undefined;
  }

  /**
   * @param scene {state, channel, spread, now, observer, focused, hovered, faulty, notes}. observer is the node whose
   *     view is drawn, if any. spread is the path of a block. Only the observer's hops are drawn, unless
   *     spread.isWhole is set. faulty contains the nodes that currently have a fault. The optional notes (ID -> text)
   *     are shown next to nodes in place of their peers' opinions.
   */
  draw(scene) {
    this.#prepare(scene.state);
    const { places } = this.#layout;
    this.#drawLinks(scene);
    this.#drawHops(scene);
    for (const [id, place] of places) {
      this.#drawNode(scene, id, place);
    }
    for (const [id, place] of places) {
      this.#drawLabel(scene, id, place);
    }
  }

  /** Adapts to changes in the canvas size, the page colors, and the set of nodes. */
  #prepare(state) {
    const { clientWidth: width, clientHeight: height } = this.#canvas;
    const scale = window.devicePixelRatio;
    if (this.#canvas.width !== Math.round(width * scale) || this.#canvas.height !== Math.round(height * scale)) {
      this.#canvas.width = Math.round(width * scale);
      this.#canvas.height = Math.round(height * scale);
    }
    this.#context.setTransform(scale, 0, 0, scale, 0, 0);
    this.#context.clearRect(0, 0, width, height);
    this.#colours = getComputedStyle(this.#canvas);
    this.#context.font = `12px ${this.#colours.fontFamily}`;
    const nodes = [...state.nodes.values()].map((node) => ({ ...node, name: nameOf(state, node.id) }));
    const arranged = JSON.stringify([width, height, nodes]);
    if (arranged !== this.#arranged) {
      this.#arranged = arranged;
      this.#arrange(nodes, width, height);
    }
  }

  /** Lays out the nodes, abbreviating their names if the full names do not fit. */
  #arrange(nodes, width, height) {
    const names = nodes.map((node) => node.name);
    for (const limit of NAME_LIMITS) {
      const labels = shortNames(names, limit);
      const labelled = nodes.map((node, i) => ({ ...node, name: labels[i] }));
      this.#labels = new Map(labelled.map((node) => [node.id, node.name]));
      this.#layout = layout(labelled, width, height, (text) => this.#context.measureText(text).width);
      if (this.#layout.labels !== "none") {
        return;
      }
    }
  }

  #colour(name) {
    return this.#colours.getPropertyValue(name);
  }

  /**
   * Draws the links, which get fainter as their number grows. If there is an observer, draws only its links. If there
   * are too many links, draws only the links of the hovered or focused node.
   */
  #drawLinks({ state, observer, focused, hovered }) {
    const all = linkedPairs(state);
    const node = observer ?? (all.length > MAX_LINKS ? (hovered ?? focused ?? "none") : undefined);
    const pairs = node ? all.filter((pair) => pair.includes(node)) : all;
    this.#context.globalAlpha = node ? 0.7 : Math.max(0.15, Math.min(0.6, 40 / pairs.length));
    this.#context.strokeStyle = this.#colour("--link");
    this.#context.lineWidth = 1;
    for (const [from, to] of pairs) {
      this.drawWay(from, to, 1);
    }
    this.#context.globalAlpha = 1;
  }

  /** Draws the block's path, with a dot on each hop that is in progress. */
  #drawHops({ spread, now, observer }) {
    const context = this.#context;
    context.strokeStyle = context.fillStyle = this.#colour("--block");
    context.lineWidth = Math.min(2.5, this.#layout.radius / 6);
    for (const [node, { from, route }] of spread.block?.arrivals ?? []) {
      const done = spread.progress(node, now);
      if (from && done > 0 && (!observer || spread.isWhole || observer === node || observer === from)) {
        context.setLineDash(route === "pulled" ? [3, 4] : []);
        const head = this.drawWay(from, node, done);
        if (head && done < 1) {
          context.beginPath();
          context.arc(head.x, head.y, 2 + this.#layout.radius / 5, 0, 2 * Math.PI);
          context.fill();
        }
      }
    }
    context.setLineDash([]);
  }

  /**
   * Draws the given fraction of the curve between two nodes and returns its end point, or undefined if either node is
   * missing.
   */
  drawWay(fromId, toId, part) {
    const way = this.#way(fromId, toId);
    if (!way) {
      return undefined;
    }
    const turn = between(way.from, way.inner, part);
    const head = pointOn(way.from, way.inner, way.to, part);
    this.#context.beginPath();
    this.#context.moveTo(way.from.x, way.from.y);
    this.#context.quadraticCurveTo(turn.x, turn.y, head.x, head.y);
    this.#context.stroke();
    return head;
  }

  /** Converts progress measured between the edges of two nodes (`done`) to progress between their centers. */
  partOfWay(fromId, toId, done) {
    const way = this.#way(fromId, toId);
    const edge = way ? Math.min(0.4, (this.radius + 6) / Math.hypot(way.to.x - way.from.x, way.to.y - way.from.y)) : 0;
    return edge + done * (1 - 2 * edge);
  }

  /** Returns the point at the given fraction of the curve between two nodes, or undefined if either node is missing. */
  pointOnWay(fromId, toId, part) {
    const way = this.#way(fromId, toId);
    return way && pointOn(way.from, way.inner, way.to, part);
  }

  #way(fromId, toId) {
    const { places, centre } = this.#layout;
    const [from, to] = [places.get(fromId), places.get(toId)];
    return from && to && { from, inner: bend(from, to, centre), to };
  }

  #drawNode(scene, id, { x, y }) {
    const context = this.#context;
    const { radius } = this.#layout;
    const { colour, shape } = symbolOf(scene.state.nodes.get(id).organization);
    const looks = appearance(scene, id);
    const outline = new Path2D();
    outline.addPath(new Path2D(shape), new DOMMatrix([radius, 0, 0, radius, x, y]));
    context.fillStyle = looks.filled ? this.#colour(colour) : this.#colour("--background");
    context.strokeStyle = this.#colour(looks.filled ? "--quiet" : colour);
    context.lineWidth = looks.filled ? 1 : 1.5;
    context.setLineDash(looks.dashed ? [2, 3] : []);
    context.fill(outline);
    context.stroke(outline);
    context.setLineDash([]);
    if (looks.crossed) {
      this.#drawCross(x, y, radius);
    }
    if (looks.doubted) {
      this.#drawRing(x, y, radius + 4, "--dead", [4, 3]);
    }
    if (scene.faulty.has(id)) {
      this.#drawRing(x, y, radius + 7.5, "--fault", []);
    }
    if (id === scene.observer || id === scene.focused) {
      this.#drawRing(x, y, radius + 11, "--ink", id === scene.observer ? [] : [2, 2]);
    }
    const height = heightShown(scene, id);
    if (radius >= 11 && looks.filled && height !== undefined) {
      context.fillStyle = this.#colour("--on-node");
      context.textAlign = "center";
      context.textBaseline = "middle";
      context.fillText(height, x, y + 1, 2 * radius - 4);
    }
  }

  #drawCross(x, y, radius) {
    const context = this.#context;
    const arm = radius * 0.9;
    context.strokeStyle = this.#colour("--dead");
    context.lineWidth = Math.max(2, radius / 5);
    context.beginPath();
    context.moveTo(x - arm, y - arm);
    context.lineTo(x + arm, y + arm);
    context.moveTo(x + arm, y - arm);
    context.lineTo(x - arm, y + arm);
    context.stroke();
  }

  #drawRing(x, y, radius, colour, dash) {
    this.#context.strokeStyle = this.#colour(colour);
    this.#context.lineWidth = 2;
    this.#context.setLineDash(dash);
    this.#context.beginPath();
    this.#context.arc(x, y, radius, 0, 2 * Math.PI);
    this.#context.stroke();
    this.#context.setLineDash([]);
  }

  #drawLabel(scene, id, place) {
    const context = this.#context;
    const { labels, radius } = this.#layout;
    const name = this.#labels.get(id);
    const pointedAt = [scene.observer, scene.focused, scene.hovered].includes(id);
    context.fillStyle = this.#colour("--ink");
    context.textBaseline = "middle";
    if (labels === "beside") {
      const box = labelBox(place, radius, context.measureText(name).width);
      context.textAlign = Math.abs(place.normal.x) < 0.35 ? "center" : place.normal.x > 0 ? "left" : "right";
      const x = { center: place.x, left: box.left, right: box.right }[context.textAlign];
      context.fillText(name, x, box.middle - 7);
      context.fillStyle = this.#colour("--quiet");
      this.#drawWithin(remark(scene, id), x, box.middle + 8);
    } else if (labels === "turned") {
      const leftwards = place.normal.x < 0;
      context.save();
      context.translate(place.x + place.normal.x * (radius + 9), place.y + place.normal.y * (radius + 9));
      context.rotate(Math.atan2(place.normal.y, place.normal.x) + (leftwards ? Math.PI : 0));
      context.textAlign = leftwards ? "right" : "left";
      context.font = context.font.replace("12px", pointedAt ? "bold 12px" : "11px");
      context.fillText(name, 0, 0);
      context.restore();
    } else if (pointedAt) {
      const half = context.measureText(name).width / 2;
      context.textAlign = "center";
      const x = Math.max(half + 2, Math.min(this.#canvas.clientWidth - half - 2, place.x));
      context.fillText(name, x, place.y + (place.normal.y < 0 ? -1 : 1) * (radius + 18));
    }
  }

  /** Draws text, shifting it inward if it would be clipped at the edge of the canvas. */
  #drawWithin(text, x, y) {
    const { width } = this.#context.measureText(text);
    const least = { center: width / 2, left: 0, right: width }[this.#context.textAlign];
    const most = this.#canvas.clientWidth - width + least;
    this.#context.fillText(text, Math.max(least, Math.min(most, x)), y);
  }
}

/** Returns how to draw a node, based on the observer's view or on the combined view of all nodes. */
function appearance({ state, observer, notes }, id) {
  const seen = observer ? opinion(state, observer, id) : condition(state, id);
  return {
    filled: ["self", "running", "alive", "disputed"].includes(seen),
    crossed: ["stopped", "dead"].includes(seen),
    dashed: seen === "unknown",
    doubted: seen === "disputed" || (seen === "running" && !notes?.has(id) && opinions(state, id).dead.length > 0),
  };
}

/** Whether a node has the block, but the animation of the hop to that node has not finished yet. */
function isOnItsWay({ spread, now }, id) {
  return Boolean(spread.block?.arrivals.has(id)) && spread.progress(id, now) < 1;
}

/** Returns the ledger height, excluding a block whose arrival is still being animated. */
function heightShown(scene, id) {
  const { state, channel, spread } = scene;
  const height = state.views.get(id)?.heights.get(channel);
  const { number } = spread.block ?? {};
  return height === number + 1 && isOnItsWay(scene, id) ? number : height;
}

function remark(scene, id) {
  const { state, channel, observer, spread } = scene;
  const seen = observer ? opinion(state, observer, id) : condition(state, id);
  if (["stopped", "dead", "unknown", "disputed"].includes(seen)) {
    return seen;
  }
  const note = observer ? undefined : scene.notes?.get(id);
  if (note) {
    return note;
  }
  const doubts = observer || note === "" ? 0 : opinions(state, id).dead.length;
  if (doubts > 0) {
    return doubtText(doubts);
  }
  const arrival = isOnItsWay(scene, id) ? "" : arrivalText(state, spread.block, id);
  if (leads(state, id, channel)) {
    return ["leader", arrival].filter((text) => text && text !== "published").join(", ");
  }
  return arrival;
}
