// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.running;

import static dev.hearsay.application.acceptance.RunningNodes.config;
import static dev.hearsay.application.acceptance.RunningNodes.done;

import dev.hearsay.application.ledger.BlockSink;
import dev.hearsay.application.ledger.LedgerFollower;
import dev.hearsay.application.service.GossipService;

/** Adds ledgers to running nodes. */
final class Followers {

  private Followers() {}

  /** Joins the channel, and commits its blocks to {@code sink}. */
  static LedgerFollower follow(GossipService node, BlockSink sink) {
    return done(LedgerFollower.join(node, config(1), sink));
  }
}
