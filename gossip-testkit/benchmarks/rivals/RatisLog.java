// SPDX-License-Identifier: Apache-2.0

import java.io.File;
import java.io.IOException;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.ratis.util.NetUtils;
import org.apache.ratis.util.TimeDuration;

/** A Raft group of Apache Ratis. Its default settings have neither TLS nor signatures. */
record RatisLog(RaftClient client) implements ReplicatedLog {

  static void main(String[] args) throws Exception {
    List<RaftPeer> members = new ArrayList<>();
    for (int index = 0; index < NODES; index++) {
      try (ServerSocket unused = new ServerSocket(0)) {
        String address = "127.0.0.1:" + unused.getLocalPort();
        members.add(RaftPeer.newBuilder().setId("node" + index).setAddress(address).build());
      }
    }
    RaftGroup group = RaftGroup.valueOf(RaftGroupId.valueOf(UUID.randomUUID()), members);
    for (RaftPeer member : members) {
      start(member, group, new File(args[0], member.getId().toString()));
    }
    new RatisLog(
            RaftClient.newBuilder().setRaftGroup(group).setProperties(new RaftProperties()).build())
        .report();
    Runtime.getRuntime().halt(0);
  }

  private static void start(RaftPeer member, RaftGroup group, File directory) throws IOException {
    RaftProperties properties = new RaftProperties();
    RaftServerConfigKeys.setStorageDir(properties, List.of(directory));
    GrpcConfigKeys.Server.setHost(properties, "127.0.0.1");
    GrpcConfigKeys.Server.setPort(
        properties, NetUtils.createSocketAddr(member.getAddress()).getPort());
    // With the default of 150 ms, a busy machine would cause elections.
    RaftServerConfigKeys.Rpc.setTimeoutMin(properties, TimeDuration.valueOf(2, TimeUnit.SECONDS));
    RaftServerConfigKeys.Rpc.setTimeoutMax(properties, TimeDuration.valueOf(4, TimeUnit.SECONDS));
    RaftServer.newBuilder()
        .setGroup(group)
        .setServerId(member.getId())
        .setProperties(properties)
        .setStateMachine(new Discarding())
        .build()
        .start();
  }

  @Override
  public void append(int entries, int entryBytes) {
    List<CompletableFuture<RaftClientReply>> replies =
        Stream.generate(() -> client.async().send(message(entryBytes))).limit(entries).toList();
    if (!replies.stream().map(CompletableFuture::join).allMatch(RaftClientReply::isSuccess)) {
      throw new IllegalStateException("Ratis has not confirmed an entry");
    }
  }

  private static Message message(int bytes) {
    return Message.valueOf(UnsafeByteOperations.unsafeWrap(ReplicatedLog.randomEntry(bytes)));
  }

  private static final class Discarding extends BaseStateMachine {
    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
      var entry = transaction.getLogEntry();
      updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
      return CompletableFuture.completedFuture(Message.EMPTY);
    }
  }
}
