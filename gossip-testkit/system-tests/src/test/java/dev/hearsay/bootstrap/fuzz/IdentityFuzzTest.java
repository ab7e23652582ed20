// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.crypto.generate.CertificateRequest;
import dev.hearsay.crypto.msp.MspConfigCodec;
import dev.hearsay.crypto.x509.Certificate;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.port.LedgerCrypto;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.MessageCryptoService.IdentityVerdict;
import dev.hearsay.wire.der.PemBlock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Fuzzes identities and signatures as a peer sends them, and MSP configurations as a channel has
 * them. The first byte selects what the rest is. Certificates and CRLs are mutated in DER, because
 * mutations of base64 rarely get past the parser.
 */
class IdentityFuzzTest {
  private static final AllocationLimit LIMIT = new AllocationLimit(64, 4 << 20);
  private static final SampleMsp MSP = new SampleMsp();
  private static final MessageCryptoService CRYPTO = MSP.crypto.service();
  private static final Bytes MESSAGE = Bytes.utf8("message");
  private static final ChannelId CHANNEL = ChannelId.of("channel");
  private static final List<Kind> KINDS = List.of(Kind.values());

  private enum Kind {
    IDENTITY,
    CERTIFICATE,
    SIGNATURE,
    MSP_CONFIG,
    INTERMEDIATE_CA,
    CRL;

    byte[] seed(Bytes content) {
      return ByteBuffer.allocate(1 + content.length())
          .put((byte) KINDS.indexOf(this))
          .put(content.asByteBuffer())
          .array();
    }
  }

  static Stream<byte[]> seeds() throws IOException {
    GeneralName host = new GeneralName(GeneralName.dNSName, "example.com");
    GeneralSubtree[] subtrees = {new GeneralSubtree(host)};
    Certificate named =
        MSP.ca.issue(
            MSP.request("peer")
                .with(
                    Extension.create(
                        Extension.subjectAlternativeName, false, new GeneralNames(host))));
    Certificate intermediate =
        MSP.ca.issue(
            CertificateRequest.authority(
                    "intermediate", named.publicKey(), named.notBefore(), named.notAfter())
                .with(
                    Extension.create(
                        Extension.nameConstraints, true, new NameConstraints(subtrees, subtrees))));
    return Stream.of(
        Kind.IDENTITY.seed(CRYPTO.self().identity().serialized()),
        Kind.CERTIFICATE.seed(named.encoded()),
        Kind.CERTIFICATE.seed(intermediate.encoded()),
        Kind.CERTIFICATE.seed(Bytes.wrap(MSP.withExtension(17, SampleMsp.nestedBer(30)))),
        Kind.SIGNATURE.seed(CRYPTO.sign(Bytes.utf8("another message"))),
        Kind.MSP_CONFIG.seed(MspConfigCodec.encode(MSP.with(List.of(), List.of(MSP.crl(1))))),
        Kind.INTERMEDIATE_CA.seed(intermediate.encoded()),
        Kind.CRL.seed(PemBlock.first(MSP.crl(3)).orElseThrow().content()));
  }

  @MethodSource("seeds")
  @FuzzTest
  void inputGetsAVerdict(byte[] input) {
    if (input.length > 0) {
      Kind kind = KINDS.get((input[0] & 0xff) % KINDS.size());
      Bytes content = Bytes.wrap(input, 1, input.length - 1);
      LIMIT.check(kind.name(), input.length, () -> judge(kind, content));
    }
  }

  private static void judge(Kind kind, Bytes content) {
    switch (kind) {
      case IDENTITY -> validate(new PeerIdentity(content));
      case CERTIFICATE -> validate(SampleMsp.identity(content.toArray()));
      case SIGNATURE -> assertThat(CRYPTO.verify(CRYPTO.self(), content, MESSAGE)).isFalse();
      case MSP_CONFIG -> configure(content);
      case INTERMEDIATE_CA ->
          configure(
              MspConfigCodec.encode(
                  MSP.with(List.of(SampleMsp.pem(content.toArray())), List.of())));
      case CRL -> configure(MspConfigCodec.encode(MSP.with(List.of(), List.of(content))));
    }
  }

  private static void validate(PeerIdentity identity) {
    switch (CRYPTO.validate(identity)) {
      case IdentityVerdict.Valid valid -> {
        assertThat(CRYPTO.pkiIdOf(identity)).contains(valid.identity().pkiId());
        assertThat(MSP.crypto.advisor().orgOf(identity)).contains(SampleMsp.ORG);
      }
      case IdentityVerdict.Refused refused ->
          assertThat(refused.detail()).hasSizeLessThan(500).doesNotContain("\n");
    }
  }

  private static void configure(Bytes mspConfig) {
    var org = new ChannelConfig.Organization(SampleMsp.ORG, mspConfig, List.of(), List.of());
    try {
      MSP.crypto.channels().accept(new ChannelConfig(CHANNEL, 0, List.of(org), List.of()));
    } catch (IllegalArgumentException invalid) {
      assertThat(invalid).hasCauseInstanceOf(CryptoConfigurationException.class);
      return;
    }
    assertThat(LedgerCrypto.of(CRYPTO).signer(CHANNEL, CRYPTO.self()).count())
        .isLessThanOrEqualTo(1);
    MSP.crypto.channels().forget(CHANNEL);
  }
}
