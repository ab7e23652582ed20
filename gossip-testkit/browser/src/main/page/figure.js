// SPDX-License-Identifier: Apache-2.0

import { setText } from "./panels.js";
import { Picture } from "./picture.js";

/** A picture of the network with a heading above it and the result below it. */
export class Figure {
  picture;
  #element;

  constructor(element) {
    this.#element = element;
    this.picture = new Picture(element.querySelector("canvas"));
  }

  /** @param drawing see drawing.js. The figure is hidden if there is none. */
  draw(drawing) {
    this.#element.hidden = !drawing;
    if (drawing) {
      for (const part of ["title", "result", "detail"]) {
        setText(this.#element.querySelector(`.${part}`), drawing[part] ?? "");
      }
      this.picture.draw(drawing);
    }
  }

  /** The legend entries that the figure needs. */
  get symbols() {
    return this.#element.hidden ? [] : this.picture.symbols;
  }
}
