// SPDX-License-Identifier: Apache-2.0

import { showDescription } from "./description.js";
import { setText } from "./panels.js";
import { Picture } from "./picture.js";

/** A picture of the network with a heading above it and the result below it. */
export class Figure {
  picture;
  #element;
  #description;
  #drawing;

  /** @param description the section for the figure's text alternative */
  constructor(element, description) {
    this.#element = element;
    this.#description = description;
    this.picture = new Picture(element.querySelector("canvas"));
  }

  /** @param drawing see drawing.js. The figure is hidden if there is none. */
  draw(drawing) {
    this.#drawing = drawing;
    this.#element.hidden = !drawing;
    if (drawing) {
      for (const part of ["title", "result", "detail"]) {
        setText(this.#element.querySelector(`.${part}`), drawing[part] ?? "");
      }
      this.picture.draw(drawing);
    }
  }

  /** Writes the last drawing as text, along with the messages that are drawn on top of it. */
  describe(messages) {
    showDescription(this.#description, this.#drawing, this.picture.order, messages);
  }

  /** The legend entries that the figure needs. */
  get symbols() {
    return this.#element.hidden ? [] : this.picture.symbols;
  }
}
