// SPDX-License-Identifier: Apache-2.0

/* Records the simulator's raw events, and answers questions about them without any code of the page. */

const simulator = window.nodes;
let events = [];

window.nodes = {
  open(script) {
    events = [];
    return simulator.open(script);
  },
  events() {
    const text = simulator.events();
    JSON.parse(text).forEach((event) => events.push(event));
    return text;
  },
  run: (millis) => simulator.run(millis),
  act: (action, value) => simulator.act(action, value),
  state: () => simulator.state(),
};

const ofType = (...types) => events.filter(({ type }) => types.includes(type));

/** Returns the facts of the run so far. Nodes are identified by name. */
export function trace() {
  const names = new Map(ofType("started").map(({ node, name }) => [node, name]));
  const named = (list) =>
    list.map((event) => ({
      ...event,
      ...Object.fromEntries(["node", "peer", "to"].map((key) => [key, names.get(event[key])])),
    }));
  const lives = named(ofType("started", "stopped"));
  const { script, settings, millis, cutOff } = JSON.parse(simulator.state());
  const steps = [...script.matchAll(/&([\d.]+)s=(\w+):?([^&]*)/g)].map(([, at, action, value]) => ({
    millis: Math.round(1000 * at),
    action,
    value,
  }));
  const messages = [...new Map(named(ofType("queued", "message")).map((one) => [one.message, one])).values()];
  const carries = ({ kind, content }, number) =>
    kind === "block" && `${content.block ?? content.blocks}`.split(/\D+/).includes(`${number}`);
  const startOf = (name) => lives.findLast(({ node }) => node === name).millis;
  const isRunning = (name) => lives.findLast(({ node }) => node === name).type === "started";
  const isIncluded = (name) => {
    const [org, peer] = name.match(/\d+/g).map(Number);
    return org <= settings.orgs && peer < settings.nodes;
  };
  return {
    millis,
    settings,
    steps,
    cutOff,
    startOf,
    running: [...names.values()].filter(isRunning),
    stopped: [...names.values()].filter((name) => isIncluded(name) && !isRunning(name)),
    isPaused: (name) => {
      const last = steps.findLast(({ action, value }) => ["pause", "resume"].includes(action) && value === name);
      return last?.action === "pause" && last.millis >= startOf(name);
    },
    /** The first arrival of a block at each node. */
    arrivals: (number) =>
      named(ofType("block").filter(({ block }) => block === number)).filter(
        (arrival, i, all) => all.findIndex(({ node }) => node === arrival.node) === i,
      ),
    copies: (number) => messages.filter((one) => carries(one, number) && one.content.part === undefined),
    parts: (number) => messages.filter((one) => carries(one, number) && one.content.part !== undefined),
    heartbeats: (author) => messages.filter(({ kind, content }) => kind === "heartbeat" && content.author === author),
    /** The open ends of the links between running nodes. */
    links: () =>
      [...new Map(named(ofType("link", "unlink")).map((one) => [`${one.node} ${one.link}`, one])).values()].filter(
        ({ type, node, peer, millis: at }) =>
          type === "link" && isRunning(node) && isRunning(peer) && at >= startOf(node),
      ),
    deaths: () => named(ofType("dead")),
    /** The last event in which a node, since it has started, changed its mind about a peer. */
    verdict: (name, member) =>
      named(ofType("alive", "dead", "forgotten")).findLast(
        ({ node, peer, millis: at }) => node === name && peer === member && at >= startOf(name),
      ),
    forged: (since) =>
      messages.filter(({ content, millis: at }) => content.endpoint?.startsWith("forged") && at >= since),
    refusal: ({ message }) => ofType("refused").find((one) => one.message === message)?.reason,
  };
}
