// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.policy.Principal.Role;
import dev.hearsay.domain.port.MessageCryptoService.SignedData;
import dev.hearsay.domain.provider.ConfiguredNode;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.domain.provider.CryptoProvider;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The contract passes a correct adapter, and names each check that an adapter omits. */
final class CryptoContractTest {

  private record Provider(Omission omitted) implements CryptoProvider {
    @Override
    public String name() {
      return "omitting";
    }

    @Override
    public CryptoAdapter create(ConfiguredNode node) {
      return CryptoAdapter.of(OmittingCrypto.orRefuse(() -> new OmittingCrypto(omitted, node)));
    }
  }

  static CryptoContract contract(Omission omitted, Set<CryptoFeature> unsupported, Path directory) {
    return contract(new Provider(omitted), unsupported, directory);
  }

  private static CryptoContract contract(
      CryptoProvider provider, Set<CryptoFeature> unsupported, Path directory) {
    CryptoContract contract =
        new CryptoContract() {
          @Override
          protected CryptoProvider provider() {
            return provider;
          }

          @Override
          protected Set<CryptoFeature> unsupportedFeatures() {
            return unsupported;
          }
        };
    contract.createNetwork(directory);
    return contract;
  }

  @Nested
  @Tag("slow")
  final class WithoutAnOmission extends CryptoContract {
    @Override
    protected CryptoProvider provider() {
      return new Provider(Omission.NONE);
    }

    @Override
    protected Set<CryptoFeature> unsupportedFeatures() {
      return Set.of(CryptoFeature.NAME_CONSTRAINTS);
    }
  }

  /** Declaring every feature unsupported must not excuse any omission. */
  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
  void failureNamesTheOmittedCheck(Omission omitted, @TempDir Path directory) {
    CryptoContract contract = contract(omitted, EnumSet.allOf(CryptoFeature.class), directory);

    assertThatThrownBy(() -> omitted.test.accept(contract))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining(omitted.words);
  }

  @Test
  void rejectingValidInputFailsUnlessTheFeatureIsDeclaredUnsupported(@TempDir Path directory) {
    CryptoContract contract = contract(Omission.NONE, Set.of(), directory);

    assertThatThrownBy(contract::nameConstraintsApply)
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("must accept", "unsupportedFeatures() returns [NAME_CONSTRAINTS]");
  }

  @Test
  void forgedCrlFailureSaysThatTheMemberWasRefused(@TempDir Path directory) {
    CryptoContract contract = contract(Omission.CRL_SIGNATURE, Set.of(), directory);

    assertThatThrownBy(contract::crlNeedsTheSignatureOfItsCa)
        .hasMessageContaining("validate() refuses the member")
        .hasMessageNotContaining("Accepted by: validate()");
  }

  @Test
  void methodThatWasNotCalledIsNotBlamedForARefusedIdentity(@TempDir Path directory) {
    CryptoContract contract = contract(Omission.NONE, Set.of(), directory);
    SignedData signed = contract.newOrganization("Org9MSP").newMember(Role.PEER).sign(Bytes.EMPTY);
    Answers answers =
        contract.node.verifies(signed).and(contract.node.reads(CryptoTestBed.CHANNEL, signed));

    assertThatThrownBy(() -> answers.assertAccepted("a message"))
        .hasMessageEndingWith(
            "Rejected by: validate() before verify(), verifyByChannel(), validate() before"
                + " isReader()");
  }

  @Test
  void unknownKeyAlgorithmNamesTheMethodToOverride() {
    assertThatThrownBy(() -> TestAlgorithm.named("sm2"))
        .hasMessageContaining("override algorithm()");
  }

  /** Like a key service, keeps the first key of each certificate. Releasing always fails. */
  private static final class Remote implements CryptoProvider {
    private final Map<PkiId, CryptoAdapter> byCertificate = new HashMap<>();
    private int unreleased;

    @Override
    public String name() {
      return "remote";
    }

    @Override
    public CryptoAdapter create(ConfiguredNode node) {
      CryptoAdapter loaded = new Provider(Omission.OWN_KEY).create(node);
      unreleased++;
      return byCertificate.computeIfAbsent(loaded.service().self().pkiId(), first -> loaded);
    }

    @Override
    public void release(CryptoAdapter adapter) {
      unreleased--;
      throw new IllegalStateException("the service is gone");
    }
  }

  @Test
  void remoteAdapterPassesAndIsReleased(@TempDir Path directory) {
    Remote remote = new Remote();
    CryptoContract contract = contract(remote, Set.of(), directory);

    assertThatCode(contract::nodeDoesNotStartWithUnusableCredentials).doesNotThrowAnyException();
    assertThat(remote.unreleased).isGreaterThan(1);
    contract.releaseAdapters();

    assertThat(remote.unreleased).isZero();
  }
}
