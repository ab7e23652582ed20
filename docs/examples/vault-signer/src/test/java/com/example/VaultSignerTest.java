// SPDX-License-Identifier: Apache-2.0
package com.example;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyException;
import java.security.Signature;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the signer against a stand-in for Vault that holds version 2 of the key {@code peer0}. */
@Timeout(300)
class VaultSignerTest {
  private static final String TOKEN = "hvs.secret";
  private static final Pattern REQUEST =
      Pattern.compile("\\{\"input\":\"(.*)\",\"key_version\":2}");

  private TestPeer peer;
  private HttpServer vault;
  private VaultSigner signer;
  private Path keystore;
  private String address;
  private volatile String validToken = TOKEN;
  private volatile int status = 200;
  private volatile boolean hangs;

  @BeforeEach
  void startStandIn(@TempDir Path folder) throws Exception {
    peer = TestPeer.withoutKeyFile(folder);
    vault = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    vault.createContext("/v1/transit/sign/peer0/sha2-256", this::respond);
    vault.start();
    Files.writeString(folder.resolve("vault-key"), "peer0:2\r\n");
    keystore = folder;
    address = "http://127.0.0.1:" + vault.getAddress().getPort();
    signer =
        new VaultProvider(Map.of("VAULT_ADDR", address, "VAULT_TOKEN", TOKEN)).signerFor(folder);
  }

  @AfterEach
  void stopStandIn() {
    vault.stop(0);
  }

  private void respond(HttpExchange call) throws IOException {
    Matcher request = REQUEST.matcher(new String(call.getRequestBody().readAllBytes(), UTF_8));
    boolean isAllowed = validToken.equals(call.getRequestHeaders().getFirst("X-Vault-Token"));
    int answer = isAllowed ? status : 403;
    call.sendResponseHeaders(request.matches() ? answer : 400, 0);
    if (hangs) {
      call.getResponseBody().flush();
      return;
    }
    try (call) {
      Signature signature = Signature.getInstance("SHA256withECDSA");
      signature.initSign(peer.key());
      signature.update(Base64.getDecoder().decode(request.group(1)));
      String value = "vault:v2:" + Base64.getEncoder().encodeToString(signature.sign());
      call.getResponseBody()
          .write(("{\"data\":{\"signature\":\"" + value + "\"}}").getBytes(UTF_8));
    } catch (GeneralSecurityException e) {
      throw new IOException(e);
    }
  }

  @Test
  void peerAcceptsANodeWhoseKeyIsInVault() throws InterruptedException {
    assertTrue(peer.isAcceptedWith(signer));
  }

  @Test
  void sealedVaultIsAnOutageButADeniedTokenIsNot() {
    status = 503;
    assertThrows(IOException.class, () -> signer.sign(new byte[1]));
    status = 403;
    Exception denied = assertThrows(KeyException.class, () -> signer.sign(new byte[1]));
    assertFalse(denied.toString().contains(TOKEN));
  }

  private VaultSigner withTokenFile(Path file) {
    return new VaultProvider(
            Map.of(
                "VAULT_ADDR", address, "VAULT_TOKEN", TOKEN, "VAULT_TOKEN_FILE", file.toString()))
        .signerFor(keystore);
  }

  @Test
  void expiredTokenInAFileIsAnOutageUntilTheFileIsReplaced() throws Exception {
    Path file = Files.writeString(keystore.resolve("token"), TOKEN);
    VaultSigner rotating = withTokenFile(file);
    rotating.sign(new byte[1]);

    validToken = "hvs.next";
    Exception denied = assertThrows(IOException.class, () -> rotating.sign(new byte[1]));
    assertFalse(denied.toString().contains(TOKEN));

    Files.writeString(file, "\uFEFF hvs.next\r\n");
    assertTrue(rotating.sign(new byte[1]).length > 0);
    status = 400;
    assertThrows(KeyException.class, () -> rotating.sign(new byte[1]));
  }

  @Test
  void tokenFileNeedsNoTokenVariable() throws Exception {
    Path file = Files.writeString(keystore.resolve("token"), TOKEN);
    Map<String, String> variables =
        Map.of("VAULT_ADDR", address, "VAULT_TOKEN_FILE", file.toString());

    assertTrue(new VaultProvider(variables).signerFor(keystore).sign(new byte[1]).length > 0);
  }

  @Test
  void unusableTokenFileIsAnOutageAndIsNotQuoted() throws IOException {
    Path file = keystore.resolve(TOKEN); // As if the variable held the token instead of a path.
    VaultSigner rotating = withTokenFile(file);
    assertTokenFileIsBlamed(rotating);

    for (String content : List.of("", TOKEN + "\nmore", TOKEN + "\u00e9", TOKEN.repeat(10_000))) {
      Files.writeString(file, content);
      assertTokenFileIsBlamed(rotating);
    }
  }

  private static void assertTokenFileIsBlamed(VaultSigner signer) {
    Exception refused = assertThrows(IOException.class, () -> signer.sign(new byte[1]));
    assertTrue(refused.toString().contains("token file"));
    assertFalse(refused.toString().contains(TOKEN));
    assertNull(refused.getCause());
  }

  @Test
  void unfinishedResponseTimesOut() {
    hangs = true;
    Exception late = assertThrows(IOException.class, () -> signer.sign(new byte[1]));
    assertTrue(late.getCause() instanceof TimeoutException);
  }

  @Test
  void malformedTokenIsNotQuoted() {
    URI url = URI.create("http://127.0.0.1");
    Exception refused =
        assertThrows(
            IllegalArgumentException.class, () -> new VaultSigner(url, TOKEN + "\n", "peer0", 1));
    assertFalse(refused.toString().contains(TOKEN));
  }
}
