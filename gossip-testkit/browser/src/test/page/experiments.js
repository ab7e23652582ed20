// SPDX-License-Identifier: Apache-2.0

// The trace has to be imported first, so that the page's code uses the simulator that records it.
import { trace } from "./trace.js";
import { BAD_GRAMMAR, CLAIMS } from "./claims.js";
import { drawingOf } from "./drawing.js";
import { SCENES } from "./scenes.js";
import { Session } from "./session.js";
import { captionsOf } from "./story.js";

/*
 * Plays links, and scenes with random settings that are followed by random actions. Each sentence of a new caption, and
 * of the figure below it, must be a known claim that the trace bears out.
 */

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
const LONGEST_LINK_MILLIS = 130_000;

/** Returns a function that picks from a list, with the Park-Miller generator. */
function picker(seed) {
  let state = 1 + ((seed * 2_654_435_761) % 2_147_483_646);
  return (list) => {
    state = (state * 48_271) % 2_147_483_647;
    return list[state % list.length];
  };
}

const unusedClaims = new Set(CLAIMS);

/** Returns what is wrong with a sentence, or false. */
function faultOf(sentence, run, allowsLessons) {
  const claim = CLAIMS.find(({ pattern }) => pattern.test(sentence));
  const published = run.steps.filter(({ action }) => action === "publish").length;
  unusedClaims.delete(claim);
  return (
    (!claim && "unknown") ||
    (BAD_GRAMMAR.test(sentence) && "ungrammatical") ||
    (claim.isLesson && !allowsLessons && "the lesson of another run") ||
    (!claim.holds(run, published, ...claim.pattern.exec(sentence).slice(1)) && "false")
  );
}

/** A session whose texts are checked whenever a caption changes. */
class Experiment {
  session = new Session(new Set(["block"]), { onOpened() {}, onActed() {}, onRecorded() {} });
  faults = [];
  #allowsLessons;
  #said = {};
  #deadline;

  constructor(allowsLessons) {
    const { guide, network } = this.session;
    const update = guide.update.bind(guide);
    this.#allowsLessons = allowsLessons;
    guide.update = () => {
      const isOver = update();
      this.#check();
      return (isOver && network.planned === 0) || network.millis >= this.#deadline;
    };
  }

  #check() {
    const { network, guide } = this.session;
    const { look, why } = captionsOf(this.session);
    const changed = [look !== this.#said.look && look, why !== this.#said.why && why].filter((text) => text);
    this.#said = { look, why };
    if (changed.length > 0) {
      const { scene, topic, member } = guide.caption;
      const drawing = drawingOf(network, topic, member);
      const { title, result, detail } = { ...drawing, ...scene?.annotate?.(network, drawing) };
      const run = trace();
      const all = [...changed.flatMap((text) => text.slice(0, -1).split(". ")), title, result, detail];
      for (const sentence of all.filter((text) => text)) {
        const fault = faultOf(sentence, run, this.#allowsLessons);
        if (fault) {
          this.faults.push(`"${sentence}" is ${fault} after #${network.script}&scene=${scene?.id}`);
        }
      }
    }
  }

  /** Plays until an outcome is shown, or for the given time. */
  playFor(millis) {
    const { network, player } = this.session;
    this.#deadline = network.millis + millis;
    this.#check();
    player.speed = Infinity;
    for (let now = 0; player.isMoving; now += 100) {
      this.session.advance(now);
    }
  }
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

/** Returns the faults of a random experiment. */
window.experiment = (seed) => {
  const pick = picker(seed);
  const scene = SCENES[seed % SCENES.length];
  const experiment = new Experiment(false);
  const { session, faults } = experiment;
  session.follow(`seed=${seed}&0s=nodes:${pick([3, 4, 5])}`, scene, true);
  for (let changes = pick([1, 2, 3]); changes > 0; changes--) {
    const name = pick(Object.keys(SETTINGS));
    session.change(name, pick(SETTINGS[name]));
  }
  experiment.playFor(LONGEST_MILLIS);
  if (!session.guide.caption.why) {
    faults.push(`the scene ${scene.id} never ends after #${session.network.script}`);
  }
  for (let i = 0; i < 5; i++) {
    session.act(...randomAction(pick, session.network));
    experiment.playFor(pick([400, 30_000]));
  }
  return faults;
};

/** Plays the run of a link's fragment, and returns {faults, captions}. The captions are the last ones. */
window.play = (fragment) => {
  const [script, id] = fragment.split(/&?scene=/);
  const scene = SCENES.find((one) => one.id === id);
  const experiment = new Experiment(script === "");
  experiment.session.follow(script, scene, true);
  experiment.playFor(scene ? LONGEST_MILLIS : LONGEST_LINK_MILLIS);
  const { look, why } = captionsOf(experiment.session);
  return { faults: experiment.faults, captions: `${look} ${why}`.trim() };
};

/** Returns the patterns that no sentence has matched so far. */
window.unusedClaims = () => [...unusedClaims].map(({ pattern }) => pattern.source);
