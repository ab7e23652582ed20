// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.TlsTrust;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@link TlsTrustContract} accepts a correct transport and detects faulty ones. */
class TlsTrustContractTest {

  /** A bug and the contract test that finds it. */
  enum Bug {
    TRUSTS_EVERY_CA(TlsTrustContract::onlyTheInitialCaIsTrustedAtStartup),
    NEVER_REMOVES_A_CA(TlsTrustContract::eachReplacementAppliesToNewLinks),
    REPLACES_ONLY_ONCE(TlsTrustContract::eachReplacementAppliesToNewLinks),
    IGNORES_AN_EMPTY_LIST(TlsTrustContract::emptyListTrustsNoServer),
    NEVER_RECOVERS_FROM_AN_EMPTY_LIST(TlsTrustContract::emptyListTrustsNoServer),
    KEEPS_THE_CONFIGURED_CA(TlsTrustContract::eachReplacementAppliesToNewLinks),
    RESUMES_SESSIONS(TlsTrustContract::eachReplacementAppliesToNewLinks),
    UPDATES_ONLY_FOR_A_NEW_CA(TlsTrustContract::removingOneCaKeepsTheOther),
    REJECTS_DUPLICATES(TlsTrustContract::duplicateCertificatesAreAccepted),
    COMPARES_WITH_THE_CALLERS_LIST(TlsTrustContract::listCanBeReused),
    IGNORES_OTHER_THREADS(TlsTrustContract::trustCanBeReplacedFromAnyThread),
    READS_ONLY_THE_FIRST(TlsTrustContract::pemAndDerCertificatesAreBothTrusted),
    READS_ONLY_PEM(TlsTrustContract::pemAndDerCertificatesAreBothTrusted),
    SKIPS_UNREADABLE_CERTIFICATES(TlsTrustContract::malformedCertificateLeavesTrustUnchanged),
    REPLACES_WHILE_READING(TlsTrustContract::malformedCertificateLeavesTrustUnchanged);

    @SuppressWarnings("ImmutableEnumChecker") // The method references have no state.
    private final Consumer<TlsTrustContract> test;

    Bug(Consumer<TlsTrustContract> test) {
      this.test = test;
    }
  }

  @Nested
  class WithACorrectTransport extends Contract {
    WithACorrectTransport() {
      super(null);
    }
  }

  @ParameterizedTest
  @EnumSource
  void contractFindsTheBug(Bug bug) {
    Contract contract = new Contract(bug);

    assertThatThrownBy(() -> bug.test.accept(contract)).isInstanceOf(AssertionError.class);
  }

  static class Contract extends TlsTrustContract {
    private final @Nullable Bug bug;

    Contract(@Nullable Bug bug) {
      this.bug = bug;
    }

    @Override
    protected Site site() {
      return new TextSite();
    }

    /** Compares certificates by their text, without TLS. */
    private final class TextSite implements Site, TlsTrust {
      private final Thread creator = Thread.currentThread();
      private volatile Set<Authority> trusted = Set.of(Authority.FIRST);
      private final Set<Authority> sessions = new HashSet<>();
      private @Nullable List<Bytes> previous;
      private int replacements;

      @Override
      public void replaceTrusted(List<Bytes> certificates) {
        replacements++;
        if ((bug == Bug.REPLACES_ONLY_ONCE && replacements > 1)
            || (bug == Bug.IGNORES_AN_EMPTY_LIST && certificates.isEmpty())
            || (bug == Bug.NEVER_RECOVERS_FROM_AN_EMPTY_LIST && trusted.isEmpty())
            || (bug == Bug.COMPARES_WITH_THE_CALLERS_LIST && certificates.equals(previous))
            || (bug == Bug.IGNORES_OTHER_THREADS && !Thread.currentThread().equals(creator))) {
          return;
        }
        previous = certificates;
        if (bug == Bug.REJECTS_DUPLICATES
            && Set.copyOf(certificates).size() < certificates.size()) {
          throw new IllegalArgumentException("duplicate certificate");
        }
        Set<Authority> next = new HashSet<>(bug == Bug.NEVER_REMOVES_A_CA ? trusted : Set.of());
        if (bug == Bug.REPLACES_WHILE_READING) {
          trusted = next;
        }
        considered(certificates.stream()).map(this::read).forEach(next::add);
        if (bug == Bug.KEEPS_THE_CONFIGURED_CA) {
          next.add(Authority.FIRST);
        }
        if (bug != Bug.UPDATES_ONLY_FOR_A_NEW_CA || next.isEmpty() || !trusted.containsAll(next)) {
          trusted = next;
        }
      }

      private Stream<Bytes> considered(Stream<Bytes> all) {
        return switch (bug) {
          case READS_ONLY_THE_FIRST -> all.limit(1);
          case READS_ONLY_PEM -> all.filter(bytes -> bytes.toUtf8().startsWith("PEM"));
          case SKIPS_UNREADABLE_CERTIFICATES ->
              all.filter(bytes -> bytes.toUtf8().contains(" of "));
          case null, default -> all;
        };
      }

      private Authority read(Bytes certificate) {
        return Arrays.stream(Authority.values())
            .filter(each -> certificate.equals(pem(each)) || certificate.equals(der(each)))
            .findFirst()
            .orElseThrow(() -> new IllegalArgumentException("no certificate: " + certificate));
      }

      @Override
      public TlsTrust trust() {
        return this;
      }

      @Override
      public Bytes pem(Authority authority) {
        return Bytes.utf8("PEM of " + authority);
      }

      @Override
      public Bytes der(Authority authority) {
        return Bytes.utf8("DER of " + authority);
      }

      @Override
      public boolean links(Authority authority) {
        if (bug == Bug.TRUSTS_EVERY_CA || trusted.contains(authority)) {
          sessions.add(authority);
          return true;
        }
        return bug == Bug.RESUMES_SESSIONS && sessions.contains(authority);
      }

      @Override
      public List<Bytes> configured() {
        return List.of();
      }
    }
  }
}
