// SPDX-License-Identifier: Apache-2.0

// The trace has to be imported first, so that the page's code uses the simulator that records it.
import { trace } from "./trace.js";
import { CLAIMS } from "./claims.js";
import { SCENES } from "./scenes.js";
import { Session } from "./session.js";

/* Plays scenes with random settings, followed by random actions, and checks each new caption against the trace. */

const SETTINGS = {
  strategy: ["prefix-tree", "prefix-tree-whole", "fabric-push", "flood"],
  fanout: ["1", "2", "7"],
  loss: ["0", "10", "40", "70"],
  bandwidth: ["0", "100", "5"],
  size: ["1", "256"],
  delay: ["0.1s", "0.5s", "2s"],
  orgs: ["1", "2"],
  hidden: ["1", "2"],
};
const ACTIONS = ["publish", "publish", "stop", "pause", "cut", "forge", "undo"];

/** An outcome that takes longer than this has been given up on, so a scene that is still playing never ends. */
const LONGEST_MILLIS = 500_000;

/** Returns a function that picks from a list, with the Park-Miller generator. */
function picker(seed) {
  let state = 1 + ((seed * 2_654_435_761) % 2_147_483_646);
  return (list) => {
    state = (state * 48_271) % 2_147_483_647;
    return list[state % list.length];
  };
}

function falseClaims(caption) {
  const run = trace();
  const published = run.steps.filter(({ action }) => action === "publish").length;
  return CLAIMS.filter(({ pattern, holds }) => {
    const match = pattern.exec(caption);
    return match && !holds(run, published, ...match.slice(1));
  }).map(({ pattern }) => `"${caption}" is false in ${pattern}`);
}

function randomAction(pick, { running, state, hanging, cutOff }) {
  const stopped = [...state.nodes.values()].filter((node) => !running.includes(node));
  const undoing = [
    ...stopped.map(({ name }) => ["start", name]),
    ...[...hanging].map((name) => ["resume", name]),
    ...(cutOff.length > 0 ? [["heal", ""]] : []),
  ];
  const action = pick(ACTIONS);
  if (action === "undo" || running.length === 0) {
    return undoing.length > 0 ? pick(undoing) : ["loss", "0"];
  }
  return [action, pick(pick([0, 1]) && hanging.size > 0 ? [...hanging] : running.map(({ name }) => name))];
}

/** Returns {faults, captions}: what was false in one experiment, and everything that was said. */
window.experiment = (seed) => {
  const pick = picker(seed);
  const scene = SCENES[seed % SCENES.length];
  const session = new Session(new Set(["block"]), { onOpened() {}, onActed() {}, onRecorded() {} });
  const { network, guide, player } = session;
  const faults = [];
  const captions = new Set();
  const update = guide.update.bind(guide);
  let said = {};
  let deadline;
  guide.update = () => {
    const isOver = update();
    const { look, why } = guide.caption;
    for (const caption of [look !== said.look && look, why !== said.why && why].filter((text) => text)) {
      captions.add(caption);
      faults.push(...falseClaims(caption).map((fault) => `${fault} after #${network.script}`));
    }
    said = { look, why };
    return isOver || network.millis >= deadline;
  };
  const playFor = (millis) => {
    deadline = network.millis + millis;
    player.speed = Infinity;
    for (let now = 0; player.isMoving; now += 100) {
      session.advance(now);
    }
  };

  session.follow(`seed=${seed}&0s=nodes:${pick([3, 4, 5])}`, scene, true);
  for (let changes = pick([1, 2, 3]); changes > 0; changes--) {
    const name = pick(Object.keys(SETTINGS));
    session.change(name, pick(SETTINGS[name]));
  }
  playFor(LONGEST_MILLIS);
  if (!guide.caption.why) {
    faults.push(`the scene ${scene.id} never ends after #${network.script}`);
  }
  for (let i = 0; i < 5; i++) {
    session.act(...randomAction(pick, network));
    playFor(pick([400, 30_000]));
  }
  return { faults, captions: [...captions] };
};
