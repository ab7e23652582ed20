// SPDX-License-Identifier: Apache-2.0

import { copiesOf, totalBytesOf } from "./copies.js";
import {
  allHave,
  areUnited,
  arrivals,
  hasSettled,
  isDeadForOthers,
  isSplit,
  lastDelay,
  reachable,
  seconds,
  since,
  verdicts,
} from "./facts.js";
import { copies, detectionOf, pullsOf, refusalOf, reunionOf, sentences, solitudeOf, spreadOf } from "./outcomes.js";
import { durationText, nameOf, plural } from "./state.js";

/*
 * A scene has the following fields. All functions receive the network.
 *
 * id, title   the name in links, and the label of the button
 * settings    the initial settings that differ from the defaults. The user can override them.
 * steps       a list of {action, value(), isDue()}. A step has the same effect in a scene as in a script.
 * look, why   functions that return captions: what to watch, and the outcome. why also receives the scene's start
 *             time, and returns undefined until the outcome is known. Neither infers a cause (see outcomes.js).
 * lesson      an explanation of the outcome. It is shown only for the scene's own run, which CaptionsTest checks.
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
const LATE_IN_INTERVAL = 0.9;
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
    lesson: "All nodes use the same tree, so each one gets exactly one copy.",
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
    lesson: "A tree needs only 7 copies.",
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
        return "See which nodes forward block 1. The busiest node other than the publisher will be stopped.";
      }
      const count = forwardedBy(network, stopped);
      const load = isSplit(network, 1) ? plural(count, "part") : copies(count);
      return `${stopped} forwarded ${load} of block 1 and has now stopped. See how block 2 spreads without it.`;
    },
    why: (network) => spreadOf(network, 2),
    lesson: "The tree skips dead nodes, so other nodes took over the forwarding.",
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
    annotate: (network) =>
      network.step("cut") && {
        title: network.step("heal") ? "After the partition has healed" : "During a network partition",
      },
    look: (network) => {
      if (network.step("heal")) {
        return reunionOf(network).look;
      }
      return isAtCut(network)
        ? `Block 1 has reached ${arrivals(network, 1).size} of ${plural(network.running.length, "node")}. ` +
            "Nothing crosses the partition."
        : `In this scene, a partition splits the network in two. See how far block 1 spreads from ${COURIER}.`;
    },
    why: (network) => (allHave(network, 1) ? recoveryOf(network) : undefined),
    lesson: "The two sides had to reconnect first.",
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
      const { number } = network.newest ?? {};
      if (isSplit(network, number)) {
        return `The publisher splits block ${number} into parts. Peers exchange the parts that they receive.`;
      }
      return splitting(network)
        ? "The nodes have restarted, and may now split large blocks."
        : "A node cannot forward a whole block until it has all of it. See how much each node uploads.";
    },
    why: (network) => (hasSettled(network, 2) ? `${uploadOf(network, 1)} ${uploadOf(network, 2)}` : undefined),
    lesson: "The publisher uploads most copies of a whole block, whereas all nodes upload parts.",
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
    why: (network) => sentences(spreadOf(network, 1), "Blocks are pushed only within an organization."),
    lesson: "One node in each organization therefore got the block from the orderer.",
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
      return heartbeat?.published >= begin ? pathOf(network, heartbeat) : undefined;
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
      const pause = network.step("pause");
      const detection = (wronglyDead(network) || since(network, "pause") > 30_000) && detectionOf(network, pause);
      const rule = "A longer timeout is safer but slower.";
      return solitudeOf(network, pause.value) || (detection && sentences(detection, mistakeOf(network), rule));
    },
    lesson: "Here, lost heartbeats caused the false positive.",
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

/** Says how block 1 reached the other side of the healed partition. */
function recoveryOf(network) {
  const healed = network.step("heal").millis;
  const late = [...arrivals(network, 1).values()].filter(({ millis }) => millis > healed);
  if (late.length === 0) {
    return "Every node had block 1 before the partition healed.";
  }
  const time = seconds(Math.max(...late.map(({ millis }) => millis)) - healed);
  const who = late.length === 1 ? "the other node" : `the ${late.length} other nodes`;
  return sentences(`After ${time}, ${who} had block 1 too.`, pullsOf(network, 1));
}

/** Says how long a block took, and how much of it the nodes uploaded that got it from the orderer. */
function uploadOf(network, number) {
  const block = network.block(number);
  const sent = copiesOf(network, block);
  const share = totalBytesOf(sent.filter(({ from }) => !block.arrivals.get(from)?.from)) / totalBytesOf(sent);
  const upload = sent.length > 0 ? `, with ${Math.round(100 * share)}% of the bytes sent by publishers` : "";
  const time = durationText(lastDelay(network, block));
  return `${isSplit(network, number) ? "Split" : "Whole"} block ${number} took ${time}${upload}.`;
}

/** Says whether a running node has been declared dead since the pause. */
function mistakeOf(network) {
  const { value: paused, millis } = network.step("pause");
  const mistakes = network.deathsSince(millis).filter(({ peer }) => peer !== network.idOf(paused));
  const mistake = mistakes.findLast(({ peer }) => peer === network.idOf(wronglyDead(network))) ?? mistakes.at(-1);
  return mistake
    ? `${nameOf(network.state, mistake.peer)} was also declared dead, although it was running: a false positive.`
    : "There was no false positive.";
}

/**
 * Says how far a heartbeat has spread. Returns undefined until every receiver has forwarded it and all copies have
 * arrived, or until the next heartbeat is about to replace it.
 */
function pathOf(network, { arrivals: known, copies: sent, published }) {
  const flying = sent.filter(({ arrival }) => arrival > network.millis).length;
  const isOver = flying === 0 && [...known.keys()].every((id) => sent.some(({ from }) => from === id));
  const age = network.millis - published;
  return sentences(
    (isOver || age > LATE_IN_INTERVAL * 1000 * parseFloat(network.settings.heartbeat)) &&
      `After ${seconds(age)}, the heartbeat had reached ${known.size} of ${plural(network.running.length, "node")}.`,
    `The nodes had sent ${copies(sent.length)}${flying > 0 ? `, with ${flying} still in flight` : ""}.`,
  );
}
