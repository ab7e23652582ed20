// SPDX-License-Identifier: Apache-2.0

import { KINDS } from "./kinds.js";
import { isRefused } from "./messages.js";

const REACH = 16;

/** Draws in-flight messages on top of the map. */
export class Marks {
  #canvas;
  #context;
  #picture;
  /** The position at which each message was last drawn: {id, x, y}. */
  #places = [];

  constructor(canvas, picture) {
    this.#canvas = canvas;
    this.#context = canvas.getContext("2d");
    this.#picture = picture;
  }

  /** @param chosen the ID of the message to highlight */
  draw(messages, millis, chosen) {
    const colours = getComputedStyle(this.#canvas);
    this.#places = [];
    for (const message of messages) {
      const { shape, colour } = KINDS[message.kind];
      const colourOfKind = colours.getPropertyValue(colour);
      const part = this.#picture.partOfWay(message.from, message.to, progress(message, millis));
      if (message.kind === "block") {
        this.#drawTrail(message, part, colourOfKind);
      }
      const place = this.#picture.pointOnWay(message.from, message.to, part);
      if (place) {
        this.#places.push({ id: message.id, ...place });
        this.#drawShape(shape, place, colourOfKind, colours.getPropertyValue("--background"));
        this.#drawFate(message, place, millis, colours.getPropertyValue("--dead"));
        if (message.id === chosen) {
          this.#drawRing(place, 12, colours.getPropertyValue("--ink"));
        }
      }
    }
  }

  /** Returns the ID of the message at a point on the map, unless a node is closer. */
  at(x, y) {
    const distance = (place) => Math.hypot(place.x - x, place.y - y);
    const nearest = [...this.#places].sort((a, b) => distance(a) - distance(b))[0];
    const reach = Math.min(REACH, this.#picture.distanceTo(this.#picture.nodeAt(x, y), x, y));
    return nearest && distance(nearest) <= reach ? nearest.id : undefined;
  }

  /** Draws the path that a message has traveled so far, underneath the nodes. */
  #drawTrail(message, part, colour) {
    this.#context.save();
    this.#context.globalCompositeOperation = "destination-over";
    this.#context.strokeStyle = colour;
    this.#context.lineWidth = 1.5;
    this.#picture.drawWay(message.from, message.to, part);
    this.#context.restore();
  }

  #drawShape(shape, { x, y }, colour, background) {
    const size = Math.max(4.5, Math.min(7, this.#picture.radius * 0.45));
    const outline = new Path2D();
    outline.addPath(new Path2D(shape), new DOMMatrix([size, 0, 0, size, x, y]));
    this.#context.lineWidth = 3;
    this.#context.strokeStyle = background;
    this.#context.stroke(outline);
    this.#context.fillStyle = colour;
    this.#context.fill(outline);
  }

  /** Marks a lost message with a cross, and a rejected message with a slashed circle. */
  #drawFate(message, place, millis, colour) {
    const context = this.#context;
    if (millis < message.arrival || !(message.lost || isRefused(message))) {
      return;
    }
    const arm = message.lost ? 8 : 7;
    context.strokeStyle = colour;
    context.lineWidth = 2.5;
    context.beginPath();
    context.moveTo(place.x - arm, place.y + arm);
    context.lineTo(place.x + arm, place.y - arm);
    if (message.lost) {
      context.moveTo(place.x - arm, place.y - arm);
      context.lineTo(place.x + arm, place.y + arm);
    }
    context.stroke();
    if (isRefused(message)) {
      this.#drawRing(place, 10, colour);
    }
  }

  #drawRing({ x, y }, radius, colour) {
    this.#context.strokeStyle = colour;
    this.#context.lineWidth = 2;
    this.#context.beginPath();
    this.#context.arc(x, y, radius, 0, 2 * Math.PI);
    this.#context.stroke();
  }
}

/** Returns the fraction of its path that a message has traveled. A lost message stops halfway. */
function progress({ sent, arrival, lost }, millis) {
  const done = Math.max(0, Math.min(1, (millis - sent) / (arrival - sent)));
  return lost ? done / 2 : done;
}
