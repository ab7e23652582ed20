// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.TlsTrust;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Contract tests for {@link TlsTrust}: a new link is accepted if and only if the server's
 * certificate was issued by a CA in the most recently configured set.
 *
 * <p>The port makes no promises about links that are already open when the trusted CAs change, so
 * such links are not tested.
 */
@ExtendWith({FailFast.class, DisplayNameInFailure.class})
public abstract class TlsTrustContract {

  /** A CA that issues TLS server certificates. */
  public enum Authority {
    /** The CA that is trusted initially. */
    FIRST,
    /** The CA that is not trusted initially. */
    SECOND
  }

  /**
   * A transport, plus one server for each {@link Authority}. Each server has a certificate issued
   * by the corresponding CA.
   */
  public interface Site {

    /** Returns the port under test. Initially, it trusts only {@link Authority#FIRST}. */
    TlsTrust trust();

    /** Returns the CA's certificate in PEM format. */
    Bytes pem(Authority authority);

    /** Returns the CA's certificate in DER format. */
    Bytes der(Authority authority);

    /**
     * Dials the server that has a certificate from the given CA, and returns whether the link
     * opened.
     */
    boolean links(Authority authority);
  }

  /** Creates the transport under test and the servers. */
  protected abstract Site site();

  @Test
  void onlyTheInitialCaIsTrustedAtStartup() {
    Site site = site();

    assertTrustsOnly(site, Authority.FIRST);
  }

  @Test
  void eachReplacementAppliesToNewLinks() {
    Site site = site();

    site.trust().replaceTrusted(List.of(site.pem(Authority.SECOND)));
    assertTrustsOnly(site, Authority.SECOND);

    site.trust().replaceTrusted(List.of(site.pem(Authority.FIRST)));
    assertTrustsOnly(site, Authority.FIRST);
  }

  @Test
  void pemAndDerCertificatesAreBothTrusted() {
    Site site = site();

    site.trust().replaceTrusted(List.of(site.pem(Authority.FIRST), site.der(Authority.SECOND)));

    assertTrustsOnly(site, Authority.FIRST, Authority.SECOND);
  }

  @Test
  @DisplayName("a CA can be removed while another CA remains trusted")
  void removingOneCaKeepsTheOther() {
    Site site = site();
    site.trust().replaceTrusted(List.of(site.pem(Authority.FIRST), site.pem(Authority.SECOND)));
    assertTrustsOnly(site, Authority.FIRST, Authority.SECOND);

    site.trust().replaceTrusted(List.of(site.pem(Authority.SECOND)));

    assertTrustsOnly(site, Authority.SECOND);
  }

  /** An organization can belong to several channels. */
  @Test
  @DisplayName("a certificate may be listed more than once")
  void duplicateCertificatesAreAccepted() {
    Site site = site();
    Bytes pem = site.pem(Authority.SECOND);

    assertThatCode(() -> site.trust().replaceTrusted(List.of(pem, pem, site.der(Authority.SECOND))))
        .doesNotThrowAnyException();

    assertTrustsOnly(site, Authority.SECOND);
  }

  @Test
  @DisplayName("the caller may change its list and pass it again")
  void listCanBeReused() {
    Site site = site();
    List<Bytes> certificates = new ArrayList<>(List.of(site.pem(Authority.FIRST)));
    site.trust().replaceTrusted(certificates);

    certificates.set(0, site.pem(Authority.SECOND));
    site.trust().replaceTrusted(certificates);

    assertTrustsOnly(site, Authority.SECOND);
  }

  @Test
  void emptyListTrustsNoServer() {
    Site site = site();
    assertTrustsOnly(site, Authority.FIRST);

    site.trust().replaceTrusted(List.of());

    assertTrustsOnly(site);
    site.trust().replaceTrusted(List.of(site.pem(Authority.FIRST)));
    assertTrustsOnly(site, Authority.FIRST);
  }

  @Test
  void malformedCertificateLeavesTrustUnchanged() {
    for (Bytes unreadable : List.of(Bytes.EMPTY, Bytes.utf8("no certificate"), Bytes.hex("30"))) {
      Site site = site();

      assertThatThrownBy(
              () -> site.trust().replaceTrusted(List.of(site.pem(Authority.SECOND), unreadable)))
          .isInstanceOf(IllegalArgumentException.class);

      assertTrustsOnly(site, Authority.FIRST);
    }
  }

  @Test
  void trustCanBeReplacedFromAnyThread() {
    Site site = site();

    CompletableFuture.runAsync(
            () -> site.trust().replaceTrusted(List.of(site.pem(Authority.SECOND))),
            task -> Thread.ofPlatform().daemon().start(task))
        .join();

    assertThat(site.links(Authority.SECOND)).as("whether the new CA is trusted").isTrue();
  }

  private static void assertTrustsOnly(Site site, Authority... expected) {
    assertThat(Stream.of(Authority.values()).filter(site::links))
        .as("the CAs whose servers the transport connects to")
        .containsExactly(expected);
  }
}
