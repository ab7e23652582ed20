// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.port.LinkEnd;
import dev.hearsay.domain.port.TlsTrust;
import dev.hearsay.domain.provider.TlsCredentials;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.domain.provider.TransportProvider;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * All contract tests for a transport. A subclass only implements {@link #provider()}. This class
 * generates certificates, starts nodes on free ports of {@code 127.0.0.1}, and runs {@link
 * CommContract}, {@link TlsTrustContract} and the tests that need control over a node's
 * configuration.
 *
 * <p>If the provider is a {@code StreamTransport}, its byte stream is tested first, and the other
 * tests run only if the byte stream is correct.
 *
 * <p>If the transport does not use TLS, override {@link #secured()} to return false.
 *
 * <p>The tests check these TLS rules:
 *
 * <ul>
 *   <li>A server certificate is valid for the dialed host, is within its validity period, and has
 *       the signature of a trusted CA.
 *   <li>An intermediate CA has a CA certificate, which the server sends or the dialing node already
 *       trusts.
 *   <li>A transport that verifies clients uses the current CAs, not the configured ones.
 *   <li>A link's certificate hash is the hash of the leaf certificate that was presented on it.
 *   <li>{@code replaceTrusted} applies to the next link of one node, even before that node starts,
 *       and distinguishes CAs that have the same name.
 *   <li>{@code configured} always returns the configured roots, which the node trusts along with
 *       its channels' CAs.
 * </ul>
 */
public abstract class TransportContract extends TransportTlsContract {

  private static final int MAX_MESSAGE_BYTES = 9 * 1024 * 1024;
  private static final int SMALL_MAX_MESSAGE_BYTES = 256 * 1024;

  @TempDir private Path directory;
  private @Nullable TransportProvider provider;
  private @Nullable TlsAuthority authority;
  private int nodes;

  /** Creates the provider of the transport under test. It creates all nodes of one test. */
  protected abstract TransportProvider provider();

  /**
   * Returns whether the dialing side sees an abort even if it has not requested the messages that
   * were written before the abort. The default is true. The accepting side must always see it.
   */
  protected boolean abortOvertakesMessagesToTheDialer() {
    return true;
  }

  // ---- size limits

  @Test
  void largeEnvelopeReachesTheDialerToo() {
    LinkId out = alice().connect(1, bob());
    LinkId in = bob().recorder().awaitInbound().link();
    List<Envelope> envelopes = List.of(envelopeOf(1), envelopeOf(8 * 1024 * 1024));

    alice().comm().request(out, 2);
    bob().writeAll(in, envelopes);

    assertThat(awaitEnvelopesOrEnd(alice(), out, 2)).isEqualTo(envelopes);
  }

  @Test
  void dialerEnforcesItsSizeLimitToo() {
    CommStation dialer = start(create(0, credentials(), SMALL_MAX_MESSAGE_BYTES));
    LinkId out = dialer.connect(1, bob());
    LinkId in = bob().recorder().awaitInbound().link();

    dialer.comm().request(out, 2);
    bob().writeAll(in, List.of(envelopeOf(1), envelopeOf(SMALL_MAX_MESSAGE_BYTES + 1)));

    assertThat(awaitEnvelopesOrEnd(dialer, out, 2)).containsExactly(envelopeOf(1));
    assertThat(dialer.recorder().awaitDown(out).cause()).isEqualTo(LinkEnd.OVERSIZED);
  }

  @Test
  @DisplayName("a message slightly below the configured size limit arrives in both directions")
  void envelopeJustBelowTheSizeLimitArrives() {
    CommStation dialer = start(create(0, credentials(), SMALL_MAX_MESSAGE_BYTES));
    CommStation acceptor = start(create(0, credentials(), SMALL_MAX_MESSAGE_BYTES));
    LinkId out = dialer.connect(1, acceptor);
    LinkId in = acceptor.recorder().awaitInbound().link();
    List<Envelope> envelopes = List.of(envelopeOf(1), envelopeOf(SMALL_MAX_MESSAGE_BYTES - 1024));
    dialer.comm().request(out, 2);
    acceptor.comm().request(in, 2);

    dialer.writeAll(out, envelopes);
    assertThat(awaitEnvelopesOrEnd(acceptor, in, 2)).isEqualTo(envelopes);

    acceptor.writeAll(in, envelopes);
    assertThat(awaitEnvelopesOrEnd(dialer, out, 2)).isEqualTo(envelopes);
  }

  // ---- dialing

  /** For a transport that does not use TCP, nothing is listening at the silent server's address. */
  @Test
  @DisplayName("a server that never responds delays neither the caller nor other dials")
  void silentServerDoesNotDelayOtherDials() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 8, InetAddress.getAllByName(HOST)[0])) {
      Endpoint endpoint = Endpoint.of(HOST, silent.getLocalPort());

      alice().comm().dial(LinkId.outbound(1), endpoint);
      alice().comm().ping(1, endpoint);

      assertThat(dials(alice(), bob())).as("whether another dial succeeds").isTrue();
    }
  }

  // ---- the end of a link

  @Test
  void beginningOfAVeryLongAbortReasonArrives() {
    LinkId out = alice().connect(1, bob());
    LinkId in = bob().recorder().awaitInbound().link();

    bob().comm().abort(in, "wrong type" + " € of message".repeat(10_000));

    CommReport.Down down = alice().recorder().awaitDown(out);
    assertThat(down.cause()).isEqualTo(LinkEnd.FAILED);
    assertThat(down.detail()).contains("wrong type");
    assertThat(bob().recorder().awaitDown(in).cause()).isEqualTo(LinkEnd.CLOSED_HERE);
  }

  @Test
  void acceptorSeesAnAbortBehindMessagesThatItHasNotRequested() {
    LinkId out = alice().connect(1, bob());
    LinkId in = bob().recorder().awaitInbound().link();
    alice().writeAll(out, envelopes("unrequested", 3));
    awaitRoundTripOnAnotherLink();

    alice().comm().abort(out, "not needed");

    assertThat(bob().recorder().awaitDown(in).cause()).isEqualTo(LinkEnd.FAILED);
    assertThat(bob().recorder().envelopes(in)).isEmpty();
  }

  @Test
  void dialerSeesAnAbortBehindMessagesThatItHasNotRequested() {
    LinkId out = alice().connect(1, bob());
    LinkId in = bob().recorder().awaitInbound().link();
    bob().writeAll(in, envelopes("unrequested", 3));
    awaitRoundTripOnAnotherLink();

    bob().comm().abort(in, "not needed");
    if (!abortOvertakesMessagesToTheDialer()) {
      alice().comm().request(out, 3);
    }

    assertThat(alice().recorder().awaitDown(out).cause()).isEqualTo(LinkEnd.FAILED);
  }

  @Test
  void finishedLinkWaitsForALateRequest() {
    LinkId out = alice().connect(1, bob());
    LinkId in = bob().recorder().awaitInbound().link();
    alice().writeAll(out, envelopes("last", 3));
    alice().comm().finish(out);
    awaitRoundTripOnAnotherLink();

    bob().comm().request(in, 3);

    assertThat(bob().recorder().awaitDown(in).cause()).isEqualTo(LinkEnd.COMPLETED);
    assertThat(bob().recorder().envelopes(in)).isEqualTo(envelopes("last", 3));
  }

  @Test
  void finishedLinkDeliversMoreThanFitsInItsBuffers() {
    LinkId out = alice().connect(1, bob());
    LinkId in = bob().recorder().awaitInbound().link();
    alice().writeAll(out, Collections.nCopies(100, envelopeOf(32 * 1024)));
    alice().comm().finish(out);

    bob().comm().request(in, 100);

    assertThat(bob().recorder().awaitDown(in).cause()).isEqualTo(LinkEnd.COMPLETED);
    assertThat(bob().recorder().envelopes(in)).hasSize(100);
  }

  /** A node whose certificate has been renewed starts a new transport on the same port. */
  @Test
  void closedTransportFreesItsPortImmediately() {
    TlsCredentials files = credentials();
    CommStation station = bob();
    int port = station.endpoint().port();
    for (int i = 0; i < 10; i++) {
      station.comm().close();
      station = start(create(port, files, MAX_MESSAGE_BYTES));
    }

    assertThat(dials(alice(), station)).as("whether the restarted transport is reachable").isTrue();
  }

  // ---- TLS

  /** Runs {@link TlsTrustContract} against {@link TransportAdapter#trust()}. */
  @Nested
  class Trust extends TlsTrustContract {
    @Override
    protected Site site() {
      assumeTls();
      TransportAdapter adapter = create(credentials());
      CommStation dialer = start(adapter);
      TlsAuthority first = authority();
      TlsAuthority second = newAuthority("second");
      CommStation secondServer = start(second.issue(HOST, first));
      return new Site() {
        @Override
        public TlsTrust trust() {
          return adapter.trust();
        }

        @Override
        public Bytes pem(Authority issuer) {
          return (issuer == Authority.FIRST ? first : second).pem();
        }

        @Override
        public Bytes der(Authority issuer) {
          return (issuer == Authority.FIRST ? first : second).der();
        }

        @Override
        public boolean links(Authority issuer) {
          return dials(dialer, issuer == Authority.FIRST ? bob() : secondServer);
        }
      };
    }
  }

  // ---- the fixture

  /** Alice has a higher size limit, so that she can send a message that exceeds Bob's limit. */
  @Override
  protected final CommStation newStation(String name) {
    int limit = name.equals("alice") ? 2 * MAX_MESSAGE_BYTES : MAX_MESSAGE_BYTES;
    return station(create(0, credentials(), limit));
  }

  @Override
  protected final CommStation rivalOf(CommStation running) {
    return station(create(running.endpoint().port(), credentials(), MAX_MESSAGE_BYTES));
  }

  @Override
  protected Endpoint nobody() {
    return Endpoint.of(HOST, 1);
  }

  @Override
  protected final int largestMessage() {
    return MAX_MESSAGE_BYTES;
  }

  @Override
  final TlsAuthority authority() {
    if (authority == null) {
      authority = newAuthority("first");
    }
    return authority;
  }

  @Override
  final TlsAuthority newAuthority(String name) {
    try {
      return new TlsAuthority(Files.createTempDirectory(directory, name), name);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  final TransportProvider sharedProvider() {
    if (provider == null) {
      provider = provider();
    }
    return provider;
  }

  @Override
  final TransportAdapter create(TlsCredentials files) {
    return create(0, files, MAX_MESSAGE_BYTES);
  }

  private TransportAdapter create(int port, TlsCredentials files, int maxMessageBytes) {
    Path home = directory.resolve("node-" + ++nodes);
    return sharedProvider()
        .create(
            new TestConfig(
                new OrgId("Org1MSP"), home, port, secured() ? files : null, maxMessageBytes));
  }

  private static CommStation station(TransportAdapter adapter) {
    return CommStation.of(adapter.comm(), () -> Endpoint.of(HOST, adapter.port().getAsInt()));
  }

  @Override
  final CommStation start(TransportAdapter adapter) {
    return added(station(adapter)).start();
  }

  private static List<Envelope> awaitEnvelopesOrEnd(CommStation station, LinkId link, int count) {
    CommRecorder recorder = station.recorder();
    recorder.awaitThat(
        count + " envelopes or the end of " + link,
        () ->
            recorder.envelopes(link).size() >= count
                || recorder.reports(CommReport.Down.class).stream()
                    .anyMatch(down -> down.link().equals(link)));
    return recorder.envelopes(link);
  }

  private static Envelope envelopeOf(int bytes) {
    return Envelope.unsigned(Bytes.wrap(new byte[bytes]));
  }
}
