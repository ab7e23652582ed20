// SPDX-License-Identifier: Apache-2.0

import { copiesOf } from "./copies.js";
import {
  allHave,
  areUnited,
  arrivals,
  hasSettled,
  isDeadForOthers,
  isSplit,
  lastDelay,
  pullers,
  reachable,
  seconds,
  since,
  verdicts,
} from "./facts.js";
import { copies, detectionOf, refusalOf, reunionOf, spreadOf, success, usesTree } from "./outcomes.js";
import { LARGE_KILOBYTES } from "./rules.js";
import { durationText, nameOf, plural } from "./state.js";

/*
 * A scene has the following fields. All functions receive the network.
 *
 * id, title   the name in links, and the label of the button
 * settings    the initial settings that differ from the defaults. The user can override them.
 * steps       a list of {action, value(), isDue()}. A step has the same effect in a scene as in a script.
 * look, why   functions that return captions: what to watch, and why the outcome occurred. why also receives the
 *             scene's start time, and returns undefined until the outcome is known.
 * topic       what the drawing is about (see drawing.js), if not blocks
 * member      a function that returns the node whose heartbeat or timeouts are shown
 * kinds       a function that returns the message kinds to show, if not blocks
 * before      a function that returns an earlier time whose drawing is kept next to the current one
 * otherMember a function that returns a second member to draw next to the first, at the same time
 * annotate    a function that also receives a drawing, and returns the fields to replace in it
 * slow, soon  the speed while messages travel, and the speed while waiting for the next event
 * isResult    a function that returns whether to give the user time to read before the next step
 *
 * Every scene starts after the nodes have discovered each other, and its first block is number 1.
 */

const AT_ONCE = () => true;
const COURIER = "org1-peer0";
const PUBLISH = { action: "publish", value: () => COURIER, isDue: AT_ONCE };

/** Returns the last moment before a step. */
const justBefore = (step) => step?.millis - 1;

/** Returns the node that forwarded the most copies of block 1, excluding nodes that received it from the orderer. */
function busiest(network) {
  const senders = copiesOf(network, network.block(1)).map(({ from }) => from);
  const count = (id) => senders.filter((sender) => sender === id).length;
  const relays = senders.filter((id) => arrivals(network, 1).get(id)?.from).sort((a, b) => count(b) - count(a));
  return nameOf(network.state, relays[0] ?? network.running.at(-1).id);
}

/** Returns how many messages with block 1 or a part of it a node has sent. */
function forwardedBy(network, name) {
  return network.traces.ofBlock(1, network.millis).filter(({ from }) => from === network.idOf(name)).length;
}

/** Returns the second half of each organization's nodes. */
function oneSide(network) {
  const isSecond = ({ name }) => Number(name.split("peer")[1]) >= network.settings.nodes / 2;
  return network.running.filter(isSecond).map(({ name }) => name);
}

/** Whether block 1 has reached every node on its side of the partition. */
function isAtCut(network) {
  return network.cutOff.length > 0 && allHave(network, 1, reachable(network, COURIER));
}

/** Returns the step in which the scene about large blocks turns splitting on. */
const splitting = (network) => network.steps.find(({ action, millis }) => action === "strategy" && millis > 0);

/** Returns a running node that has been declared dead, but not before all nodes have detected the paused one. */
function wronglyDead(network) {
  const paused = network.step("pause")?.value;
  const mistake = paused && isDeadForOthers(network, paused) && verdicts(network).find(({ isFalse }) => isFalse);
  return mistake ? nameOf(network.state, mistake.to) : undefined;
}

export const SCENES = [
  {
    id: "publish",
    title: "Follow a block",
    steps: [PUBLISH],
    look: () => `The orderer gives ${COURIER} a new block. Watch the nodes gossip it from peer to peer.`,
    why: (network) => spreadOf(network, 1),
  },
  {
    id: "epidemic",
    title: "Random gossip",
    settings: { strategy: "fabric-push" },
    steps: [PUBLISH],
    look: ({ settings }) =>
      settings.strategy === "fabric-push"
        ? `In classic gossip, each node pushes the block to random peers, here with a fan-out of ${settings.fanout}. ` +
          "Change the fan-out and compare."
        : "Compare this way of spreading the block with random gossip.",
    why: (network) => spreadOf(network, 1),
  },
  {
    id: "loss",
    title: "Lost messages",
    settings: { loss: "33" },
    steps: [PUBLISH],
    look: ({ settings }) =>
      settings.loss === "0"
        ? "The network loses no messages. Choose a message loss and compare."
        : `The network loses ${settings.loss}% of messages. See which nodes miss the block and how they recover.`,
    why: (network) => spreadOf(network, 1),
  },
  {
    id: "relay",
    title: "Failed relay",
    steps: [
      PUBLISH,
      { action: "stop", value: busiest, isDue: (network) => allHave(network, 1) && since(network, "publish") > 200 },
      { ...PUBLISH, isDue: (network) => isDeadForOthers(network, network.step("stop").value) },
    ],
    before: (network) => justBefore(network.step("stop")),
    annotate: (network, { notes, title }) => {
      const stopped = network.step("stop")?.value;
      if (stopped) {
        return { title: network.block(2) ? `Block 2, after ${stopped} has failed` : `${stopped} has failed` };
      }
      const note = [{ text: "busiest relay", colour: "--ink", isBold: true }];
      const hasRelay = allHave(network, 1) && forwardedBy(network, busiest(network)) > 0;
      return hasRelay ? { title, notes: new Map(notes).set(network.idOf(busiest(network)), note) } : {};
    },
    look: (network) => {
      const stopped = network.step("stop")?.value;
      if (!stopped) {
        return "See which node forwards the most copies of block 1. That node will be stopped.";
      }
      const count = forwardedBy(network, stopped);
      const load = isSplit(network, 1) ? plural(count, "part") : copies(count);
      return `${stopped} forwarded ${load} of block 1 and has now stopped. See how block 2 spreads without it.`;
    },
    why: (network) => (hasSettled(network, 2) ? `${success(network, 2)}. ${replacementOf(network)}` : undefined),
  },
  {
    id: "partition",
    title: "Partition",
    kinds: (network) => (network.step("heal") ? reunionOf(network).kinds : ["block"]),
    isResult: isAtCut,
    steps: [
      { action: "cut", value: oneSide, isDue: AT_ONCE },
      { ...PUBLISH, isDue: (network) => since(network, "cut") > 600 },
      { action: "heal", value: () => "", isDue: (network) => isAtCut(network) && since(network, "publish") > 400 },
    ],
    before: (network) => justBefore(network.step("heal")),
    annotate: (network) => ({
      title: network.step("heal") ? "After the partition has healed" : "During a network partition",
    }),
    look: (network) => {
      if (network.step("heal")) {
        return allHave(network, 1)
          ? "The partition kept block 1 from one side until it healed."
          : reunionOf(network).look;
      }
      return isAtCut(network)
        ? `Block 1 has reached only ${arrivals(network, 1).size} of ${plural(network.running.length, "node")}. ` +
            "Nothing crosses the partition."
        : `A partition splits the network in two. See how far block 1 spreads from ${COURIER}.`;
    },
    why: (network) => (allHave(network, 1) ? recoveryOf(network) : undefined),
  },
  {
    id: "large",
    title: "Large blocks",
    settings: { strategy: "prefix-tree-whole", size: "1024", bandwidth: "20" },
    steps: [
      PUBLISH,
      { action: "strategy", value: () => "prefix-tree", isDue: (network) => hasSettled(network, 1) },
      // The restarted nodes relay to each other only after they have exchanged StateInfo messages, which takes up to 4 s.
      { ...PUBLISH, isDue: (network) => since(network, "strategy") > 5000 && areUnited(network) },
    ],
    before: (network) => justBefore(splitting(network)),
    look: (network) => {
      if (isSplit(network, splitting(network) ? 2 : 1)) {
        return "Now the publisher splits the block and sends each peer different parts, which the peers exchange.";
      }
      return splitting(network)
        ? "Now the nodes may split large blocks. See whether they split block 2."
        : "A node cannot forward a block until it has all of it. Until then, only the publisher is uploading.";
    },
    why: (network) => (hasSettled(network, 2) ? comparisonOfSizes(network) : undefined),
  },
  {
    id: "organizations",
    title: "Organizations",
    settings: { nodes: "4", orgs: "3" },
    steps: [PUBLISH],
    look: ({ settings }) =>
      settings.orgs === "1"
        ? "There is only one organization. Choose more and compare."
        : "Several organizations share one ledger. See where each organization gets the block.",
    why: (network) => {
      const { orgs, hidden } = network.settings;
      if (orgs === "1" || !hasSettled(network, 1)) {
        return spreadOf(network, 1);
      }
      return (
        `${success(network, 1)}. One node in each organization gets it from the orderer, because blocks are pushed ` +
        "only within an organization." +
        (hidden === "0" ? " A node that falls behind can still request them from another one." : "")
      );
    },
  },
  {
    id: "heartbeat",
    title: "Heartbeats",
    topic: "heartbeat",
    member: () => COURIER,
    kinds: () => ["heartbeat"],
    slow: 0.05,
    steps: [],
    look: () =>
      `The rings show how long each node will still wait for ${COURIER} before declaring it dead. Watch a heartbeat ` +
      "spread by gossip and refill them.",
    why: (network, begin) => {
      const heartbeat = network.heartbeat(COURIER);
      const isOver = heartbeat?.published >= begin && hasDiedDown(network, heartbeat);
      return isOver
        ? `${heartbeat.arrivals.size} of ${plural(network.running.length, "node")} knew within ` +
            `${durationText(lastDelay(network, heartbeat))} that ${COURIER} is alive. With a fan-out of ` +
            `${network.settings.fanout}, that took ${copies(heartbeat.copies.length)}.`
        : undefined;
    },
  },
  {
    id: "timeout",
    title: "Dead or slow?",
    settings: { heartbeat: "2s", timeout: "5s", loss: "40" },
    topic: "timeouts",
    member: (network) => wronglyDead(network) ?? network.step("pause")?.value,
    kinds: () => ["heartbeat"],
    slow: 0.45,
    soon: 2,
    steps: [
      { action: "pause", value: (network) => (network.running.at(-2) ?? network.running[0]).name, isDue: AT_ONCE },
    ],
    otherMember: (network) => wronglyDead(network) && network.step("pause").value,
    look: (network) =>
      `${network.step("pause")?.value ?? "A node"} is paused, and ${network.settings.loss}% of messages are lost. ` +
      "The failure detector declares a node dead when its timeout runs out. Watch the rings.",
    why: (network) => {
      const detection = detectionOf(network, network.step("pause"));
      return detection && (wronglyDead(network) || since(network, "pause") > 30_000)
        ? `${detection}. ${mistakeOf(network)}. A longer timeout is safer but slower.`
        : undefined;
    },
  },
  {
    id: "forgery",
    title: "Forgery",
    topic: "forgery",
    kinds: () => ["heartbeat"],
    steps: [{ action: "forge", value: (network) => network.running[3 % network.running.length].name, isDue: AT_ONCE }],
    look: (network) => {
      const author = network.step("forge")?.value ?? "another node";
      return `An attacker forges a heartbeat from ${author}. See if any node accepts it.`;
    },
    why: refusalOf,
  },
];

/** Says how block 2 got around the node that has stopped. */
function replacementOf(network) {
  const { value: stopped } = network.step("stop");
  const pulled = pullers(network, 2);
  if (pulled > 0) {
    return `${plural(pulled, "node")} pulled it through anti-entropy.`;
  }
  if (!usesTree(network)) {
    return `Without a fixed route, no node depended on ${stopped}.`;
  }
  return `The tree skips dead nodes${forwardedBy(network, stopped) > 0 ? `, so others took over for ${stopped}` : ""}.`;
}

/** Says how block 1 reached the other side of the healed partition. */
function recoveryOf(network) {
  const healed = network.step("heal").millis;
  const late = [...arrivals(network, 1).values()].filter(({ millis }) => millis > healed);
  if (late.length === 0) {
    return "Every node had block 1 before the partition healed.";
  }
  const time = seconds(Math.max(...late.map(({ millis }) => millis)) - healed);
  const who = late.length === 1 ? "the other node" : `the ${late.length} other nodes`;
  const way = late.some(({ route }) => route === "pulled") ? "anti-entropy filled the gap" : "the block was pushed";
  return `After ${time}, ${who} had block 1 too. The two sides had to reconnect, and then ${way}.`;
}

/** Compares the times of blocks 1 and 2, and names the cause of the difference as far as it is known. */
function comparisonOfSizes(network) {
  const [first, second] = [1, 2].map((number) => lastDelay(network, network.block(number)));
  if (isSplit(network, 1) || !isSplit(network, 2)) {
    const isSmall = network.settings.size < LARGE_KILOBYTES;
    const whole = isSmall ? `Blocks smaller than ${LARGE_KILOBYTES} KB are not split.` : "Block 2 was not split.";
    const how = isSplit(network, 2) ? "Both were split into parts." : whole;
    return `The blocks took ${durationText(first)} and ${durationText(second)}. ${how}`;
  }
  const result = `The whole block took ${durationText(first)} and the split block ${durationText(second)}.`;
  const pulled = [2, 1].find((number) => pullers(network, number) > 0);
  if (pulled) {
    return `${result} ${plural(pullers(network, pulled), "node")} pulled block ${pulled} through anti-entropy.`;
  }
  if (network.settings.bandwidth === "0") {
    return `${result} Parts pay off only if the bandwidth is limited.`;
  }
  return `${result} ${second < first ? "With parts, all nodes upload at the same time." : "The parts saved no time."}`;
}

/** Says whether a running node has been declared dead since the pause, and why. */
function mistakeOf(network) {
  const { value: paused, millis } = network.step("pause");
  const mistakes = network.deathsSince(millis).filter(({ peer }) => peer !== network.idOf(paused));
  const mistake = mistakes.findLast(({ peer }) => peer === network.idOf(wronglyDead(network))) ?? mistakes.at(-1);
  if (!mistake) {
    return "There was no false positive";
  }
  const missed = network.settings.loss === "0" ? "Late heartbeats" : "Lost heartbeats";
  const cause = mistake.reason === "silent" ? missed : "A failed connection";
  return `${cause} also got ${nameOf(network.state, mistake.peer)} declared dead: a false positive`;
}

/** Whether all copies of a heartbeat have arrived, and the nodes have had time to forward it. */
function hasDiedDown(network, heartbeat) {
  return heartbeat.copies.every(({ arrival }) => arrival + 20 < network.millis);
}
