// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.id.Sha256;
import dev.hearsay.domain.port.CommListener;
import dev.hearsay.domain.port.LinkInfo;
import dev.hearsay.domain.port.TlsTrust;
import dev.hearsay.domain.provider.ConfiguredNode;
import dev.hearsay.domain.provider.TlsCredentials;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.domain.provider.TransportProvider;
import dev.hearsay.pki.TlsFileReader;
import dev.hearsay.socket.StreamComm;
import dev.hearsay.socket.StreamSettings;
import dev.hearsay.socket.StreamTransport;
import dev.hearsay.socket.TcpTransport;
import dev.hearsay.testkit.contracts.TransportContract;
import dev.hearsay.wire.der.PemBlock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@link TransportContract} finds each bug that is planted in a transport's use of TLS. */
@Tag("slow")
class TransportTlsContractTest {

  /** A time at which the contract's flawless certificates are valid. */
  private static final Instant VALID = Instant.parse("2025-01-01T00:00:00Z");

  /** A bug and the contract test that finds it. */
  enum Bug {
    /** Verifies the server's certificate against the name in it instead of the dialed host. */
    NO_HOST_NAME_CHECK("serverCertificateMustBeValidForTheDialedHost"),
    IGNORES_EXPIRATION("serverCertificateMustNotHaveExpired"),
    IGNORES_THE_START_OF_VALIDITY("serverCertificateMustBeValidAlready"),
    COMPARES_ONLY_THE_ISSUER_NAME("serverCertificateMustHaveTheSignatureOfItsCa"),
    IGNORES_BASIC_CONSTRAINTS("onlyACaCanBeAnIntermediate"),
    SENDS_NO_INTERMEDIATES("onlyACaCanBeAnIntermediate"),
    /** Both sides swap the hashes, so they still agree with each other. */
    SWAPPED_HASHES("tlsHashesMatchTheClientAndServerCertificates"),
    DIALS_WITH_THE_SERVER_CERTIFICATE("tlsHashesMatchTheClientAndServerCertificates"),
    HASHES_THE_END_OF_THE_CHAIN("tlsHashesIgnoreIntermediateCertificates"),
    READS_ONLY_THE_FIRST_ROOT_FILE("configuredRootsCanBeRestored"),
    CONFIGURED_IS_EMPTY("configuredRootsCanBeRestored"),
    CONFIGURED_RETURNS_THE_CURRENT_CAS("configuredRootsCanBeRestored"),
    START_RESTORES_THE_CONFIGURED_CAS("replacementBeforeTheStartApplies"),
    NODES_SHARE_THEIR_CAS("replacementAppliesToOneNodeOnly"),
    KEEPS_ONE_CA_PER_NAME("casWithTheSameNameAreDistinct"),
    TRUSTS_ONLY_ROOTS("trustedIntermediateCompletesAChain"),
    VERIFIES_CLIENTS_WITH_THE_CONFIGURED_CAS("replacementAppliesToClientsToo"),
    NEVER_REMOVES_A_CA_FOR_CLIENTS("replacementAppliesToClientsToo");

    private final String test;

    Bug(String test) {
      this.test = test;
    }
  }

  @ParameterizedTest
  @EnumSource
  void contractFindsTheBug(Bug bug) {
    PlantedBug.assertFinds(Planted.class, bug, bug.test);
  }

  @Test
  void transportWithoutABugPassesTheSameTests() {
    PlantedBug.assertPassesWithoutABug(Planted.class, Stream.of(Bug.values()).map(bug -> bug.test));
  }

  /**
   * The contract for a TCP transport with one planted bug. The TLS code cannot be changed from
   * here, so before each dial, both nodes are given the CAs that make them behave as if it had the
   * bug. To skip a check, the dialer trusts the server's certificate directly.
   */
  static final class Planted extends TransportContract implements StreamTransport {
    private final List<Node> nodes = new CopyOnWriteArrayList<>();
    @RegisterExtension final PlantedBug planted = new PlantedBug();

    private boolean has(Bug bug) {
      return planted.get(Bug.class) == bug;
    }

    @Override
    protected TransportProvider provider() {
      return this;
    }

    @Override
    public String name() {
      return "planted";
    }

    @Override
    public Server listen(Endpoint address) throws IOException {
      return new TcpTransport().listen(address);
    }

    @Override
    public Connection dial(Endpoint address) throws IOException {
      return new TcpTransport().dial(Endpoint.of("127.0.0.1", address.port()));
    }

    @Override
    public TransportAdapter create(ConfiguredNode config) {
      TlsCredentials given = config.tls().orElseThrow();
      boolean oneKey = has(Bug.DIALS_WITH_THE_SERVER_CERTIFICATE);
      TlsCredentials files =
          new TlsCredentials(
              has(Bug.SENDS_NO_INTERMEDIATES) ? leafOnly(given.certificate()) : given.certificate(),
              given.key(),
              oneKey ? given.certificate() : given.clientCertificate(),
              oneKey ? given.key() : given.clientKey(),
              has(Bug.READS_ONLY_THE_FIRST_ROOT_FILE)
                  ? given.roots().subList(0, 1)
                  : given.roots());
      StreamSettings settings =
          settings().with(values -> values.messageBytes = config.maxMessageBytes());
      StreamComm correct =
          new StreamComm(
              this, config.listenHost(), config.listenPort(), files, config.codec(), settings);
      Node node = new Node(correct, files);
      nodes.add(node);
      return TransportAdapter.of(node, correct::port);
    }

    private final class Node extends ModifiedComm implements TlsTrust {
      private final StreamComm correct;
      private final List<X509Certificate> serverChain;
      private final List<X509Certificate> clientChain;
      private final List<X509Certificate> everTrusted;
      private List<X509Certificate> trusted;
      private int port;

      Node(StreamComm correct, TlsCredentials files) {
        super(correct);
        this.correct = correct;
        serverChain = TlsFileReader.certificates(List.of(files.certificate()));
        clientChain = TlsFileReader.certificates(List.of(files.clientCertificate()));
        trusted = TlsFileReader.authorities(correct.configured());
        everTrusted = new ArrayList<>(trusted);
      }

      @Override
      public void start(CommListener listener) {
        super.start(listener);
        port = correct.port();
        if (has(Bug.START_RESTORES_THE_CONFIGURED_CAS)) {
          replaceTrusted(configured());
        }
      }

      @Override
      public List<Bytes> configured() {
        return switch (planted.get(Bug.class)) {
          case CONFIGURED_IS_EMPTY -> List.of();
          case CONFIGURED_RETURNS_THE_CURRENT_CAS -> encoded(trusted);
          case null, default -> correct.configured();
        };
      }

      @Override
      public void replaceTrusted(List<Bytes> certificates) {
        Map<Object, X509Certificate> kept = new LinkedHashMap<>();
        for (X509Certificate ca : TlsFileReader.authorities(certificates)) {
          if (!has(Bug.TRUSTS_ONLY_ROOTS) || names(ca, ca)) {
            kept.put(has(Bug.KEEPS_ONE_CA_PER_NAME) ? ca.getSubjectX500Principal() : ca, ca);
          }
        }
        trusted = List.copyOf(kept.values());
        everTrusted.addAll(trusted);
      }

      @Override
      public void dial(LinkId link, Endpoint endpoint) {
        Endpoint dialed = endpoint;
        for (Node server : nodes) {
          if (endpoint.isDialable() && endpoint.port() == server.port) {
            correct.replaceTrusted(encoded(casForServer(server.serverChain)));
            server.correct.replaceTrusted(encoded(server.casForClients()));
            if (has(Bug.NO_HOST_NAME_CHECK) && server.isFor("other.invalid")) {
              dialed = Endpoint.of("other.invalid", server.port);
            }
          }
        }
        super.dial(link, dialed);
      }

      private boolean isFor(String host) {
        return encoded(serverChain).getFirst().toUtf8().contains(host);
      }

      private List<X509Certificate> casForServer(List<X509Certificate> chain) {
        X509Certificate leaf = chain.getFirst();
        List<X509Certificate> unchecked = Stream.concat(trusted.stream(), Stream.of(leaf)).toList();
        return switch (planted.get(Bug.class)) {
          case IGNORES_EXPIRATION ->
              leaf.getNotAfter().toInstant().isBefore(VALID) ? unchecked : trusted;
          case IGNORES_THE_START_OF_VALIDITY ->
              leaf.getNotBefore().toInstant().isAfter(VALID) ? unchecked : trusted;
          case COMPARES_ONLY_THE_ISSUER_NAME ->
              trusted.stream().anyMatch(ca -> names(leaf, ca)) ? unchecked : trusted;
          case IGNORES_BASIC_CONSTRAINTS -> chain.size() > 1 ? unchecked : trusted;
          case NODES_SHARE_THEIR_CAS ->
              nodes.stream()
                  .filter(node -> node.everTrusted.size() > 1)
                  .findAny()
                  .orElse(this)
                  .trusted;
          case null, default -> trusted;
        };
      }

      private List<X509Certificate> casForClients() {
        return switch (planted.get(Bug.class)) {
          case VERIFIES_CLIENTS_WITH_THE_CONFIGURED_CAS -> TlsFileReader.authorities(configured());
          case NEVER_REMOVES_A_CA_FOR_CLIENTS -> everTrusted;
          case null, default -> trusted;
        };
      }

      @Override
      public void linkUp(LinkId link, LinkInfo info) {
        Bytes own = info.ownTlsHash();
        Bytes remote = info.remoteTlsHash();
        String address = info.remoteAddress();
        super.linkUp(
            link,
            switch (planted.get(Bug.class)) {
              case SWAPPED_HASHES -> new LinkInfo(true, remote, own, address);
              case HASHES_THE_END_OF_THE_CHAIN ->
                  new LinkInfo(true, endOfChain(own), endOfChain(remote), address);
              case null, default -> info;
            });
      }
    }

    private Bytes endOfChain(Bytes leafHash) {
      return nodes.stream()
          .flatMap(node -> Stream.of(node.serverChain, node.clientChain))
          .map(chain ->
              encoded(chain).stream()
                  .map(der -> Bytes.wrap(Sha256.digest().digest(der.toArray())))
                  .toList())
          .filter(hashes -> hashes.getFirst().equals(leafHash))
          .findAny()
          .orElseThrow()
          .getLast();
    }
  }

  private static boolean names(X509Certificate certificate, X509Certificate issuer) {
    return certificate.getIssuerX500Principal().equals(issuer.getSubjectX500Principal());
  }

  private static List<Bytes> encoded(List<X509Certificate> certificates) {
    List<Bytes> encoded = new ArrayList<>();
    try {
      for (X509Certificate certificate : certificates) {
        encoded.add(Bytes.wrap(certificate.getEncoded()));
      }
    } catch (CertificateEncodingException e) {
      throw new IllegalStateException(e);
    }
    return encoded;
  }

  private static Path leafOnly(Path chain) {
    byte[] leaf = encoded(TlsFileReader.certificates(List.of(chain))).getFirst().toArray();
    try {
      return Files.write(chain, PemBlock.encode(PemBlock.CERTIFICATE, leaf).toArray());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
