// SPDX-License-Identifier: Apache-2.0

/** The numbers of blocks and of forged messages that are kept. */
const MAX_BLOCKS = 50;
const MAX_FORGED = 1000;

/** Limits the heartbeats that are kept. In each interval, every node delivers one heartbeat to every node. */
const MAX_HEARTBEAT_DELIVERIES = 40_000;

/** The simulator puts this endpoint in the heartbeats that it forges. */
const FORGED_ENDPOINT = "forged.example:7051";

/** Groups the messages from messages.js by the block or heartbeat that they carry. */
export class Traces {
  /** Block number -> the messages that carry the block or a part of it. */
  #blocks = new Map();
  /** Author's name -> a list of {sequence, number, author, published, copies}, oldest first. */
  #heartbeats = new Map();
  #forged = [];

  add(message, authorId) {
    const { kind, content } = message;
    if (kind === "block") {
      const numbers = (content.block ?? content.blocks ?? "").match(/\d+/g) ?? [];
      numbers.forEach((number) => this.#addToBlock(Number(number), message));
    } else if (kind === "heartbeat" && content.endpoint === FORGED_ENDPOINT) {
      this.#forged = [...this.#forged.slice(1 - MAX_FORGED), message];
    } else if (kind === "heartbeat") {
      this.#addToHeartbeat(message, authorId);
    }
  }

  #addToBlock(number, message) {
    if (!this.#blocks.has(number)) {
      this.#blocks.set(number, []);
    }
    this.#blocks.get(number).push(message);
    if (this.#blocks.size > MAX_BLOCKS) {
      this.#blocks.delete(Math.min(...this.#blocks.keys()));
    }
  }

  #addToHeartbeat(message, authorId) {
    const { author, "sequence number": sequence } = message.content;
    const all = this.#heartbeats.get(author) ?? [];
    this.#heartbeats.set(author, all);
    if (message.from === authorId && sequence !== all.at(-1)?.sequence) {
      const number = (all.at(-1)?.number ?? 0) + 1;
      all.push({ sequence, number, author: authorId, published: message.sent, copies: [] });
      const kept = Math.ceil(MAX_HEARTBEAT_DELIVERIES / this.#heartbeats.size ** 2);
      all.splice(0, all.length - kept);
    }
    if (sequence === all.at(-1)?.sequence) {
      all.at(-1).copies.push(message);
    }
  }

  /** Returns the copies of a block that had been sent by the given time. */
  ofBlock(number, millis) {
    return (this.#blocks.get(number) ?? []).filter(({ sent }) => sent <= millis);
  }

  /** Returns the forged messages that were sent in the given period. */
  forged(from, until) {
    return this.#forged.filter(({ sent }) => from <= sent && sent <= until);
  }

  /** Returns an author's latest heartbeat at the given time as a block (see state.js), along with its copies. */
  heartbeat(name, millis) {
    const heartbeat = this.#heartbeats.get(name)?.findLast(({ published }) => published <= millis);
    if (!heartbeat) {
      return undefined;
    }
    const { number, author, published } = heartbeat;
    const copies = heartbeat.copies.filter(({ sent }) => sent <= millis);
    const arrivals = new Map([[author, { millis: published, route: "author" }]]);
    const arrived = copies.filter(({ lost, arrival }) => !lost && arrival <= millis);
    for (const { from, to, arrival } of arrived.sort((a, b) => a.arrival - b.arrival)) {
      if (!arrivals.has(to)) {
        arrivals.set(to, { millis: Math.round(arrival), from, route: "pushed" });
      }
    }
    return { number, name: "Heartbeat", of: name, isHeartbeat: true, published, arrivals, copies };
  }
}
