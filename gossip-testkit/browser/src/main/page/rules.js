// SPDX-License-Identifier: Apache-2.0

/*
 * The network settings and the values offered for each. If a script uses a different value, it is added to the list.
 */

const inSeconds = (value) => value.replace("s", " s");
const inPercent = (value) => `${value}%`;
const STRATEGIES = {
  "prefix-tree": "prefix tree",
  "fabric-push": "random, fan-out 3",
  flood: "flood",
};

const RULES = [
  { name: "heartbeat", label: "Heartbeat interval", values: ["1s", "2s", "5s", "10s"], text: inSeconds },
  { name: "timeout", label: "Failure detector timeout", values: ["3s", "5s", "10s", "25s", "50s"], text: inSeconds },
  { name: "loss", label: "Message loss", values: ["0", "10", "20", "33", "40", "50", "70"], text: inPercent },
  { name: "delay", label: "Extra delay", values: ["0s", "0.1s", "0.5s", "2s"], text: inSeconds },
  { name: "strategy", label: "Block dissemination", values: Object.keys(STRATEGIES), text: (value) => STRATEGIES[value] },
  { name: "nodes", label: "Nodes per organization", values: ["3", "4", "6", "8", "12", "16", "24", "32"] },
  { name: "orgs", label: "Organizations", values: ["1", "2", "3"] },
  {
    name: "hidden",
    label: "Hidden from other organizations",
    values: ["0", "1", "2", "3"],
    text: (value) => (value === "0" ? "none" : `Organization ${value}`),
  },
];

/** Lets the user change the settings. */
export class Rules {
  #choices = new Map();

  /** @param onChanged called with a setting's name and new value when the user changes it */
  constructor(parent, onChanged) {
    for (const { name, label, values, text = String } of RULES) {
      const choice = document.createElement("select");
      choice.append(...values.map((value) => new Option(text(value), value)));
      choice.onchange = () => onChanged(name, choice.value);
      const labelled = document.createElement("label");
      labelled.append(label, choice);
      parent.append(labelled);
      this.#choices.set(name, { choice, text });
    }
  }

  show(settings) {
    for (const [name, { choice, text }] of this.#choices) {
      const value = settings[name];
      if (![...choice.options].some((option) => option.value === value)) {
        choice.add(new Option(text(value), value));
      }
      if (choice.value !== value) {
        choice.value = value;
      }
    }
  }
}
