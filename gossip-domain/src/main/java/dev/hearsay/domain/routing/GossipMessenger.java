// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.routing;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.connection.Connections;
import dev.hearsay.domain.connection.Messenger;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.connection.Transfer;
import dev.hearsay.domain.id.BlockId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.ConnectionInfo;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Lane;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.time.Now;
import java.util.List;

/** Sends messages either through {@link PushGossip} or directly through {@link Connections}. */
@InternalApi
public final class GossipMessenger implements Messenger {

  private final Connections connections;
  private final PushGossip push;

  /** Creates a messenger for one node. */
  public GossipMessenger(Connections connections, PushGossip push) {
    this.connections = connections;
    this.push = push;
  }

  @Override
  public void gossip(SignedMessage message, PkiId from, Now now) {
    push.add(message, from, now);
  }

  @Override
  public void pushQueuedBlocks(Now now) {
    push.flushBlocks(now);
  }

  @Override
  public void send(PeerAddress target, GossipMessage message, Now now) {
    connections.send(target, message, now);
  }

  @Override
  public void send(PeerAddress target, SignedMessage encoded, Now now) {
    connections.send(target, encoded.envelope(), Lane.of(encoded.content()), now);
  }

  @Override
  public void respond(ConnectionInfo to, GossipMessage message, Now now) {
    connections.respond(to, message, now);
  }

  @Override
  public void respond(ConnectionInfo to, SignedMessage encoded, Now now) {
    connections.respond(to, encoded.envelope(), Lane.of(encoded.content()), now);
  }

  @Override
  public boolean isConnected(PkiId peer) {
    return connections.isConnected(peer);
  }

  @Override
  public boolean hasRoomForBlocks(PkiId peer) {
    return connections.hasRoomForBlocks(peer);
  }

  @Override
  public boolean isSending(PkiId peer, BlockId block) {
    return connections.isSending(peer, block);
  }

  @Override
  public List<Transfer> transfers() {
    return connections.transfers();
  }

  @Override
  public void probe(Endpoint endpoint, Now now) {
    connections.probe(endpoint, now);
  }

  @Override
  public void identify(Endpoint endpoint, Now now) {
    connections.identify(endpoint, now);
  }

  @Override
  public void disconnect(PkiId peer, String reason, Now now) {
    connections.disconnect(peer, reason, now);
  }
}
