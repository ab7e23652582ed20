// SPDX-License-Identifier: Apache-2.0

/*
 * The network settings and the values offered for each. If a script uses a different value, it is added to the list.
 */

const inSeconds = (value) => value.replace("s", " s");
const inPercent = (value) => `${value}%`;
const inMegabits = (value) => (value === "0" ? "unlimited" : `${value} Mbit/s`);
const inBytes = (value) => (value % 1024 === 0 ? `${value / 1024} MB` : `${value} KB`);

const STRATEGIES = {
  "prefix-tree": "tree (splits large blocks)",
  "prefix-tree-whole": "tree (whole blocks)",
  "fabric-push": "random gossip",
  flood: "flood",
};

/** The settings that are always visible. */
const EXPERIMENTS = [
  { name: "strategy", label: "Spread blocks by", values: Object.keys(STRATEGIES), text: (value) => STRATEGIES[value] },
  { name: "fanout", label: "Fan-out", values: ["1", "2", "3", "4", "5", "7"] },
  { name: "loss", label: "Message loss", values: ["0", "10", "20", "33", "40", "50", "70"], text: inPercent },
  { name: "bandwidth", label: "Bandwidth per node", values: ["0", "100", "20", "5"], text: inMegabits },
  { name: "size", label: "Block size", values: ["1", "32", "256", "1024", "2048"], text: inBytes },
];

const RULES = [
  { name: "heartbeat", label: "Heartbeat interval", values: ["1s", "2s", "5s", "10s"], text: inSeconds },
  { name: "timeout", label: "Failure detector timeout", values: ["3s", "5s", "10s", "25s", "50s"], text: inSeconds },
  { name: "delay", label: "Extra delay", values: ["0s", "0.1s", "0.5s", "2s"], text: inSeconds },
  { name: "nodes", label: "Nodes per organization", values: ["3", "4", "5", "6", "8", "12", "16", "24", "32"] },
  { name: "orgs", label: "Organizations", values: ["1", "2", "3"] },
  {
    name: "hidden",
    label: "Hidden from other organizations",
    values: ["0", "1", "2", "3"],
    text: (value) => (value === "0" ? "none" : `Organization ${value}`),
  },
];

/** Says how a block has spread under the given settings, such as "random gossip with fan-out 3". */
export function strategyText({ strategy, fanout }, isSplit) {
  if (strategy === "fabric-push") {
    return `random gossip with fan-out ${fanout}`;
  }
  if (strategy === "flood") {
    return "flood";
  }
  if (isSplit) {
    return "split into parts";
  }
  return strategy === "prefix-tree-whole" ? "sent whole" : "gossip along a tree";
}

/** Lists the network conditions that differ from the defaults, such as ["33% loss"]. */
export function conditionsText({ size, bandwidth, loss, delay }) {
  return [
    size !== "1" && inBytes(size),
    bandwidth !== "0" && inMegabits(bandwidth),
    loss !== "0" && `${loss}% loss`,
    delay !== "0s" && `${inSeconds(delay)} delay`,
  ].filter((text) => text);
}

/** Lets the user change the settings. */
export class Rules {
  #choices = new Map();

  /** @param onChanged called with a setting's name and new value when the user changes it */
  constructor(onChanged) {
    this.#add(document.getElementById("experiments"), EXPERIMENTS, onChanged);
    this.#add(document.getElementById("rules"), RULES, onChanged);
  }

  #add(parent, rules, onChanged) {
    for (const { name, label, values, text = String } of rules) {
      const choice = document.createElement("select");
      choice.name = name;
      choice.append(...values.map((value) => new Option(text(value), value)));
      choice.onchange = () => onChanged(name, choice.value);
      const labelled = document.createElement("label");
      labelled.append(label, choice);
      parent.append(labelled);
      this.#choices.set(name, { choice, text });
    }
  }

  show(settings) {
    document.getElementById("fanout-hint").hidden = settings.strategy === "fabric-push";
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
