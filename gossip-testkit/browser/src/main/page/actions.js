// SPDX-License-Identifier: Apache-2.0

import { passFocus } from "./focus.js";
import { setText } from "./panels.js";

const $ = (id) => document.getElementById(id);

/** The buttons that act on the selected node and on the network. */
export class Actions {
  #session;
  #act;

  /**
   * @param act performs an action when called as act(action, value)
   * @param onSelected called when the user selects another node
   */
  constructor(session, act, onSelected) {
    this.#session = session;
    this.#act = act;
    $("publish").onclick = () => act("publish", this.#publisher);
    $("stop").onclick = () => act(this.#isRunning ? "stop" : "start", this.node);
    $("hang").onclick = () => act(this.#isHanging ? "resume" : "pause", this.node);
    $("forge").onclick = () => act("forge", this.node);
    $("cut").onclick = () => this.#cut();
    $("heal").onclick = () => act("heal", "");
    $("target").onchange = () => {
      this.#label();
      onSelected();
    };
  }

  /** The name of the selected node. */
  get node() {
    return $("target").value;
  }

  set node(name) {
    $("target").value = name;
  }

  get #isRunning() {
    return !this.#session.outlook.stopped.includes(this.node);
  }

  /** The selected node, or another node if the selected one is not running. */
  get #publisher() {
    const { stopped } = this.#session.outlook;
    return [this.node, ...this.#names].find((name) => !stopped.includes(name)) ?? this.node;
  }

  get #names() {
    return [...$("target").options].map(({ value }) => value);
  }

  get #isHanging() {
    return this.#session.outlook.hanging.includes(this.node);
  }

  /** Moves the selected node into or out of the group that is partitioned from the rest of the network. */
  #cut() {
    const { cutOff } = this.#session.outlook;
    const next = cutOff.includes(this.node) ? cutOff.filter((name) => name !== this.node) : [...cutOff, this.node];
    this.#act(next.length > 0 ? "cut" : "heal", next.join());
  }

  /** @param names the node names, in map order */
  show(names) {
    if (this.#names.join() !== names.join()) {
      const { node } = this;
      $("target").replaceChildren(...names.map((name) => new Option(name, name)));
      this.node = names.includes(node) ? node : names[0];
    }
    this.#label();
  }

  /** Updates the button labels to match what each button would do. */
  #label() {
    const { cutOff } = this.#session.outlook;
    setText($("publish"), this.#isRunning ? "Publish a block" : `Publish from ${this.#publisher}`);
    setText($("stop"), this.#isRunning ? "Stop" : "Start");
    if (!this.#isRunning) {
      passFocus($("hang"), $("stop"));
    }
    $("hang").disabled = !this.#isRunning;
    setText($("hang"), this.#isHanging ? "Resume" : "Pause node");
    setText($("cut"), cutOff.includes(this.node) ? "Rejoin" : "Isolate");
    if (cutOff.length === 0) {
      passFocus($("heal"), $("cut"));
    }
    $("heal").hidden = cutOff.length === 0;
  }
}
