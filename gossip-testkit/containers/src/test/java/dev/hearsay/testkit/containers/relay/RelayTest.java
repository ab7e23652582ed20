// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.containers.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Map;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Only the test that started a relay can control it. */
@Timeout(60)
class RelayTest {
  private final Relay relay = new Relay(Map.of(7051, "peer0"), "secret");

  /** Sends a request with one line per semicolon, and returns the first line of the response. */
  private String send(String request) throws IOException, InterruptedException {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        Socket client = new Socket(server.getInetAddress(), server.getLocalPort());
        Socket accepted = server.accept()) {
      Lines.write(client.getOutputStream(), request.replace(';', '\n'));
      relay.answer(accepted);
      return Lines.read(client.getInputStream());
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CONTAINER a localhost 1;DONE",
        "wrong;HEAL;DONE",
        "ACCEPT peer0",
        "CLIENT a peer0",
        "CONNECT peer0:7051 HTTP/1.1;",
        "CONNECT peer0:7051 HTTP/1.1;Proxy-Authorization: Basic YTp3cm9uZw==;"
      })
  void requestWithoutTheSecretIsRefused(String request) {
    assertThatThrownBy(() -> send(request)).hasMessageContaining("secret");
  }

  @ParameterizedTest
  @CsvSource({
    "secret;HEAL;DONE, DONE",
    "CONNECT peer0:7051 HTTP/1.1;Proxy-Authorization: Basic YTpzZWNyZXQ=;, HTTP/1.1 200 connected"
  })
  void requestWithTheSecretIsAnswered(String request, String response)
      throws IOException, InterruptedException {
    assertThat(send(request)).isEqualTo(response);
  }
}
