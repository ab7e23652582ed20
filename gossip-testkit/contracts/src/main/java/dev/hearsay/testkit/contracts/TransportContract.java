// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.Sha256;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.port.LinkEnd;
import dev.hearsay.domain.port.LinkInfo;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.port.TlsTrust;
import dev.hearsay.domain.provider.ConfiguredNode;
import dev.hearsay.domain.provider.TlsCredentials;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.domain.provider.TransportProvider;
import dev.hearsay.wire.der.PemBlock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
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
 */
public abstract class TransportContract extends ByteStreamContract {

  private static final int MAX_MESSAGE_BYTES = 9 * 1024 * 1024;
  private static final int SMALL_MAX_MESSAGE_BYTES = 256 * 1024;

  @TempDir private Path directory;
  private @Nullable TransportProvider provider;
  private @Nullable TlsAuthority authority;
  private int nodes;
  private long dials = 100;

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

  @Test
  void serverCertificateMustBeValidForTheDialedHost() {
    assumeTls();
    CommStation impostor = start(authority().issue("other.invalid", authority()));

    assertThat(dials(alice(), impostor)).as("link opened despite a host name mismatch").isFalse();
  }

  @Test
  void tlsHashesMatchTheClientAndServerCertificates() throws IOException {
    assumeTls();
    TlsCredentials client = credentials();
    TlsCredentials server = credentials();
    CommStation dialer = start(client);
    CommStation acceptor = start(server);

    LinkInfo outbound = dialer.recorder().awaitUp(dialer.connect(1, acceptor)).info();
    LinkInfo inbound = acceptor.recorder().awaitInbound().info();

    Bytes clientHash = hash(client.clientCertificate());
    Bytes serverHash = hash(server.certificate());
    assertThat(outbound.ownTlsHash()).as("the dialer's own hash").isEqualTo(clientHash);
    assertThat(outbound.remoteTlsHash()).as("the dialer's remote hash").isEqualTo(serverHash);
    assertThat(inbound.ownTlsHash()).as("the acceptor's own hash").isEqualTo(serverHash);
    assertThat(inbound.remoteTlsHash()).as("the acceptor's remote hash").isEqualTo(clientHash);
  }

  /** Runs {@link TlsTrustContract} against {@link TransportAdapter#trust()}. */
  @Nested
  class Trust extends TlsTrustContract {
    @Override
    protected Site site() {
      assumeTls();
      TransportAdapter adapter = create(0, credentials(), MAX_MESSAGE_BYTES);
      CommStation dialer = start(adapter);
      TlsAuthority first = authority();
      TlsAuthority second = new TlsAuthority(directory, "second-" + nodes);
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

  private TlsAuthority authority() {
    if (authority == null) {
      authority = new TlsAuthority(directory, "first");
    }
    return authority;
  }

  private TlsCredentials credentials() {
    return authority().issue(HOST, authority());
  }

  @Override
  final TransportProvider sharedProvider() {
    if (provider == null) {
      provider = provider();
    }
    return provider;
  }

  private TransportAdapter create(int port, TlsCredentials files, int maxMessageBytes) {
    Path home = directory.resolve("node-" + ++nodes);
    return sharedProvider()
        .create(new TestConfig(port, secured() ? files : null, maxMessageBytes, home));
  }

  private static CommStation station(TransportAdapter adapter) {
    return CommStation.of(adapter.comm(), () -> Endpoint.of(HOST, adapter.port().getAsInt()));
  }

  private CommStation start(TransportAdapter adapter) {
    return added(station(adapter)).start();
  }

  private CommStation start(TlsCredentials files) {
    return start(create(0, files, MAX_MESSAGE_BYTES));
  }

  private void assumeTls() {
    assumeTrue(secured(), "the transport does not use TLS");
  }

  /** Dials and returns whether the link came up. */
  private boolean dials(CommStation dialer, CommStation acceptor) {
    LinkId link = LinkId.outbound(++dials);
    dialer.comm().dial(link, acceptor.endpoint());
    return dialer.recorder().awaitDialled(link);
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

  private static Bytes hash(Path certificate) throws IOException {
    Bytes der = PemBlock.first(Bytes.wrap(Files.readAllBytes(certificate))).orElseThrow().content();
    return Bytes.wrap(Sha256.digest().digest(der.toArray()));
  }

  /** The configuration of a node that has no MSP and stores no private data. */
  private record TestConfig(
      int listenPort, @Nullable TlsCredentials files, int maxMessageBytes, Path dataFolder)
      implements ConfiguredNode {

    @Override
    public String listenHost() {
      return HOST;
    }

    @Override
    public Optional<TlsCredentials> tls() {
      return Optional.ofNullable(files);
    }

    @Override
    public MessageCodec codec() {
      return new EnvelopeOnlyCodec();
    }

    @Override
    public InstantSource clock() {
      return InstantSource.system();
    }

    @Override
    public OrgId org() {
      return new OrgId("Org1MSP");
    }

    @Override
    public Path mspFolder() {
      return dataFolder.resolve("msp");
    }

    @Override
    public Path keystore() {
      return mspFolder().resolve("keystore");
    }

    @Override
    public long maxPrivateDataBytes() {
      return 0;
    }
  }
}
