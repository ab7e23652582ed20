// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.fault;

/**
 * The kinds of faults in a simulated network; {@code --faults} takes their names.
 *
 * <p>Each fault affects as many nodes as its {@link Reach} says. Where a kind mentions full
 * strength, weaker faults have proportionally less effect; all other kinds have one strength only.
 */
public enum FaultKind {
  // ---- links of one node, in both directions ----
  /** Messages are lost, while the link stays up. At full strength: all of them. */
  DROP(Reach.ONE),
  /** Messages are delayed. At full strength: by up to two seconds. */
  DELAY(Reach.ONE),
  /** Messages arrive twice. At full strength: all of them. */
  DUPLICATE(Reach.ONE),
  /** Messages are overtaken by others of the same link. At full strength: all may be. */
  REORDER(Reach.ONE),
  /** Messages arrive with a changed bit. At full strength: all of them. */
  CORRUPT(Reach.ONE),
  /** Messages arrive without their end. At full strength: all of them. */
  TRUNCATE(Reach.ONE),
  /** Links have little bandwidth. At full strength: 200 bytes per second. */
  THROTTLE(Reach.ONE),
  /**
   * The writer reports a broken link, although its message arrives. At full strength: at every
   * tenth message.
   */
  FAIL_BUT_DELIVER(Reach.ONE),
  /** Either nothing that the node sends arrives, or nothing that is sent to it. */
  ONE_WAY(Reach.ONE),
  /** Links are half-open: the node takes them for up, the other side has lost them. */
  HALF_OPEN(Reach.ONE),
  /**
   * All links break once, and may be dialled again at once. At full strength they break again at
   * every tenth message.
   */
  RESET(Reach.ONE),

  // ---- partitions ----
  /** The nodes and all others cannot reach each other. */
  PARTITION(Reach.PART),
  /** Nothing that others send reaches the nodes, while the other direction is open. */
  ONE_WAY_PARTITION(Reach.PART),
  /** A partition of which the first node reaches both sides. */
  BRIDGE_PARTITION(Reach.BRIDGED_PART),

  // ---- processes and clocks ----
  /** The process is killed, and started later with the same identity. */
  CRASH(Reach.ONE),
  /** The process is stopped in good order, and started later with the same identity. */
  RESTART(Reach.ONE),
  /** The process is killed, and started later at the same endpoint with another identity. */
  NEW_IDENTITY(Reach.ONE),
  /** The process pauses, and then handles all waiting inputs at once. */
  PAUSE(Reach.ONE),
  /** Each step takes time, so that inputs wait. At full strength: 20 ms. */
  SLOW_NODE(Reach.ONE),
  /** The wall clock jumps, and back at the end. At full strength: by a day. */
  CLOCK_JUMP(Reach.ONE),
  /** The clocks run too fast or too slow. At full strength: by a tenth. */
  CLOCK_DRIFT(Reach.ONE),

  // ---- identities ----
  /** The certificate expires while the node uses it. The node gets a new one at the end. */
  IDENTITY_EXPIRY(Reach.ONE),
  /** The node gets a new certificate, and with it another PKI-ID, before the former one expires. */
  RENEWAL(Reach.ONE),
  /** The node gets a new certificate after the former one has expired. */
  LATE_RENEWAL(Reach.ONE),
  /** The certificate is revoked. The node gets a new one at the end. */
  REVOCATION(Reach.ONE),
  /** The node's organization changes its CA: all its nodes get new identities. */
  CA_CHANGE(Reach.ONE),
  /** The node presents another TLS certificate. */
  TLS_SWAP(Reach.ONE),
  /**
   * The node loses its links and presents no TLS certificate where it dials; from half strength on
   * it does not use TLS at all.
   */
  TLS_LAPSE(Reach.ONE),

  // ---- adversaries: another node of the same organization, with a valid identity ----
  /** Sends messages in the name of others with forged signatures. */
  FORGED_SIGNATURES(Reach.ONE),
  /** Repeats old alive messages of others. */
  REPLAYED_ALIVE(Reach.ONE),
  /** Sends messages about itself that are older than its former ones. */
  STALE_TIMESTAMPS(Reach.ONE),
  /** Sends messages about itself that are dated far in the future. */
  FUTURE_TIMESTAMPS(Reach.ONE),
  /** Reports another ledger height to each peer. */
  EQUIVOCATING_HEIGHTS(Reach.ONE),
  /** Offers blocks and identities in digests, and never sends one. */
  DIGEST_LIES(Reach.ONE),
  /** Floods peers with requests. At full strength: each request twenty times a second. */
  REQUEST_FLOOD(Reach.ONE),
  /**
   * The named node itself does not relay or answer some messages. At full strength: none of them.
   */
  SELECTIVE_DROP(Reach.ONE),
  /** Sends messages that no node would send: empty, oversized, outdated or for another peer. */
  NONSENSE(Reach.ONE),
  /** Tries all requests by which other organizations might reveal internal endpoints. */
  ENDPOINT_PROBING(Reach.ONE),

  // ---- embedders ----
  /**
   * The embedder reads nothing of its subscriptions, gives impossible commands, and leaves its
   * channels until the end.
   */
  CARELESS_EMBEDDER(Reach.ONE),

  // ---- the commit path; only in scenarios with commits ----

  /** The process is killed at a random step of a commit, and started again at the end. */
  CRASH_IN_COMMIT(Reach.ONE),

  /** The process is killed, and started later with the newest configuration block to join with. */
  NEWER_JOIN_BLOCK(Reach.ONE),

  /**
   * After a few more blocks, writes to the ledger fail. They may lose blocks that were not forced.
   */
  FULL_DISK(Reach.ONE);

  /** How many nodes a fault affects. */
  public enum Reach {
    /** One node. */
    ONE,
    /** One node or more, at most half of them. */
    PART,
    /** As {@link #PART}, but at least two nodes. */
    BRIDGED_PART
  }

  private final Reach reach;

  FaultKind(Reach reach) {
    this.reach = reach;
  }

  /** How many nodes a fault of this kind affects. */
  public Reach reach() {
    return reach;
  }
}
