// SPDX-License-Identifier: Apache-2.0

import {
  allHave,
  arrivals,
  isDeadForOthers,
  lastDelay,
  plural,
  reachable,
  refusalOf,
  reunionOf,
  seconds,
  silence,
  since,
  spreadOf,
  success,
  wronglyDead,
} from "./facts.js";
import { nameOf } from "./state.js";

/*
 * A scene is {id, title, settings, kinds, path, slow, soon, isResult, steps, look, why}:
 *
 * settings    the initial settings that differ from the defaults
 * kinds       a function of the network that returns the message kinds to show
 * path        the node whose heartbeats are traced instead of blocks, if any
 * slow, soon  the speed while those messages travel, and the speed while waiting for the next event
 * isResult    a function of the network that returns whether to give the user time to read before the next step
 * steps       {action, value(network), isDue(network)}. A step has the same effect in a scene as in a script.
 * look, why   functions of the network that return captions: what to watch, and why the outcome occurred.
 *             why also receives the scene's start time, and returns undefined until the outcome is known.
 *
 * Every scene starts after the nodes have discovered each other, and its first block is number 1.
 */

const AT_ONCE = () => true;
const COURIER = "org1-peer0";

/** Returns the node that forwarded the most copies of block 1, excluding nodes that received it from the orderer. */
function busiest(network) {
  const { senders } = network.history.copies("block 1");
  const relays = [...senders].filter(([id]) => arrivals(network, 1).get(id)?.from);
  const [id] = relays.sort(([, a], [, b]) => b - a)[0] ?? [network.running.at(-1).id];
  return nameOf(network.state, id);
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

export const SCENES = [
  {
    id: "publish",
    title: "Publish a block",
    kinds: () => ["block"],
    steps: [{ action: "publish", value: () => COURIER, isDue: AT_ONCE }],
    look: () => `${COURIER} has a new block. Watch it push the block to a few peers, which forward it.`,
    why: (network) => spreadOf(network, 1),
  },
  {
    id: "relay",
    title: "Stop a busy node",
    kinds: () => ["block"],
    steps: [
      { action: "publish", value: () => COURIER, isDue: AT_ONCE },
      { action: "stop", value: busiest, isDue: (network) => allHave(network, 1) && since(network, "publish") > 200 },
      {
        action: "publish",
        value: () => COURIER,
        isDue: (network) => isDeadForOthers(network, network.step("stop").value),
      },
    ],
    look: (network) => {
      const stopped = network.step("stop")?.value;
      return stopped
        ? `${stopped} forwarded the most copies and has now stopped. See who takes over for block 2.`
        : "See which node forwards the most copies of block 1. That node will be stopped.";
    },
    why: (network) =>
      allHave(network, 2)
        ? `${success(network, 2)}. The tree excludes dead nodes, so other nodes took over for ` +
          `${network.step("stop").value}.`
        : undefined,
  },
  {
    id: "partition",
    title: "Partition the network",
    kinds: (network) => (network.step("heal") ? reunionOf(network).kinds : ["block"]),
    isResult: isAtCut,
    steps: [
      { action: "cut", value: oneSide, isDue: AT_ONCE },
      { action: "publish", value: () => COURIER, isDue: (network) => since(network, "cut") > 600 },
      { action: "heal", value: () => "", isDue: (network) => isAtCut(network) && since(network, "publish") > 400 },
    ],
    look: (network) => {
      if (network.step("heal")) {
        return reunionOf(network).look;
      }
      return isAtCut(network)
        ? `Only ${arrivals(network, 1).size} of ${network.running.length} nodes have block 1. Nothing crosses the partition.`
        : `A partition isolates the circled nodes. See how far block 1 spreads from ${COURIER}.`;
    },
    why: (network) => {
      const late = [...arrivals(network, 1).values()].filter(({ millis }) => millis > network.step("heal").millis);
      return allHave(network, 1)
        ? `After ${seconds(since(network, "heal"))}, the ${plural(late.length, "other node")} had block 1 too. The ` +
            "two sides had to reconnect, and then anti-entropy filled the gap."
        : undefined;
    },
  },
  {
    id: "epidemic",
    title: "Gossip at random",
    settings: ["strategy:fabric-push"],
    kinds: () => ["block"],
    steps: [{ action: "publish", value: () => COURIER, isDue: AT_ONCE }],
    look: () =>
      "Instead of using a tree, each node pushes the block to three random peers (a fan-out of 3). Watch the copy " +
      "count below the map.",
    why: (network) => spreadOf(network, 1),
  },
  {
    id: "heartbeat",
    title: "Follow a heartbeat",
    kinds: () => ["heartbeat"],
    path: COURIER,
    slow: 0.05,
    steps: [],
    look: () =>
      `A node that stays silent too long is declared dead, so ${COURIER} sends a heartbeat to three peers. Watch ` +
      "it spread.",
    why: (network, begin) => {
      const heartbeat = network.heartbeat(COURIER);
      const heard = heartbeat?.arrivals.size;
      const isOver = heartbeat?.published >= begin && network.messages.visible.length === 0;
      const { all } = network.history.copies(`heartbeat ${heartbeat?.number} of ${COURIER}`);
      return isOver
        ? `${heard} of ${network.running.length} nodes knew within ${lastDelay(network, heartbeat)} ms that ` +
            `${COURIER} is alive. Each immediately told three peers, for a total of ${all} copies.`
        : undefined;
    },
  },
  {
    id: "timeout",
    title: "Dead or just slow?",
    settings: ["heartbeat:2s", "timeout:5s"],
    kinds: () => ["heartbeat"],
    slow: 0.3,
    soon: 1,
    steps: [
      { action: "loss", value: () => "40", isDue: AT_ONCE },
      { action: "pause", value: (network) => network.running.at(-2).name, isDue: AT_ONCE },
    ],
    look: (network) =>
      `${network.step("pause")?.value ?? "A node"} is frozen, 40% of messages are lost, and the failure detector ` +
      "times out after 5 s. See who is declared dead.",
    why: (network) => {
      const pause = network.step("pause");
      const { millis, value } = pause;
      const [living] = wronglyDead(network);
      const wrong = living ? `some also declared ${living.name} dead, a false positive` : "no false positives occurred";
      return isDeadForOthers(network, value) && (living || network.millis - millis > 90_000)
        ? `Every peer declared ${value} dead ${seconds(silence(network, pause))} after its last heartbeat; ${wrong}. ` +
            "A longer timeout is safer but slower."
        : undefined;
    },
  },
  {
    id: "loss",
    title: "Lose messages",
    kinds: () => ["block"],
    steps: [
      { action: "loss", value: () => "33", isDue: AT_ONCE },
      { action: "publish", value: () => COURIER, isDue: AT_ONCE },
    ],
    look: () => "The network loses 33% of messages (×). See which nodes miss the block and how they recover.",
    why: (network) => spreadOf(network, 1),
  },
  {
    id: "forgery",
    title: "Forge a heartbeat",
    kinds: () => ["heartbeat"],
    steps: [{ action: "forge", value: (network) => network.running[3 % network.running.length].name, isDue: AT_ONCE }],
    look: (network) => {
      const author = network.step("forge")?.value ?? "another node";
      return `An attacker forges a heartbeat from ${author}. See if any node accepts it.`;
    },
    why: (network) => refusalOf(network, network.step("forge").value),
  },
];
