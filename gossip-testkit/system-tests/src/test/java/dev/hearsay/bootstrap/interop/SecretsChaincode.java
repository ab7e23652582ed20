// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import dev.hearsay.domain.id.Sha256;
import dev.hearsay.fixtures.process.ChildProcess;
import io.grpc.Grpc;
import io.grpc.InsecureServerCredentials;
import io.grpc.Server;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.peer.ChaincodeEvent;
import org.hyperledger.fabric.protos.peer.ChaincodeGrpc;
import org.hyperledger.fabric.protos.peer.ChaincodeID;
import org.hyperledger.fabric.protos.peer.ChaincodeInput;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.GetState;
import org.hyperledger.fabric.protos.peer.PurgePrivateState;
import org.hyperledger.fabric.protos.peer.PutState;
import org.hyperledger.fabric.protos.peer.Response;

/**
 * A chaincode that runs in the test, where Fabric's peers find it. Its arguments are {@code put},
 * {@code get} or {@code purge}, and keys of its only collection, whose members are those of the
 * first organization.
 */
final class SecretsChaincode extends ChaincodeGrpc.ChaincodeImplBase implements AutoCloseable {
  static final String NAME = "secrets";

  private static final String COLLECTION = "people";
  private static final int OK = 200;
  private static final int FAILED = 500;

  private final Path folder;
  private final Server server;

  private SecretsChaincode(Path folder) {
    try {
      this.folder = Files.createDirectories(folder);
      this.server =
          Grpc.newServerBuilderForPort(0, InsecureServerCredentials.create())
              .addService(this)
              .build()
              .start();
      write(
          "connection.json",
          "{\"address\":\"127.0.0.1:" + server.getPort() + "\",\"dial_timeout\":\"10s\"}");
      write("metadata.json", "{\"type\":\"running\",\"label\":\"" + NAME + "\"}");
      pack("code.tar.gz", "connection.json");
      pack("package.tar.gz", "metadata.json", "code.tar.gz");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Path write(String file, String text) {
    try {
      return Files.writeString(folder.resolve(file), text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void pack(String archive, String... files) {
    ChildProcess.of("tar", "-czf", archive)
        .arguments(files)
        .directory(folder)
        .run()
        .expectSuccess();
  }

  /** The value that it puts. */
  static String valueOf(String key) {
    return "the secret of " + key;
  }

  /** Its arguments for Fabric's command line. */
  static String arguments(String function, String... keys) {
    return "{\"Args\":[\"%s\",\"%s\"]}".formatted(function, String.join("\",\"", keys));
  }

  /** Installs it on a peer. */
  void install(FabricPeer peer) {
    peer.install(folder.resolve("package.tar.gz"));
  }

  /** Starts it, defined by both organizations, and installed on the first peer of the first one. */
  static SecretsChaincode deploy(FabricNetwork network) {
    SecretsChaincode chaincode =
        new SecretsChaincode(network.genesis().resolveSibling("chaincode"));
    chaincode.define(network);
    return chaincode;
  }

  private void define(FabricNetwork network) {
    FabricPeer first = network.peer(1, 0);
    FabricPeer second = network.peer(2, 0);
    String[] definition = {
      "--signature-policy",
      "OR('Org1MSP.member')",
      "--collections-config",
      write(
              "collections.json",
              """
              [{"name": "%s", "policy": "OR('Org1MSP.member')", "blockToLive": 0,
                "requiredPeerCount": 1, "maxPeerCount": 3}]
              """
                  .formatted(COLLECTION))
          .toString()
    };
    install(first);
    network.approve(NAME, first, with(definition, "--package-id", packageId()));
    network.approve(NAME, second, definition);
    network.transact(
        first,
        FabricNetwork.definition(
            "commit",
            NAME,
            with(
                definition,
                "--peerAddresses",
                first.endpoint().text(),
                "--tlsRootCertFiles",
                first.tlsRoot().toString(),
                "--peerAddresses",
                second.endpoint().text(),
                "--tlsRootCertFiles",
                second.tlsRoot().toString())));
  }

  private static String[] with(String[] options, String... more) {
    return Stream.of(options, more).flatMap(Stream::of).toArray(String[]::new);
  }

  private String packageId() {
    try {
      byte[] content = Files.readAllBytes(folder.resolve("package.tar.gz"));
      return NAME + ":" + HexFormat.of().formatHex(Sha256.digest().digest(content));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  // ---- at work

  @Override
  public StreamObserver<ChaincodeMessage> connect(StreamObserver<ChaincodeMessage> peer) {
    peer.onNext(
        ChaincodeMessage.newBuilder()
            .setType(ChaincodeMessage.Type.REGISTER)
            .setPayload(ChaincodeID.newBuilder().setName(packageId()).build().toByteString())
            .build());
    return new StreamObserver<>() {
      // the steps of each transaction that are left
      private final Map<String, Deque<ChaincodeMessage>> steps = new HashMap<>();

      @Override
      public void onNext(ChaincodeMessage message) {
        switch (message.getType()) {
          case KEEPALIVE -> peer.onNext(message);
          case TRANSACTION -> {
            steps.put(message.getTxid(), stepsOf(message));
            goOn(message, ByteString.EMPTY);
          }
          case RESPONSE -> goOn(message, message.getPayload());
          case ERROR -> complete(message, Response.newBuilder().setStatus(FAILED));
          default -> {}
        }
      }

      private void goOn(ChaincodeMessage message, ByteString result) {
        ChaincodeMessage next = steps.getOrDefault(message.getTxid(), new ArrayDeque<>()).poll();
        if (next == null) {
          complete(message, Response.newBuilder().setStatus(OK).setPayload(result));
        } else {
          peer.onNext(next);
        }
      }

      private void complete(ChaincodeMessage message, Response.Builder response) {
        steps.remove(message.getTxid());
        peer.onNext(
            reply(message, ChaincodeMessage.Type.COMPLETED, response.build()).toBuilder()
                .setChaincodeEvent(ChaincodeEvent.newBuilder().setEventName("done"))
                .build());
      }

      @Override
      public void onError(Throwable disconnected) {}

      @Override
      public void onCompleted() {
        peer.onCompleted();
      }
    };
  }

  private static ChaincodeMessage reply(
      ChaincodeMessage to, ChaincodeMessage.Type type, MessageLite payload) {
    return ChaincodeMessage.newBuilder()
        .setType(type)
        .setTxid(to.getTxid())
        .setChannelId(to.getChannelId())
        .setPayload(payload.toByteString())
        .build();
  }

  private static Deque<ChaincodeMessage> stepsOf(ChaincodeMessage transaction) {
    try {
      List<ByteString> arguments = ChaincodeInput.parseFrom(transaction.getPayload()).getArgsList();
      String function = arguments.getFirst().toStringUtf8();
      return arguments.stream()
          .skip(1)
          .map(key -> step(transaction, function, key.toStringUtf8()))
          .collect(Collectors.toCollection(ArrayDeque::new));
    } catch (InvalidProtocolBufferException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static ChaincodeMessage step(ChaincodeMessage transaction, String function, String key) {
    return switch (function) {
      case "get" ->
          reply(
              transaction,
              ChaincodeMessage.Type.GET_STATE,
              GetState.newBuilder().setCollection(COLLECTION).setKey(key).build());
      case "put" ->
          reply(
              transaction,
              ChaincodeMessage.Type.PUT_STATE,
              PutState.newBuilder()
                  .setCollection(COLLECTION)
                  .setKey(key)
                  .setValue(ByteString.copyFromUtf8(valueOf(key)))
                  .build());
      case "purge" ->
          reply(
              transaction,
              ChaincodeMessage.Type.PURGE_PRIVATE_DATA,
              PurgePrivateState.newBuilder().setCollection(COLLECTION).setKey(key).build());
      default -> throw new IllegalArgumentException(function);
    };
  }

  @Override
  public void close() {
    server.shutdownNow();
  }
}
