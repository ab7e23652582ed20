// SPDX-License-Identifier: Apache-2.0

import { passFocus } from "./focus.js";
import { KINDS } from "./kinds.js";
import { isRefused, plainReason, usualReason } from "./messages.js";
import { nameOf } from "./state.js";
import { shapeElement } from "./symbols.js";

const MAX_LISTED = 12;
const $ = (id) => document.getElementById(id);

/** Shows the contents of the selected message and lists recent messages. */
export class Reader {
  /** The ID of the selected message. */
  chosen;
  #network;
  #onChosen;
  /** The element that had the focus when the message was selected. */
  #opener;

  /** @param onChosen called when the selection changes or is cleared */
  constructor(network, onChosen) {
    this.#network = network;
    this.#onChosen = onChosen;
    $("close-message").onclick = () => this.choose(undefined);
  }

  get isOpen() {
    return !$("message").hidden;
  }

  choose(id) {
    const message = this.#network.messages.get(id);
    if (message) {
      this.#opener = document.activeElement;
      // The panel's own live region has no title, and may be silent when the panel opens.
      $("news").textContent = `Selected ${describe(message)}, ${this.#way(message)}`;
    }
    this.chosen = id;
    this.show();
    this.#onChosen();
  }

  show() {
    const message = this.#network.messages.get(this.chosen);
    if (message) {
      this.#showContent(message);
    } else {
      passFocus($("message"), this.#opener, $("picture"));
    }
    $("message").hidden = !message;
    this.#showList();
  }

  #showContent(message) {
    const { message: name, ...fields } = message.content;
    const [type, meaning] = name.split(": ");
    const { shape, colour } = KINDS[message.kind];
    const text = [message.id, fate(message, this.#network.millis)].join();
    if ($("message").dataset.shown !== text) {
      $("message").dataset.shown = text;
      const title = describe(message);
      $("message-title").replaceChildren(shapeElement(shape, colour), title[0].toUpperCase() + title.slice(1));
      $("message-way").textContent = `${this.#way(message)}${meaning ? `: ${meaning}` : ""}`;
      $("message-fate").textContent = fate(message, this.#network.millis);
      $("message-fate").classList.toggle("dead", message.lost || isRefused(message));
      $("message-fields").replaceChildren(
        ...Object.entries({ ...fields, "name in Fabric": type }).flatMap(([field, value]) => [
          textElement("dt", field),
          textElement("dd", value),
        ]),
      );
    }
  }

  #way({ from, to }) {
    const { state } = this.#network;
    return `${nameOf(state, from)} to ${nameOf(state, to)}`;
  }

  /** Updates the list, unless it has the keyboard focus or will get it back when the open message is closed. */
  #showList() {
    const list = $("messages");
    const isInUse = list.contains(document.activeElement) || (this.isOpen && list.contains(this.#opener));
    if (isInUse && !this.#isOld(list)) {
      return;
    }
    const messages = this.#network.messages.last(MAX_LISTED);
    const key = messages.map((message) => `${message.id}${outcome(message)}`).join();
    if (list.dataset.shown !== key) {
      list.dataset.shown = key;
      passFocus(list, list.closest("details").querySelector("summary"));
      list.replaceChildren(...messages.map((message) => this.#item(message)));
      $("no-messages").hidden = messages.length > 0;
    }
  }

  /** Whether the listed messages belong to a previous run. */
  #isOld(list) {
    return !this.#network.messages.get(Number(list.firstChild?.dataset.id));
  }

  #item(message) {
    const { shape, colour } = KINDS[message.kind];
    const button = document.createElement("button");
    button.type = "button";
    const suffix = outcome(message) && `: ${outcome(message)}`;
    button.append(shapeElement(shape, colour), `${describe(message)}, ${this.#way(message)}${suffix}`);
    button.onclick = () => this.choose(message.id);
    const item = document.createElement("li");
    item.dataset.id = message.id;
    item.append(button);
    return item;
  }
}

function textElement(name, text) {
  const element = document.createElement(name);
  element.textContent = text;
  return element;
}

/** Returns a name such as "block 1" or "heartbeat from org1-peer0". */
export function describe({ kind, content }) {
  const { block, part, author } = content;
  if (part) {
    return `part ${part} of block ${block}`;
  }
  return block ? `block ${block}` : author ? `${kind} from ${author}` : kind;
}

/** Returns a text such as "lost", or "" for an ordinary message. */
export function outcome(message) {
  return message.lost ? "lost" : isRefused(message) ? `rejected, ${plainReason(message.reason)}` : "";
}

/** Describes what has happened to a message so far. */
function fate({ sent, arrival, lost, reason, detail }, millis) {
  const at = `Sent at ${(sent / 1000).toFixed(3)} s`;
  if (arrival === Infinity) {
    return `${at}, and still being uploaded.`;
  }
  if (lost) {
    return `${at} and lost in transit.`;
  }
  if (millis < arrival) {
    return `${at}, due to arrive after ${Math.round(arrival - sent)} ms.`;
  }
  const arrived = `${at}, arrived after ${Math.round(arrival - sent)} ms`;
  if (!reason) {
    return `${arrived}.`;
  }
  return usualReason(reason)
    ? `${arrived}. ${usualReason(reason)}`
    : `${arrived}, and was rejected: ${plainReason(reason)}${detail ? ` (${detail})` : ""}.`;
}
