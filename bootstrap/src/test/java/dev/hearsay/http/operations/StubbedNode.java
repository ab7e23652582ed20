// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.operations;

import dev.hearsay.application.service.GossipService;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.fixtures.ForwardingService;
import java.util.concurrent.CompletionStage;

/** A node that can do nothing but send messages. */
final class StubbedNode {
  private StubbedNode() {}

  /** A node that responds to each command to send something with {@code response}. */
  static GossipService responding(CompletionStage<Void> response) {
    return new ForwardingService() {
      @Override
      public CompletionStage<Void> send(GossipMessage message, PeerAddress... peers) {
        return response;
      }
    };
  }
}
