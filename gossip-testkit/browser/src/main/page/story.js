// SPDX-License-Identifier: Apache-2.0

import { setText } from "./panels.js";
import { SCENES } from "./scenes.js";
import { READY_MILLIS } from "./session.js";
import { plural } from "./state.js";

const WELCOME =
  "These nodes keep copies of a ledger in sync by gossip, with no central coordinator. Choose a scene above, or " +
  "publish a block and watch it spread.";

/** During playback, a caption stays at least this long, so that neither a reader nor a screen reader is flooded. */
const CAPTION_MILLIS = 1000;

const $ = (id) => document.getElementById(id);

/** Returns the two captions that the page shows, as {look, why}. */
export function captionsOf({ guide, pending }) {
  const { scene, look, why } = guide.caption;
  return { look: look || (scene || pending.length > 0 ? "The nodes are discovering each other." : WELCOME), why };
}

/** Shows the scene buttons, the captions, and whatever the user is waiting for. */
export class Story {
  #session;
  #captionChanged = -Infinity;

  /** @param onChosen called with the scene that the user selects */
  constructor(session, onChosen) {
    this.#session = session;
    for (const scene of SCENES) {
      const button = document.createElement("button");
      button.type = "button";
      button.value = scene.id;
      button.textContent = scene.title;
      button.onclick = () => onChosen(scene);
      $("scenes").append(button);
    }
  }

  /** @param isPlayback whether the run is advancing on its own, as opposed to pausing or responding to the user */
  show(isPlayback = false) {
    const { network, guide, problem } = this.#session;
    const { scene, why } = guide.caption;
    if (!isPlayback || performance.now() - this.#captionChanged >= CAPTION_MILLIS) {
      this.#showCaption();
    }
    setText($("problem"), problem);
    const rest = `${plural(network.planned, "more step")} will run automatically to replay this link.`;
    setText(
      $("replay"),
      network.planned > 0 && !this.#session.player.isHurrying ? `${rest} Use any action to take control.` : "",
    );
    const next = scene && !why ? undefined : SCENES[SCENES.indexOf(guide.finished) + 1];
    for (const button of $("scenes").children) {
      const isCurrent = button.value === scene?.id;
      if (isCurrent && button.ariaPressed !== "true") {
        // On a phone, the buttons scroll sideways.
        $("scenes").scrollLeft = button.offsetLeft - button.offsetWidth / 2;
      }
      button.ariaPressed = isCurrent;
      button.classList.toggle("next", button.value === next?.id);
    }
    this.#showProgress();
  }

  #showCaption() {
    const { look, why } = captionsOf(this.#session);
    const before = $("story").textContent;
    setText($("look"), look);
    setText($("why"), why);
    if ($("story").textContent !== before) {
      this.#captionChanged = performance.now();
    }
  }

  #showProgress() {
    const { network, player, pending } = this.#session;
    $("progress").hidden = !player.isHurrying;
    if (player.isHurrying) {
      const nodes = network.settings.nodes * network.settings.orgs;
      const starting = network.millis > 0 ? `Starting ${plural(nodes, "node")}` : "Starting the nodes";
      const task = network.millis > READY_MILLIS && pending.length > 0 ? "Repeating the run" : starting;
      setText($("progress-text"), `${task}: ${Math.floor(100 * player.progress)}%`);
      $("progress-bar").value = player.progress;
    }
  }
}
