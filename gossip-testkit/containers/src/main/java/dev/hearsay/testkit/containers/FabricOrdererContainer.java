// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import com.fasterxml.jackson.jr.ob.JSON;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.wire.orderer.BroadcastResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.awaitility.core.ConditionTimeoutException;
import org.testcontainers.utility.DockerImageName;

/**
 * A Hyperledger Fabric orderer for use with {@link HearsayNetwork#withOrderer}. It joins the
 * network's channel during startup and cuts one block per transaction.
 */
public final class FabricOrdererContainer extends NodeContainer<FabricOrdererContainer> {
  private static final String SERVING = "Beginning to serve requests";
  private static final int ADMIN_PORT = 9444;
  private static final int SUCCESS = 200;

  /** The status that an orderer returns until a leader has been elected. */
  private static final int UNAVAILABLE = 503;

  private static final String CHANNELS = "/participation/v1/channels";
  private static final String BOUNDARY = "block-of-the-channel";

  private Bytes genesisBlock = Bytes.EMPTY;
  private Path authority = Path.of("");

  /**
   * Creates an orderer without starting it.
   *
   * @param image the image name, such as {@code hyperledger/fabric-orderer:3.1.6}
   */
  public FabricOrdererContainer(String image) {
    this(DockerImageName.parse(image));
  }

  /** Creates an orderer from the given image, without starting it. */
  public FabricOrdererContainer(DockerImageName image) {
    super(image, SERVING, NodeAddresses.ORDERER.ownPort(), ADMIN_PORT);
    withEnv("ORDERER_GENERAL_LISTENADDRESS", "0.0.0.0");
    withEnv("ORDERER_ADMIN_LISTENADDRESS", "0.0.0.0:" + ADMIN_PORT);
    withEnv("ORDERER_ADMIN_TLS_ENABLED", "false");
    withEnv("ORDERER_OPERATIONS_LISTENADDRESS", "0.0.0.0:" + METRICS_PORT);
    // Set the bootstrap method explicitly, because Fabric 2 has a different default.
    withEnv("ORDERER_GENERAL_BOOTSTRAPMETHOD", "none");
    withEnv("ORDERER_CHANNELPARTICIPATION_ENABLED", "true");
    withEnv("ORDERER_METRICS_PROVIDER", "prometheus");
    withEnv("ORDERER_GENERAL_LOCALMSPDIR", NodeSetup.MSP);
    withEnv("ORDERER_GENERAL_TLS_ENABLED", "true");
    withEnv("ORDERER_GENERAL_TLS_CERTIFICATE", NodeSetup.FOLDER + "tls/server.crt");
    withEnv("ORDERER_GENERAL_TLS_PRIVATEKEY", NodeSetup.FOLDER + "tls/server.key");
  }

  @Override
  void join(NodeSetup setup, Enrollment enrollment) {
    setup.copyFiles(enrollment);
    enrollment.set("ORDERER_GENERAL_LOCALMSPID", setup.node().mspId());
    genesisBlock = setup.channel().block(0);
    authority = setup.channel().tlsAuthority();
  }

  @Override
  public void start() {
    requireNetwork("withOrderer");
    super.start();
  }

  @Override
  void joinChannel() {
    try {
      postGenesisBlock();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot join the channel", e);
    }
  }

  /** Joins the channel in the same way as {@code osnadmin channel join}. */
  private void postGenesisBlock() throws IOException {
    HttpURLConnection request = connect(ADMIN_PORT, CHANNELS);
    request.setDoOutput(true);
    request.setRequestProperty("Content-Type", "multipart/form-data; boundary=" + BOUNDARY);
    try (OutputStream out = request.getOutputStream()) {
      out.write(
          """
          --%s
          Content-Disposition: form-data; name="config-block"; filename="config.block"

          """
              .formatted(BOUNDARY)
              .replace("\n", "\r\n")
              .getBytes(StandardCharsets.US_ASCII));
      out.write(genesisBlock.toArray());
      out.write(("\r\n--" + BOUNDARY + "--\r\n").getBytes(StandardCharsets.US_ASCII));
    }
    response(request);
  }

  /**
   * Submits a transaction and waits for the orderer to cut a block.
   *
   * @param transaction a signed envelope
   * @return the channel height, including the new block
   * @throws IOException if the orderer does not respond or rejects the transaction
   */
  long order(String channel, Bytes transaction) throws IOException {
    long before = height(channel);
    int port = currentPort(NodeAddresses.ORDERER.ownPort());
    try (OrdererConnection connection = new OrdererConnection(getHost(), port, authority)) {
      await("to become the leader", () -> isAccepted(connection.send(transaction)));
    }
    await("to create a block", () -> height(channel) > before);
    return height(channel);
  }

  private boolean isAccepted(BroadcastResponse response) throws IOException {
    if (response.getStatus() != SUCCESS && response.getStatus() != UNAVAILABLE) {
      throw new IOException(
          "%s rejected a transaction: %s %s"
              .formatted(getNodeName(), response.getStatus(), response.getInfo()));
    }
    return response.getStatus() == SUCCESS;
  }

  private void await(String goal, Waiting.Condition condition) {
    String what = getNodeName() + " " + goal;
    if (!Waiting.until(what, NodeWait.TIMEOUT, condition)) {
      throw new ConditionTimeoutException(
          "waited %s s for %s".formatted(NodeWait.TIMEOUT.toSeconds(), what));
    }
  }

  @Override
  public long height(String channel) throws IOException {
    String json = response(connect(ADMIN_PORT, CHANNELS + "/" + channel));
    return JSON.std.mapFrom(json).get("height") instanceof Number height ? height.longValue() : 0;
  }
}
