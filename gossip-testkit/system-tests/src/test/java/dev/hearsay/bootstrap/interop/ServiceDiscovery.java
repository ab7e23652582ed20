// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.hearsay.bootstrap.it.SigningPeer;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.hyperledger.fabric.protos.discovery.AuthInfo;
import org.hyperledger.fabric.protos.discovery.DiscoveryGrpc;
import org.hyperledger.fabric.protos.discovery.Peer;
import org.hyperledger.fabric.protos.discovery.PeerMembershipQuery;
import org.hyperledger.fabric.protos.discovery.Peers;
import org.hyperledger.fabric.protos.discovery.Query;
import org.hyperledger.fabric.protos.discovery.QueryResult;
import org.hyperledger.fabric.protos.discovery.Request;
import org.hyperledger.fabric.protos.discovery.SignedRequest;
import org.hyperledger.fabric.protos.gossip.Envelope;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;

/**
 * Asks the service discovery of a Fabric peer which peers are in a channel. The connection stays
 * open, since tests ask many times a second, and is opened again after a restart of the peer.
 */
final class ServiceDiscovery implements AutoCloseable {
  private static final int TIMEOUT_SECONDS = 20;

  private final ManagedChannel connection;
  private final SigningPeer client;

  /** Creates one for the peer at a port, without a connection yet. */
  ServiceDiscovery(int port, Path tlsRoot, SigningPeer client) {
    connection = GrpcChannels.to(port, tlsRoot, client.member()).build();
    this.client = client;
  }

  /**
   * A peer in a channel.
   *
   * @param height of its ledger
   * @param certificate in PEM
   */
  record Found(Endpoint endpoint, long height, String certificate) {
    private static Found of(Peer peer) {
      try {
        return new Found(
            new Endpoint(
                message(peer.getMembershipInfo()).getAliveMsg().getMembership().getEndpoint()),
            message(peer.getStateInfo()).getStateInfo().getProperties().getLedgerHeight(),
            SerializedIdentity.parseFrom(peer.getIdentity()).getIdBytes().toStringUtf8());
      } catch (InvalidProtocolBufferException e) {
        throw new IllegalArgumentException(e);
      }
    }

    private static GossipMessage message(Envelope envelope) throws InvalidProtocolBufferException {
      return GossipMessage.parseFrom(envelope.getPayload());
    }
  }

  /** The peers in a channel, including the one that is asked; none if it does not respond. */
  List<Found> peers(ChannelId channel) {
    connection.resetConnectBackoff();
    try {
      return DiscoveryGrpc.newBlockingStub(connection)
          .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
          .discover(request(channel))
          .getResultsList()
          .stream()
          .map(QueryResult::getMembers)
          .flatMap(members -> members.getPeersByOrgMap().values().stream())
          .map(Peers::getPeersList)
          .flatMap(List::stream)
          .map(Found::of)
          .toList();
    } catch (StatusRuntimeException noResponse) {
      return List.of();
    }
  }

  private SignedRequest request(ChannelId channel) {
    Request request =
        Request.newBuilder()
            .setAuthentication(
                AuthInfo.newBuilder()
                    .setClientIdentity(bytes(client.self().identity().serialized()))
                    .setClientTlsCertHash(bytes(client.tlsHash())))
            .addQueries(
                Query.newBuilder()
                    .setChannel(channel.toString())
                    .setPeerQuery(PeerMembershipQuery.getDefaultInstance()))
            .build();
    return SignedRequest.newBuilder()
        .setPayload(request.toByteString())
        .setSignature(bytes(client.crypto().sign(Bytes.wrap(request.toByteArray()))))
        .build();
  }

  private static ByteString bytes(Bytes value) {
    return ByteString.copyFrom(value.toArray());
  }

  @Override
  public void close() {
    connection.shutdownNow();
  }
}
