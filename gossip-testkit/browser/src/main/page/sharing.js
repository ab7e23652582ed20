// SPDX-License-Identifier: Apache-2.0

import { linkToRun } from "./address.js";
import { passFocus } from "./focus.js";

/** How long the copied text stays visible. */
const SHOWN_MILLIS = 8000;

let closing;
/** The button that opened the panel. */
let opener;

const $ = (id) => document.getElementById(id);

/** Lets the user share a run as a link or as a command. */
export class Sharing {
  #session;
  #change;
  /** Whether the user has asked for the command, which needs the trace of a run that is still being prepared. */
  #owesCommand = false;

  /**
   * @param change applies a function that changes the session, and shows the effect
   * @param updateAddress brings the URL up to date
   */
  constructor(session, change, updateAddress) {
    this.#session = session;
    this.#change = change;
    $("copy-link").onclick = () => {
      updateAddress();
      copy($("copy-link"), "The link", linkToRun(), "Anyone who opens it sees the same run.");
    };
    $("copy-command").onclick = () => {
      this.#owesCommand = true;
      if (session.network.planned > 0) {
        change(() => session.player.skip());
      }
      this.update();
    };
    $("close-copy").onclick = close;
    document.addEventListener("click", ({ target }) => !target.closest("#copy, #sharing") && close());
  }

  get isOpen() {
    return !$("copy").hidden;
  }

  close() {
    close();
  }

  /**
   * Copies the command if the user has asked for it and the run has all of its steps. Playback pauses at the end of the
   * run, so that the run has a fixed duration.
   */
  update() {
    const { network, player } = this.#session;
    if (this.#owesCommand && !player.isHurrying && network.planned === 0) {
      this.#owesCommand = false;
      this.#change(() => this.#session.seek(network.end));
      this.#copyCommand(network);
    }
  }

  #copyCommand(network) {
    const end = Math.ceil(network.millis);
    network.runUntil(end);
    const { script, trace } = network;
    // PowerShell passes the quotes to hearsay.cmd only if the argument has a space. Without them, & ends the command.
    const command = `hearsay simulate --script '${script.replaceAll("&", "& ")}' --duration ${end / 1000}s`;
    copy($("copy-command"), "The command", command, `It replays this run in a terminal, with the trace ${trace}.`);
  }
}

function close() {
  clearTimeout(closing);
  passFocus($("copy"), opener);
  $("copy").hidden = true;
}

/** Copies the text and also displays it, because the page may not have clipboard access. */
async function copy(button, what, text, use) {
  clearTimeout(closing);
  opener = button;
  $("copy").hidden = false;
  $("copied-text").value = text;
  $("copied-text").ariaLabel = what;
  $("copied-text").select();
  try {
    await navigator.clipboard.writeText(text);
    $("copied").textContent = `${what} has been copied. ${use}`;
    closing = setTimeout(close, SHOWN_MILLIS);
  } catch {
    $("copied").textContent = `${what} is ready for you to copy. ${use}`;
  }
}
