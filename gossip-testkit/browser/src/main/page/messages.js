// SPDX-License-Identifier: Apache-2.0

/** How long a lost message is shown in flight, and how long lost and rejected messages remain on the map. */
const LOST_MILLIS = 60;
const LOST_LINGER_MILLIS = 120;
const REFUSED_LINGER_MILLIS = 300;

/** When there are more messages than this, the oldest tenth of them is forgotten. */
const MAX_KNOWN = 100_000;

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
 * The recorded messages. Each is {id, kind, from, to, sent, arrival, lost, content, reason, detail}. arrival is
 * Infinity while the message waits for a limited uplink, and reason is set only if the message was rejected.
 */
export class Messages {
  /** The message kinds to show. */
  kinds;
  /** If set, only this author's heartbeats are shown. */
  author;
  /** The most recent message of a shown kind to be sent or received. */
  latest;
  /** The time before which messages have been forgotten. */
  begin = 0;
  /** All messages in the order in which they were sent, and by ID. */
  #all = [];
  #known = new Map();
  #queued = new Set();
  #millis = 0;
  #bytesPerMilli = Infinity;
  /** The number of messages that have been sent by #millis. */
  #count = 0;
  /** The messages that are in flight at #millis or have just arrived. */
  #recent = [];

  /** @param kinds a shared set that the caller may modify */
  constructor(kinds) {
    this.kinds = kinds;
  }

  /**
   * Records that a message was queued or sent.
   *
   * @param onNew called with the message unless it was already known from being queued
   */
  add({ type, message: id, kind, node: from, to, millis, arrival, lost, content }, onNew) {
    let message = this.#known.get(id);
    if (!message) {
      message = { id, kind, from, to, sent: millis, arrival: Infinity, lost: false, content };
      this.#all.push(message);
      this.#known.set(id, message);
      onNew(message);
    }
    if (type === "queued") {
      this.#queued.add(message);
    } else {
      this.#queued.delete(message);
      Object.assign(message, { lost, arrival: lost ? millis + LOST_MILLIS : arrival });
    }
    if (this.#all.length > MAX_KNOWN && this.#count > MAX_KNOWN / 10) {
      this.#all.splice(0, MAX_KNOWN / 10).forEach((old) => this.#known.delete(old.id));
      this.#count -= MAX_KNOWN / 10;
      this.begin = this.#all[0].sent;
    }
  }

  /** Records the loss of the messages that were waiting at a node when it stopped or when their link closed. */
  discardQueued({ node, peer, millis }) {
    for (const message of this.#queued) {
      if (message.from === node && (!peer || message.to === peer)) {
        this.#queued.delete(message);
        Object.assign(message, { lost: true, arrival: millis });
      }
    }
  }

  /** Records why a message was rejected. */
  refuse({ message: id, reason, detail }) {
    if (this.#known.has(id) && reason !== OF_CONNECTIONS) {
      Object.assign(this.#known.get(id), { reason, detail });
    }
  }

  /**
   * Moves to the given time.
   *
   * @param megabits the bandwidth of each uplink at that time, or 0 if there is no limit
   * @return whether a message of a shown kind has been sent or has arrived since the previous time
   */
  seek(millis, megabits) {
    const from = this.#millis;
    this.#millis = millis;
    this.#bytesPerMilli = 125 * megabits || Infinity;
    if (millis < from) {
      this.#count = 0;
      this.#recent = [];
    }
    let news = this.#recent.findLast((one) => from < one.arrival && one.arrival <= millis && this.isShown(one));
    for (; this.#all[this.#count]?.sent <= millis; this.#count++) {
      const message = this.#all[this.#count];
      this.#recent.push(message);
      news = this.isShown(message) ? message : news;
    }
    this.#recent = this.#recent.filter(({ arrival }) => arrival + REFUSED_LINGER_MILLIS > millis);
    this.latest = news ?? this.latest;
    return Boolean(news);
  }

  /** Returns the fraction of its path that a message has traveled. A lost message stops halfway. */
  progress(message) {
    const { sent, arrival, lost } = message;
    if (arrival === Infinity) {
      return Math.min(0.9, (this.#millis - sent) / (this.#uploadMillis(message.from) + LOST_MILLIS));
    }
    return (this.#millis >= arrival ? 1 : (this.#millis - sent) / (arrival - sent)) * (lost ? 0.5 : 1);
  }

  /** Estimates how long a node needs to send everything that waits for its uplink. */
  #uploadMillis(node) {
    const waiting = [...this.#queued].filter(({ from }) => from === node);
    return waiting.reduce((sum, { content }) => sum + Number(content.bytes ?? 0), 0) / this.#bytesPerMilli;
  }

  /** Whether any message of the given kind is in flight. */
  isUnderway(kind) {
    return this.#recent.some((message) => message.kind === kind && message.arrival > this.#millis);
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
    const found = [];
    for (let i = this.#count - 1; i >= 0 && found.length < count; i--) {
      if (this.isShown(this.#all[i])) {
        found.push(this.#all[i]);
      }
    }
    return found;
  }

  /** Returns the message with the given ID, if it has been sent yet. */
  get(id) {
    const message = this.#known.get(id);
    return message?.sent <= this.#millis ? message : undefined;
  }
}
