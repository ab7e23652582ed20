// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.socket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.port.CommException;
import dev.hearsay.domain.provider.TlsCredentials;
import dev.hearsay.testkit.contracts.CommContract;
import dev.hearsay.testkit.contracts.CommStation;
import dev.hearsay.testkit.contracts.TlsAuthority;
import dev.hearsay.wire.ProtobufCodec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the contract over TLS 1.2. The tests of the providers use TLS 1.3. */
@Tag("slow")
class Tls12CommTest extends CommContract {

  private static final String HOST = "127.0.0.1";
  private static final int MAX_MESSAGE_BYTES = 9 * 1024 * 1024;
  private static final Duration GENEROUS = Duration.ofSeconds(15);

  private final TlsAuthority authority;

  Tls12CommTest(@TempDir Path directory) {
    authority = new TlsAuthority(directory, "ca");
  }

  @Override
  protected CommStation newStation(String name) {
    return station(0, files(), "TLSv1.2");
  }

  @Override
  protected CommStation rivalOf(CommStation running) {
    return station(running.endpoint().port(), files(), "TLSv1.2");
  }

  @Override
  protected int largestMessage() {
    return MAX_MESSAGE_BYTES;
  }

  @Override
  protected Endpoint nobody() {
    return Endpoint.of(HOST, 1);
  }

  @Test
  void nodesWithoutACommonTlsVersionGetNoLink() {
    CommStation older = station(0, files(), "TLSv1.2").start();
    CommStation newer = station(0, files(), "TLSv1.3").start();

    older.comm().dial(LinkId.outbound(1), newer.endpoint());

    assertThat(older.recorder().awaitDialled(LinkId.outbound(1))).isFalse();
    older.comm().close();
    newer.comm().close();
  }

  @Test
  void errorIdentifiesTheUnusableFile() {
    TlsCredentials valid = files();
    Path missing = valid.key().resolveSibling("missing.key");
    Path otherKey = files().key();

    assertFails(credentials(valid.certificate(), missing, valid.roots()), missing);
    assertFails(credentials(missing, valid.key(), valid.roots()), missing);
    assertFails(credentials(valid.certificate(), valid.key(), List.of(missing)), missing);
    assertFails(credentials(valid.key(), valid.key(), valid.roots()), valid.key());
    assertFails(credentials(valid.certificate(), valid.key(), List.of(otherKey)), otherKey);
    assertFails(credentials(valid.certificate(), otherKey, valid.roots()), otherKey);
  }

  private static void assertFails(TlsCredentials files, Path culprit) {
    assertThatThrownBy(() -> station(0, files, "TLSv1.2"))
        .isInstanceOf(CommException.class)
        .hasMessageContaining(culprit.toString())
        .hasMessageNotContaining("\n");
  }

  private TlsCredentials files() {
    return authority.issue(HOST, authority);
  }

  private static TlsCredentials credentials(Path certificate, Path key, List<Path> roots) {
    return new TlsCredentials(certificate, key, certificate, key, roots);
  }

  private static CommStation station(int port, TlsCredentials files, String version) {
    StreamSettings settings =
        StreamSettings.defaults()
            .with(values -> {
              values.tlsVersions = List.of(version);
              values.messageBytes = MAX_MESSAGE_BYTES;
              values.firstMessageBytes = 64 * 1024;
              values.unsentBytes = 64 * 1024;
              values.openTimeout = GENEROUS;
              values.closeTimeout = GENEROUS;
            });
    StreamComm comm =
        new StreamComm(new TcpTransport(), HOST, port, files, new ProtobufCodec(), settings);
    return CommStation.of(comm, () -> Endpoint.of(HOST, comm.port()));
  }
}
