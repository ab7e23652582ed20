// SPDX-License-Identifier: Apache-2.0
package com.example;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.security.KeyException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/** Runs the signer against {@code vault server -dev}. Set {@code VAULT_BIN} to the program. */
@EnabledIfEnvironmentVariable(named = "VAULT_BIN", matches = ".+")
@Timeout(300)
class RealVaultTest {
  private final String token = UUID.randomUUID().toString();
  private String address;

  @Test
  void importedKeyStillSignsAfterARotation(@TempDir Path folder) throws Exception {
    TestPeer peer = TestPeer.withoutKeyFile(folder);
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      address = "127.0.0.1:" + free.getLocalPort();
    }
    Process server =
        vault(
            "server",
            "-dev",
            "-dev-no-store-token",
            "-log-level=error",
            "-dev-root-token-id=" + token,
            "-dev-listen-address=" + address);
    try {
      assertTrue(server.inputReader(UTF_8).lines().anyMatch(line -> line.contains("Root Token")));
      String key = Base64.getEncoder().encodeToString(peer.key().getEncoded());
      run("secrets", "enable", "transit");
      run("transit", "import", "transit/keys/peer0", key, "type=ecdsa-p256", "allow_rotation=true");
      run("write", "-f", "transit/keys/peer0/rotate");

      assertTrue(
          peer.isAcceptedWith(new VaultSigner(URI.create("http://" + address), token, "peer0", 1)));
      VaultSigner unknown = new VaultSigner(URI.create("http://" + address), token, "peer0", 9);
      assertThrows(KeyException.class, () -> unknown.sign(new byte[1]));
    } finally {
      server.destroyForcibly().waitFor();
    }
  }

  private void run(String... arguments) throws IOException, InterruptedException {
    Process command = vault(arguments);
    String output = new String(command.getInputStream().readAllBytes(), UTF_8);
    assertEquals(0, command.waitFor(), output);
  }

  private Process vault(String... arguments) throws IOException {
    ProcessBuilder command = new ProcessBuilder(System.getenv("VAULT_BIN"));
    command.command().addAll(List.of(arguments));
    command.environment().keySet().removeIf(name -> name.startsWith("VAULT_"));
    command.environment().putAll(Map.of("VAULT_ADDR", "http://" + address, "VAULT_TOKEN", token));
    return command.redirectErrorStream(true).start();
  }
}
