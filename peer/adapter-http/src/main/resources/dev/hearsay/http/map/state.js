// SPDX-License-Identifier: Apache-2.0

/*
 * The nodes and their views of the network, built from a snapshot (/network) and subsequent events.
 *
 * state.nodes   ID -> {id, name, organization, endpoint, running}
 * state.views   ID -> {members: ID -> {alive, reason}, links: link -> ID, heights: channel -> number,
 *                      heard: ID -> when the member's expiration timeout last restarted (only in the browser page),
 *                      orderers: channel -> address of the orderer that delivers blocks to the node,
 *                      rejections: rejection reasons, most recent last}
 * state.blocks  "CHANNEL/NUMBER" -> {channel, number, name, of, isHeartbeat, published,
 *                      arrivals: ID -> {millis, from, route}};
 *                      also holds each simulated node's heartbeats, under a pseudo-channel
 */

/** The number of blocks per channel whose paths are kept. Older paths are discarded. */
const MAX_BLOCKS = 50;

/** @param events a simulation's events, used to reserve a position for every node that starts later */
export function stateOf(network, events = []) {
  const state = { nodes: new Map(), views: new Map(), blocks: new Map() };
  network.nodes.forEach((node) => describe(state, node.id, node));
  for (const { node, name, organization } of events.filter((event) => event.type === "started")) {
    describe(state, node, { name, organization, running: false });
  }
  for (const view of network.views.filter(({ node }) => state.nodes.get(node)?.running !== false)) {
    const known = newView();
    view.alive.forEach((peer) => known.members.set(peer, { alive: true, reason: "" }));
    view.dead.forEach((peer) => known.members.set(peer, { alive: false, reason: "" }));
    view.links.forEach(({ link, peer }) => known.links.set(link, peer));
    Object.entries(view.heights).forEach(([channel, height]) => known.heights.set(channel, height));
    Object.entries(view.orderers ?? {}).forEach(([channel, orderer]) => known.orderers.set(channel, orderer));
    state.views.set(view.node, known);
    [view.node, ...known.members.keys(), ...known.links.values()].forEach((id) => describe(state, id, {}));
  }
  return state;
}

function newView() {
  return {
    members: new Map(),
    links: new Map(),
    heights: new Map(),
    heard: new Map(),
    orderers: new Map(),
    rejections: new Set(),
  };
}

/** Returns a copy that can be modified without affecting the original. */
export function copyOf(state) {
  const copyValues = (map, copy) => new Map([...map].map(([key, value]) => [key, copy(value)]));
  return {
    nodes: new Map(state.nodes),
    views: copyValues(state.views, (view) => ({
      ...view,
      members: new Map(view.members),
      links: new Map(view.links),
      heights: new Map(view.heights),
      heard: new Map(view.heard),
      orderers: new Map(view.orderers),
      rejections: new Set(view.rejections),
    })),
    blocks: copyValues(state.blocks, (block) => ({ ...block, arrivals: new Map(block.arrivals) })),
  };
}

/** Applies one event to the state. Ignores events of unknown types and events that a node reports while stopping. */
export function apply(state, event) {
  const change = changes[event.type];
  if (change && (event.type === "started" || state.nodes.get(event.node)?.running !== false)) {
    change(state, event);
  }
}

const changes = {
  started(state, { node, name, organization, endpoint }) {
    describe(state, node, { name, organization, endpoint, running: true });
    state.views.set(node, newView());
  },
  stopped(state, { node }) {
    describe(state, node, { running: false });
    state.views.delete(node);
  },
  identity(state, { peer, name, organization }) {
    describe(state, peer, { name, organization });
  },
  alive(state, { node, peer, endpoint, reason }) {
    describe(state, peer, { endpoint });
    viewOf(state, node).members.set(peer, { alive: true, reason });
  },
  heard(state, { node, peer, millis }) {
    viewOf(state, node).heard.set(peer, millis);
  },
  dead(state, { node, peer, reason }) {
    describe(state, peer, {});
    viewOf(state, node).members.set(peer, { alive: false, reason });
  },
  forgotten(state, { node, peer }) {
    viewOf(state, node).members.delete(peer);
    const stillKnown = [...state.views.values()].some((view) => view.members.has(peer));
    if (!stillKnown && !state.views.has(peer) && state.nodes.get(peer)?.running !== false) {
      state.nodes.delete(peer);
    }
  },
  link(state, { node, link, peer }) {
    describe(state, peer, {});
    viewOf(state, node).links.set(link, peer);
  },
  unlink(state, { node, link }) {
    viewOf(state, node).links.delete(link);
  },
  height(state, { node, channel, height }) {
    viewOf(state, node).heights.set(channel, height);
  },
  orderer(state, { node, channel, orderer }) {
    const { orderers } = viewOf(state, node);
    orderer ? orderers.set(channel, orderer) : orderers.delete(channel);
  },
  heartbeat(state, { node, millis, author, heartbeat, from }) {
    const of = nameOf(state, author);
    const name = `Heartbeat ${heartbeat}`;
    const route = from ? "pushed" : "author";
    changes.block(state, { node, millis, channel: `heartbeats of ${of}`, block: heartbeat, name, of, from, route });
  },
  block(state, { node, millis, channel, block: number, name = `Block ${number}`, of = channel, from, route }) {
    const key = `${channel}/${number}`;
    if (!state.blocks.has(key)) {
      const isHeartbeat = channel.startsWith("heartbeats of ");
      state.blocks.set(key, { channel, number, name, of, isHeartbeat, published: undefined, arrivals: new Map() });
      forgetOldest(state.blocks, channel);
    }
    const block = state.blocks.get(key);
    if (!block || block.arrivals.has(node)) {
      return;
    }
    block.arrivals.set(node, { millis, from, route });
    if (!from) {
      block.published = Math.min(block.published ?? millis, millis);
    }
  },
  rejection(state, { node, reason }) {
    const { rejections } = viewOf(state, node);
    rejections.delete(reason);
    rejections.add(reason);
  },
};

/**
 * Merges facts into a node's entry. Missing values do not overwrite known ones, and neither does a name that is merely
 * a prefix of the ID.
 */
function describe(state, id, facts) {
  const known = state.nodes.get(id) ?? { id };
  const isNew = ([key, value]) =>
    value !== undefined && value !== "" && value !== known[key] && !(key === "name" && id.startsWith(value));
  const news = Object.entries(facts).filter(isNew);
  if (news.length > 0 || !state.nodes.has(id)) {
    state.nodes.set(id, { ...known, ...Object.fromEntries(news.map(([key, value]) => [key, printable(value)])) });
  }
}

/** Replaces control and formatting characters, which could affect how the surrounding text is displayed. */
function printable(value) {
  return typeof value === "string" ? value.replace(/[\p{Cc}\p{Cf}]/gu, "\uFFFD") : value;
}

function viewOf(state, id) {
  if (!state.views.has(id)) {
    describe(state, id, {});
    state.views.set(id, newView());
  }
  return state.views.get(id);
}

/**
 * Evicts the block with the lowest number. Insertion order would not work, because a node that is catching up reports
 * old blocks last.
 */
function forgetOldest(blocks, channel) {
  const same = [...blocks].filter(([, block]) => block.channel === channel);
  if (same.length > MAX_BLOCKS) {
    const [oldest] = same.reduce((a, b) => (b[1].number < a[1].number ? b : a));
    blocks.delete(oldest);
  }
}

export function nameOf(state, id) {
  return state.nodes.get(id)?.name || id.slice(0, 12);
}

/**
 * Returns one node's opinion of another: "self", "alive", "dead", or "unknown". A stopped node's opinion of itself is
 * "stopped".
 */
export function opinion(state, observer, subject) {
  if (observer === subject) {
    return state.nodes.get(subject)?.running === false ? "stopped" : "self";
  }
  const member = state.views.get(observer)?.members.get(subject);
  return member ? (member.alive ? "alive" : "dead") : "unknown";
}

/** Groups the observers by their opinion of a node: {alive: [ID], dead: [ID], unknown: [ID]}. */
export function opinions(state, subject) {
  const all = { self: [], alive: [], dead: [], unknown: [] };
  for (const observer of state.views.keys()) {
    all[opinion(state, observer, subject)].push(observer);
  }
  return all;
}

/**
 * Returns "running" or "stopped" if the node reports its own state. Otherwise, returns its peers' combined opinion:
 * "alive", "dead", "disputed", or "unknown".
 */
export function condition(state, id) {
  if (state.nodes.get(id)?.running === false) {
    return "stopped";
  }
  if (state.views.has(id)) {
    return "running";
  }
  const { alive, dead } = opinions(state, id);
  if (alive.length > 0 && dead.length > 0) {
    return "disputed";
  }
  return alive.length > 0 ? "alive" : dead.length > 0 ? "dead" : "unknown";
}

/**
 * Returns the nodes that their peers disagree or are wrong about, as {subjects, stopped, alive, dead, unknown}. Nodes
 * are grouped if the same observers hold the same opinions about them. The groups that the most observers have declared
 * dead come first.
 */
export function disagreements(state) {
  const found = new Map();
  for (const { id, running } of state.nodes.values()) {
    const { self, alive, dead, unknown } = opinions(state, id);
    const stopped = running === false;
    const differ = [[...self, ...alive], dead, unknown].filter((group) => group.length > 0).length > 1;
    if (stopped ? alive.length > 0 : differ) {
      const key = [stopped, ...dead, "", ...unknown].join();
      const same = found.get(key) ?? { subjects: [], stopped, alive: new Set(), dead, unknown };
      same.subjects.push(id);
      [...self, ...alive].forEach((observer) => same.alive.add(observer));
      found.set(key, same);
    }
  }
  return [...found.values()].sort((a, b) => b.dead.length - a.dead.length);
}

export function channels(state) {
  const names = new Set([...state.blocks.values()].map((block) => block.channel));
  for (const view of state.views.values()) {
    [...view.heights.keys()].forEach((channel) => names.add(channel));
  }
  const isOfHeartbeats = (name) => Number(name.startsWith("heartbeats of "));
  return [...names].sort((a, b) => isOfHeartbeats(a) - isOfHeartbeats(b) || (a < b ? -1 : 1));
}

export function newestBlock(state, channel) {
  let newest;
  for (const block of state.blocks.values()) {
    if (block.channel === channel && (!newest || block.number > newest.number)) {
      newest = block;
    }
  }
  return newest;
}

/** Returns the milliseconds from a block's publication to its arrival at a node, if both times are known. */
export function delay(block, id) {
  const arrival = block?.arrivals.get(id);
  return arrival && block.published !== undefined ? arrival.millis - block.published : undefined;
}

export function hasBlock(state, block, id) {
  return block.arrivals.has(id) || state.views.get(id)?.heights.get(block.channel) > block.number;
}

/** Formats a duration, such as "15 ms" or "2.7 s". */
export function durationText(millis) {
  return millis < 1000 ? `${millis} ms` : `${(millis / 1000).toFixed(1)} s`;
}

/**
 * Describes when a node received a block, such as "+15 ms" after publication. If no line leads to the node, also gives
 * the reason: the node "published" the block, is the "author" of the heartbeat, or received it from an "unseen" source.
 */
export function arrivalText(state, block, id) {
  if (!block || !hasBlock(state, block, id)) {
    return "";
  }
  const { from, route } = block.arrivals.get(id) ?? {};
  const source = state.nodes.has(from) ? "" : from || !route ? "unseen" : route;
  const millis = delay(block, id);
  const time = millis === undefined || (source && millis === 0) ? "" : `+${durationText(millis)}`;
  return [source, time].filter((text) => text).join(", ");
}

/** Whether a node fetches a channel's blocks from an orderer on behalf of its organization. */
export function leads(state, id, channel) {
  return state.views.get(id)?.orderers.has(channel) ?? false;
}

/** Returns a label such as "2 say dead". */
export const doubtText = (doubts) => `${doubts} ${doubts === 1 ? "says" : "say"} dead`;

/** Returns each pair of linked nodes once. */
export function linkedPairs(state) {
  const peers = new Map([...state.views].map(([node, view]) => [node, new Set(view.links.values())]));
  const isFirst = (node, peer) => node < peer || !peers.get(peer)?.has(node);
  return [...peers].flatMap(([node, linked]) =>
    [...linked].filter((peer) => isFirst(node, peer)).map((peer) => [node, peer]),
  );
}
