// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.fault;

/**
 * The kinds of faults in a simulated network. The {@code --faults} option accepts these names.
 *
 * <p>A kind's {@link Reach} determines how many nodes it affects. Each fault also has a strength.
 * If a kind's description mentions full strength, weaker faults have proportionally less effect.
 * All other kinds ignore the strength.
 *
 * <p>This enum can grow in any release, so a {@code switch} over it needs a {@code default} branch.
 */
public enum FaultKind {
  // ---- links of one node, in both directions ----
  /** Messages are lost while the link stays up. At full strength, all messages are lost. */
  DROP(Reach.ONE),
  /** Messages are delayed. At full strength, the delay is up to two seconds. */
  DELAY(Reach.ONE),
  /** Messages arrive twice. At full strength, every message is duplicated. */
  DUPLICATE(Reach.ONE),
  /**
   * Messages are overtaken by later messages on the same link. At full strength, any message may be
   * overtaken.
   */
  REORDER(Reach.ONE),
  /** Messages arrive with a flipped bit. At full strength, every message is corrupted. */
  CORRUPT(Reach.ONE),
  /** Messages arrive truncated. At full strength, every message is truncated. */
  TRUNCATE(Reach.ONE),
  /** Links have limited bandwidth. At full strength, the limit is 200 bytes per second. */
  THROTTLE(Reach.ONE),
  /**
   * The sender reports a broken link even though its message arrives. At full strength, this
   * affects one message in ten.
   */
  FAIL_BUT_DELIVER(Reach.ONE),
  /** Either all of the node's outgoing traffic or all of its incoming traffic is lost. */
  ONE_WAY(Reach.ONE),
  /** Links are half-open: the node believes they are up, but the other side has lost them. */
  HALF_OPEN(Reach.ONE),
  /**
   * All links break once and can be redialed immediately. At full strength, one message in ten then
   * breaks its link again.
   */
  RESET(Reach.ONE),

  // ---- partitions ----
  /** The affected nodes and the remaining nodes cannot reach each other. */
  PARTITION(Reach.PART),
  /** Traffic to the affected nodes is lost, but traffic from them still arrives. */
  ONE_WAY_PARTITION(Reach.PART),
  /** A partition in which the first affected node can still reach both sides. */
  BRIDGE_PARTITION(Reach.BRIDGED_PART),

  // ---- processes and clocks ----
  /** The process is killed and later restarted with the same identity. */
  CRASH(Reach.ONE),
  /** The process is stopped gracefully and later restarted with the same identity. */
  RESTART(Reach.ONE),
  /** The process is killed and later restarted at the same endpoint with a new identity. */
  NEW_IDENTITY(Reach.ONE),
  /** The process pauses, then handles all queued inputs in a burst. */
  PAUSE(Reach.ONE),
  /**
   * The node takes extra time to handle each input, so inputs queue up. At full strength, each
   * input takes 20 ms.
   */
  SLOW_NODE(Reach.ONE),
  /**
   * The wall clock jumps, then jumps back when the fault ends. At full strength, it jumps by a day.
   */
  CLOCK_JUMP(Reach.ONE),
  /** The node's clocks run too fast or too slow. At full strength, they drift by 10%. */
  CLOCK_DRIFT(Reach.ONE),

  // ---- identities ----
  /**
   * The certificate expires while the node is using it. The node gets a new one when the fault
   * ends.
   */
  IDENTITY_EXPIRY(Reach.ONE),
  /**
   * The node gets a new certificate, and therefore a new PKI-ID, before the old certificate
   * expires.
   */
  RENEWAL(Reach.ONE),
  /** The node gets a new certificate after the old one has expired. */
  LATE_RENEWAL(Reach.ONE),
  /** The certificate is revoked. The node gets a new one when the fault ends. */
  REVOCATION(Reach.ONE),
  /**
   * The node's organization changes its CA, and all nodes in that organization get new identities.
   */
  CA_CHANGE(Reach.ONE),
  /** The node presents a different TLS certificate. */
  TLS_SWAP(Reach.ONE),
  /**
   * The node loses its links and does not present a TLS certificate when it dials. At half strength
   * or more, the node does not use TLS at all.
   */
  TLS_LAPSE(Reach.ONE),

  // ---- adversaries: another node of the same organization, with a valid identity ----
  /** An adversary impersonates other members, using forged signatures. */
  FORGED_SIGNATURES(Reach.ONE),
  /** An adversary replays other members' old heartbeats. */
  REPLAYED_ALIVE(Reach.ONE),
  /**
   * An adversary sends messages about itself that have older timestamps than its previous messages.
   */
  STALE_TIMESTAMPS(Reach.ONE),
  /** An adversary sends messages about itself that are dated far in the future. */
  FUTURE_TIMESTAMPS(Reach.ONE),
  /** An adversary reports a different ledger height to each peer. */
  EQUIVOCATING_HEIGHTS(Reach.ONE),
  /** An adversary advertises blocks and identities in digests but never sends them. */
  DIGEST_LIES(Reach.ONE),
  /**
   * An adversary floods peers with requests. At full strength, it sends each request twenty times
   * per second.
   */
  REQUEST_FLOOD(Reach.ONE),
  /**
   * The affected node itself, rather than a separate adversary, fails to forward or respond to some
   * messages. At full strength, it does not forward or respond to any.
   */
  SELECTIVE_DROP(Reach.ONE),
  /**
   * An adversary sends messages that no correct node would send: empty, oversized, outdated or
   * meant for another peer.
   */
  NONSENSE(Reach.ONE),
  /**
   * An adversary tries every request that might make other organizations reveal internal endpoints.
   */
  ENDPOINT_PROBING(Reach.ONE),

  // ---- applications ----
  /**
   * Until the fault ends, the application ignores its subscriptions, issues invalid commands, and
   * leaves its channels.
   */
  CARELESS_EMBEDDER(Reach.ONE),

  // ---- the commit path; only in scenarios with commits ----

  /** The process is killed at a random step of a commit, and restarted when the fault ends. */
  CRASH_IN_COMMIT(Reach.ONE),

  /**
   * The process is killed and later restarted with the latest configuration block as its join
   * block.
   */
  NEWER_JOIN_BLOCK(Reach.ONE),

  /**
   * After a few more blocks, writes to the ledger fail. A failed write may lose blocks that were
   * not forced to disk.
   */
  FULL_DISK(Reach.ONE),

  /**
   * The process is killed and later restarted with an empty disk and the latest configuration
   * block, so it has to backfill its ledger.
   */
  LOST_DISK(Reach.ONE),

  /**
   * The node publishes a block that an orderer signed but that does not link to the chain: a block
   * with a very high number, or an unauthorized configuration above a gap.
   */
  LYING_ORDERER(Reach.ONE),

  /** The node answers requests for old blocks with damaged signatures or padded metadata. */
  LYING_HISTORY(Reach.ONE),

  /**
   * The process is killed and later restarted, first with a join block from a re-created channel
   * and then with the correct join block.
   */
  WRONG_JOIN_BLOCK(Reach.ONE),
  /** In one of the node's channels, forcing the ledger to disk hangs until the fault ends. */
  HUNG_DISK(Reach.ONE),
  /** In one of the node's channels, the application takes a second per block. */
  SLOW_CONSUMER(Reach.ONE),
  /** No node can reach the orderers, which keep creating blocks. */
  ORDERER_OUTAGE(Reach.ONE),
  /**
   * An orderer outage during which the process is restarted with the latest configuration block.
   */
  RESTART_IN_OUTAGE(Reach.ONE),
  /**
   * The leader of the node's organization freezes. As soon as another node publishes a block in its
   * place, the leader resumes and the orderers become unreachable.
   */
  DEPOSED_LEADER(Reach.ONE),

  /**
   * The leader of the node's organization crashes, freezes, loses the orderers, hangs on its disk,
   * stops forwarding blocks, waits at an orderer that hangs for all nodes, or is behind a firewall
   * that forgets its connections. Half of the time, its successor fails too.
   */
  FAILED_LEADER(Reach.ONE);

  /** The number of nodes that a fault affects. */
  public enum Reach {
    /** One node. */
    ONE,
    /** At least one node and at most half of all nodes. */
    PART,
    /** Like {@link #PART}, but at least two nodes. */
    BRIDGED_PART
  }

  private final Reach reach;

  FaultKind(Reach reach) {
    this.reach = reach;
  }

  /** Returns how many nodes a fault of this kind affects. */
  public Reach reach() {
    return reach;
  }
}
