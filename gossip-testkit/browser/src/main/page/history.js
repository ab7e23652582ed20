// SPDX-License-Identifier: Apache-2.0

/** Facts about a run that the captions need but that the live map's state does not keep. */
export class History {
  /** Maps a name such as "block 1" or "heartbeat 3 of org1-peer0" to {lost, senders: ID -> copies}. */
  #copies = new Map();
  /** One {node, peer, millis} entry for each time a node declared a peer dead. */
  deaths = [];
  /** Messages that were rejected for a reason other than being duplicates or late. */
  refused = [];
  /** Maps an author's name to the {sequence, number} of its latest heartbeat. */
  #heartbeats = new Map();

  /** Counts one copy of a block or heartbeat. */
  sent(message, authorId) {
    const { kind, from, lost, content } = message;
    const name = kind === "heartbeat" ? this.#nameOfHeartbeat(message, authorId) : `block ${content.block}`;
    if (kind === "heartbeat" || (kind === "block" && content.block)) {
      const copies = this.#copies.get(name) ?? { lost: 0, senders: new Map() };
      copies.lost += Number(lost);
      copies.senders.set(from, (copies.senders.get(from) ?? 0) + 1);
      this.#copies.set(name, copies);
    }
  }

  #nameOfHeartbeat(message, authorId) {
    const { author, "sequence number": sequence } = message.content;
    const last = this.#heartbeats.get(author);
    if (message.from === authorId && sequence !== last?.sequence) {
      this.#heartbeats.set(author, { sequence, number: (last?.number ?? 0) + 1 });
    }
    return `heartbeat ${this.heartbeat(message)} of ${author}`;
  }

  /** Returns a heartbeat's number, counting from 1 for each author, or undefined if it is outdated or forged. */
  heartbeat({ content }) {
    const last = this.#heartbeats.get(content.author);
    return last?.sequence === content["sequence number"] ? last.number : undefined;
  }

  /** Returns the copy counts for a block or heartbeat: {all, lost, senders: ID -> copies}. */
  copies(name) {
    const { lost, senders } = this.#copies.get(name) ?? { lost: 0, senders: new Map() };
    return { all: [...senders.values()].reduce((sum, one) => sum + one, 0), lost, senders };
  }
}
