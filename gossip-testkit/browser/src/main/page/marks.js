// SPDX-License-Identifier: Apache-2.0

import { isPart } from "./copies.js";
import { KINDS } from "./kinds.js";
import { isRefused } from "./messages.js";
import { placed } from "./pen.js";

const REACH = 16;

/** Draws in-flight messages on top of the map, and finds the message at a given point. */
export class Marks {
  #picture;
  /** The points at which messages can be selected: {id, x, y}. */
  #places = [];
  /** The messages that were last drawn as shapes. */
  drawn = [];

  constructor(picture) {
    this.#picture = picture;
  }

  /**
   * @param messages the messages to draw
   * @param arrows the arrows on the map, which already show the fate of their messages
   * @param chosen the ID of the message to highlight
   */
  draw(network, messages, arrows, chosen) {
    const { pen } = this.#picture;
    const byId = new Map(arrows.filter(({ id }) => id).map((arrow) => [arrow.id, arrow]));
    const placeOf = (arrow, done) => this.#picture.way(arrow)?.(done);
    this.#places = [...byId.values()].map((arrow) => ({ id: arrow.id, ...placeOf(arrow, 0.95 * arrow.done) }));
    this.drawn = [];
    for (const message of messages) {
      const hasArrived = network.millis >= message.arrival;
      const place = placeOf(byId.get(message.id) ?? message, network.messages.progress(message));
      if (place && !(hasArrived && (byId.has(message.id) || isPart(message)))) {
        this.#places.unshift({ id: message.id, ...place });
        this.#drawShape(message, place);
        this.drawn.push(message);
        if (hasArrived && message.lost) {
          pen.cross(place, 7, "--lost", 2.5);
        } else if (hasArrived && isRefused(message)) {
          pen.ring(place, 10, "--dead", 2);
          pen.stroke(placed("M-1 1L1 -1", place, 7), "--dead", 2.5);
        }
      }
    }
    const highlighted = this.#places.find(({ id }) => id === chosen);
    if (highlighted) {
      pen.ring(highlighted, 12, "--ink", 2);
    }
  }

  /** Returns the ID of the message on the map that was sent after the given one, or before it, wrapping around. */
  neighborOf(id, isBefore) {
    const ids = this.#places.map((place) => place.id).sort((a, b) => a - b);
    return isBefore ? (ids.findLast((other) => other < id) ?? ids.at(-1)) : (ids.find((other) => other > id) ?? ids[0]);
  }

  /** Returns the ID of the message at a position in CSS pixels, unless a node is closer. */
  at(x, y) {
    const point = this.#picture.pen.pointAt(x, y);
    const distance = (place) => Math.hypot(place.x - point.x, place.y - point.y);
    const reach = Math.min(REACH, this.#picture.distanceTo(this.#picture.nodeAt(x, y), x, y));
    return this.#places.filter((place) => distance(place) <= reach).sort((a, b) => distance(a) - distance(b))[0]?.id;
  }

  #drawShape(message, place) {
    const { pen, radius } = this.#picture;
    const { shape, colour } = KINDS[message.kind];
    const size = Math.max(4.5, Math.min(7, radius * 0.45)) * (isPart(message) ? 0.55 : 1);
    const outline = placed(shape, place, size);
    pen.stroke(outline, "--background", 3);
    pen.fill(outline, colour);
  }
}
