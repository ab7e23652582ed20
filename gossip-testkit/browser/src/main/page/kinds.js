// SPDX-License-Identifier: Apache-2.0

import { HEART, shapeElement } from "./symbols.js";

/** The message kinds. Each has a color from page.css and a shape, so that the page does not rely on color alone. */
export const KINDS = {
  block: {
    plural: "blocks",
    meaning: "new records",
    colour: "--block",
    shape: "M-.85 -.85H.85V.85H-.85Z",
  },
  heartbeat: {
    plural: "heartbeats",
    meaning: "I am alive",
    colour: "--heartbeat",
    shape: HEART,
  },
  "state info": {
    plural: "StateInfo",
    meaning: "this is my ledger height",
    colour: "--state-info",
    shape: "M0 -1.1L1.1 .85H-1.1Z",
  },
  request: {
    plural: "requests",
    meaning: "which blocks or members do you have?",
    colour: "--request",
    shape: "M1 0A1 1 0 1 1 -1 0A1 1 0 1 1 1 0ZM.5 0A.5 .5 0 1 0 -.5 0A.5 .5 0 1 0 .5 0Z",
  },
  digest: {
    plural: "digests",
    meaning: "this is what I have",
    colour: "--digest",
    shape: "M-1 -1H1V-.5H-1ZM-1 -.25H1V.25H-1ZM-1 .5H1V1H-1Z",
  },
  other: {
    plural: "other",
    meaning: "handshakes, acknowledgments, and more",
    colour: "--other",
    shape: "M.6 0A.6 .6 0 1 1 -.6 0A.6 .6 0 1 1 .6 0Z",
  },
};

/** The checkboxes that select the kinds to show. The caption suggests kinds, and the user can add or remove any. */
export class KindChoice {
  shown = new Set();
  /** The kinds that the caption last suggested, and the subset that is shown only for that reason. */
  #suggested;
  #automatic = new Set();
  #boxes = [];

  constructor(parent, onChanged) {
    for (const [kind, { plural, meaning, shape, colour }] of Object.entries(KINDS)) {
      const box = document.createElement("input");
      box.type = "checkbox";
      box.value = kind;
      box.onchange = () => {
        this.choose(kind, box.checked);
        onChanged();
      };
      const label = document.createElement("label");
      label.append(box, shapeElement(shape, colour), plural);
      label.title = meaning;
      parent.append(label);
      this.#boxes.push(box);
    }
  }

  /** Forgets the user's choices. */
  reset() {
    this.shown.clear();
    this.#suggested = undefined;
  }

  choose(kind, isShown) {
    this.#automatic.delete(kind);
    isShown ? this.shown.add(kind) : this.shown.delete(kind);
    this.#show();
  }

  suggest(kinds) {
    if (kinds.join() !== this.#suggested) {
      this.#suggested = kinds.join();
      this.#automatic.forEach((kind) => this.shown.delete(kind));
      this.#automatic = new Set(kinds.filter((kind) => !this.shown.has(kind)));
      this.#automatic.forEach((kind) => this.shown.add(kind));
      this.#show();
    }
  }

  #show() {
    this.#boxes.forEach((box) => (box.checked = this.shown.has(box.value)));
  }
}
