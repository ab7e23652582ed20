// SPDX-License-Identifier: Apache-2.0

/** How long a lost message is shown in flight, and how long lost and rejected messages remain on the map. */
const LOST_MILLIS = 60;
const LOST_LINGER_MILLIS = 120;
const REFUSED_LINGER_MILLIS = 300;
const MAX_KNOWN = 3000;

const KNOWN = "The receiver already had it. This is normal, because gossip delivers redundant copies.";
const LATE = "The receiver was no longer waiting for it. This is normal when another node responds first.";

/** Reasons for ignoring a message that occur in normal operation. */
const USUAL = {
  "stale alive": KNOWN,
  "stale state info": KNOWN,
  "stale leadership": KNOWN,
  "known block": KNOWN,
  "old block": KNOWN,
  unsolicited: LATE,
};

/** Plain-language versions of rejection reasons. */
const PLAIN = { "handshake expected": "the handshake was not complete (handshake expected)" };

/** This reason reports an unreachable peer and does not refer to a specific message. */
const OF_CONNECTIONS = "unreachable";

export const plainReason = (reason) => PLAIN[reason] ?? reason;

/** Explains why a message was ignored. Returns undefined if it was accepted or was rejected as invalid. */
export const usualReason = (reason) => USUAL[reason];

/** Whether a message was rejected as invalid, as opposed to being ignored in normal operation. */
export const isRefused = ({ reason }) => Boolean(reason) && !USUAL[reason];

/**
 * The most recent messages. Each is {id, kind, from, to, sent, arrival, lost, content, reason, detail}, where reason is
 * set only if the message was rejected.
 */
export class Messages {
  /** The message kinds to show. */
  kinds;
  /** If set, only this author's heartbeats are shown. */
  author;
  #known = new Map();
  #underway = [];
  /** Messages that are in flight or have just arrived. */
  #recent = [];
  #millis = 0;

  /** @param kinds a shared set that the caller may modify */
  constructor(kinds) {
    this.kinds = kinds;
  }

  /** @param event the event reporting that a message was sent */
  add({ message: id, kind, node: from, to, millis: sent, arrival, lost, content }) {
    const message = { id, kind, from, to, sent, lost, content, arrival: lost ? sent + LOST_MILLIS : arrival };
    this.#known.set(id, message);
    this.#underway.push(message);
    this.#recent.push(message);
    if (this.#known.size > MAX_KNOWN) {
      this.#known.delete(this.#known.keys().next().value);
    }
    return message;
  }

  /** Records why a message was rejected. Returns the message, or undefined if the event refers to no known message. */
  refuse({ message: id, reason, detail }) {
    const message = this.#known.get(id);
    return message && reason !== OF_CONNECTIONS ? Object.assign(message, { reason, detail }) : undefined;
  }

  /** Returns the messages that have arrived since the last call, in order of arrival. */
  arrivedAt(millis) {
    this.#millis = millis;
    const arrived = this.#underway.filter((message) => message.arrival <= millis);
    if (arrived.length > 0) {
      this.#underway = this.#underway.filter((message) => message.arrival > millis);
      this.#recent = this.#recent.filter((message) => message.arrival + REFUSED_LINGER_MILLIS > millis);
    }
    return arrived.filter((message) => !message.lost).sort((a, b) => a.arrival - b.arrival);
  }

  /** Whether any message of the given kind is in flight. */
  isUnderway(kind) {
    return this.#underway.some((message) => message.kind === kind);
  }

  isShown({ kind, content }) {
    return this.kinds.has(kind) && (kind !== "heartbeat" || !this.author || content.author === this.author);
  }

  /** The messages currently on the map: in flight, or recently lost or rejected. */
  get visible() {
    return this.#recent.filter((message) => {
      const lingering = message.lost ? LOST_LINGER_MILLIS : isRefused(message) ? REFUSED_LINGER_MILLIS : 0;
      return this.isShown(message) && this.#millis < message.arrival + lingering;
    });
  }

  /** Returns the most recent messages of the shown kinds, newest first. */
  last(count) {
    return [...this.#known.values()]
      .filter((message) => this.isShown(message))
      .slice(-count)
      .reverse();
  }

  get(id) {
    return this.#known.get(id);
  }
}
