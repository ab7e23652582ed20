// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.testing;

import dev.hearsay.domain.connection.Messenger;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.connection.Transfer;
import dev.hearsay.domain.id.BlockId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.ConnectionInfo;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.time.Now;
import java.util.List;

/** Has empty queues and fails on every command, for tests that override what they expect. */
public abstract class PartialMessenger implements Messenger {

  @Override
  public void gossip(SignedMessage message, PkiId from, Now now) {
    throw unexpected("gossip");
  }

  @Override
  public void pushQueuedBlocks(Now now) {}

  @Override
  public void send(PeerAddress target, GossipMessage message, Now now) {
    throw unexpected("send");
  }

  @Override
  public void send(PeerAddress target, SignedMessage encoded, Now now) {
    throw unexpected("send");
  }

  @Override
  public void respond(ConnectionInfo to, GossipMessage message, Now now) {
    throw unexpected("respond");
  }

  @Override
  public void respond(ConnectionInfo to, SignedMessage encoded, Now now) {
    throw unexpected("respond");
  }

  @Override
  public boolean isConnected(PkiId peer) {
    return true;
  }

  @Override
  public boolean hasRoomForBlocks(PkiId peer) {
    return true;
  }

  @Override
  public boolean isSending(PkiId peer, BlockId block) {
    return false;
  }

  @Override
  public List<Transfer> transfers() {
    return List.of();
  }

  @Override
  public void probe(Endpoint endpoint, Now now) {
    throw unexpected("probe");
  }

  @Override
  public void identify(Endpoint endpoint, Now now) {
    throw unexpected("identify");
  }

  @Override
  public void disconnect(PkiId peer, String reason, Now now) {
    throw unexpected("disconnect");
  }

  private static AssertionError unexpected(String method) {
    return new AssertionError(method + " was not expected");
  }
}
