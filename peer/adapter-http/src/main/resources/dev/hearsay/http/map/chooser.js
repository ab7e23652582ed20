// SPDX-License-Identifier: Apache-2.0

import { condition, nameOf } from "./state.js";

/** Lets the user select nodes on the map with a pointer or the keyboard. */
export class Chooser {
  #picture;
  #scene;
  #redraw;
  #onChosen;
  #keys = {
    ArrowRight: (order, i) => this.#focus(order[(i + 1) % order.length]),
    ArrowLeft: (order, i) => this.#focus(order.at(i < 0 ? -1 : i - 1)),
    Home: (order) => this.#focus(order[0]),
    End: (order) => this.#focus(order.at(-1)),
    Enter: () => this.#scene.focused && this.choose(this.#scene.focused),
    Escape: () => this.choose(undefined),
  };

  /**
   * @param scene the scene passed to Picture.draw. This class sets its observer, focused, and hovered fields.
   * @param onChosen called when the user has changed the observer
   */
  constructor(canvas, picture, scene, redraw, onChosen = () => {}) {
    this.#onChosen = onChosen;
    this.#picture = picture;
    this.#scene = scene;
    this.#redraw = redraw;
    this.#keys.ArrowDown = this.#keys.ArrowRight;
    this.#keys.ArrowUp = this.#keys.ArrowLeft;
    this.#keys[" "] = this.#keys.Enter;
    canvas.onkeydown = (event) => this.#press(event);
    canvas.onblur = () => this.#focus(undefined);
    canvas.onclick = ({ offsetX, offsetY }) => this.choose(picture.nodeAt(offsetX, offsetY));
    canvas.onpointermove = ({ offsetX, offsetY }) => this.#hover(picture.nodeAt(offsetX, offsetY));
  }

  /** Shows a node's view, or returns to the overview if that view is already shown. */
  choose(id) {
    this.#scene.observer = id === this.#scene.observer ? undefined : id;
    this.#onChosen();
    this.#redraw();
  }

  #press(event) {
    const isShortcut = event.altKey || event.ctrlKey || event.metaKey;
    if (this.#scene.state && this.#keys[event.key] && !isShortcut) {
      event.preventDefault();
      const { order } = this.#picture;
      this.#keys[event.key](order, order.indexOf(this.#scene.focused));
    }
  }

  #focus(id) {
    const { state } = this.#scene;
    this.#scene.focused = id;
    const node = state?.nodes.get(id);
    if (node) {
      const { organization = "organization unknown" } = node;
      const text = `${nameOf(state, id)}, ${organization}, ${condition(state, id)}`;
      document.getElementById("news").textContent = text;
    }
    this.#redraw();
  }

  #hover(id) {
    if (id !== this.#scene.hovered) {
      this.#scene.hovered = id;
      this.#redraw();
    }
  }
}
