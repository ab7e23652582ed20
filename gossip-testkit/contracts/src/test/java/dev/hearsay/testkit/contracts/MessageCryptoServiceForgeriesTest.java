// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.policy.Principal.Role;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.MessageCryptoService.SignedData;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.opentest4j.TestAbortedException;

/** The omissions that {@link MessageCryptoServiceContract} finds if blocks have Fabric's format. */
final class MessageCryptoServiceForgeriesTest {

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({
    "BLOCK_SIGNATURE, blockWithAChangedSignatureOrHeaderIsRejected",
    "BLOCK_SIGNATURE, blockWithOtherHashesIsRejected",
    "HEADER_SIGNATURE, headerWithAChangedSignatureOrPreviousHashIsRejected",
    "DATA_HASH, blockWithChangedTransactionsIsRejected",
    "DATA_HASH_OF_CONTENT, blockWithChangedTransactionsIsRejected",
    "READER_SIGNATURE, applicationOrganizationsReadTheirChannel",
    "SIGNATURE_OF_ITSELF, applicationOrganizationsReadTheirChannel",
    "EXACT_IDENTITY, policiesSeeAMemberAsOneOfItsOrganization",
    "REVOCATION, revokedMemberIsNeitherAReaderNorASigner"
  })
  void contractFindsTheOmission(Omission omitted, String test) throws ReflectiveOperationException {
    var method = MessageCryptoServiceContract.class.getDeclaredMethod(test);
    method.invoke(new Contract(Omission.NONE, directory));

    assertThatThrownBy(() -> method.invoke(new Contract(omitted, directory)))
        .cause()
        .isInstanceOf(AssertionError.class);
  }

  @Test
  void revocationIsNotReportedAsTestedWithoutEvidence() {
    Contract contract =
        new Contract(Omission.REVOCATION, directory) {
          @Override
          protected Optional<SignedData> signatureOfRevokedMember() {
            return Optional.empty();
          }
        };

    assertThatThrownBy(contract::revokedMemberIsNeitherAReaderNorASigner)
        .isInstanceOf(TestAbortedException.class)
        .hasMessageContainingAll("signatureOfRevokedMember()", "CryptoContract");
  }

  @Test
  void forgeriesOfAnotherFormatAreSkippedWithTheBetterContract() {
    Contract contract = new Contract(Omission.NONE, directory);
    contract.block = Bytes.utf8("seal/contract/7/pay 100");

    assertThatThrownBy(contract::blockWithChangedTransactionsIsRejected)
        .isInstanceOf(TestAbortedException.class)
        .hasMessageContaining("CryptoContract");
  }

  private static class Contract extends MessageCryptoServiceContract {
    private final CryptoContract network;
    private final TestMember revoked;
    private final TestBlock signed;
    private Bytes block;

    Contract(Omission omitted, Path directory) {
      network = CryptoContractTest.contract(omitted, Set.of(), directory);
      revoked = network.self.sibling();
      network.local = network.local.revoking(revoked);
      signed = network.unsignedBlock().signedBy(network.orderer);
      block = signed.encode();
    }

    private MessageCryptoService node(TestMsp msp, TestMember self) {
      TestNode node = network.newNode(msp, self);
      node.join(network.channelWith(network.org));
      return node.crypto();
    }

    @Override
    protected World world() {
      TestMember self = network.self;
      Instant earlier = CryptoTestBed.EARLIER;
      return new World(
          node(network.local, self),
          node(network.local, network.local.newMember(Role.PEER)),
          node(network.org, network.member),
          self.withOrg(new OrgId("Org9MSP")).identity(),
          revoked.identity(),
          self.with(same -> same.withValidity(TestCertificate.MEMBER_START, earlier)).identity(),
          earlier,
          network.member.withOrg(self.org()).identity(),
          block);
    }

    @Override
    protected Optional<Bytes> blockWithoutData() {
      return Optional.of(signed.encode(TestBlock.HEADER, TestBlock.METADATA));
    }

    @Override
    protected Optional<Bytes> nextBlock() {
      return Optional.empty();
    }

    @Override
    protected Optional<SignedData> signatureOfAdministrator() {
      return Optional.empty();
    }

    @Override
    protected Optional<ChannelConfig> configurationWithOtherMembers() {
      return Optional.empty();
    }

    @Override
    protected Optional<SignedData> signatureOfRevokedMember() {
      return Optional.of(revoked.sign(Bytes.utf8("state info")));
    }
  }
}
