// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.port.LedgerCrypto;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.domain.port.MessageCryptoService.IdentityVerdict;
import dev.hearsay.domain.provider.CryptoAdapter;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERUTF8String;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.bouncycastle.asn1.x509.OtherName;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Alternative names get the verdict of Fabric, if Fabric is built with Go 1.27. */
class NameConstraintsTest {
  private static final OrgId ORG = new OrgId("Org2MSP");
  private static final ChannelId CHANNEL = ChannelId.of("constrained");

  @SuppressWarnings("NullAway.Init") // Set before the first instance is created.
  private static NodeFolder folder;

  private final CryptoAdapter crypto = folder.crypto();

  @BeforeAll
  static void generateKeys(@TempDir Path temporary) {
    folder = new NodeFolder(temporary);
  }

  private static GeneralName name(String text) {
    String[] parts = text.split("=", 2);
    return switch (parts[0]) {
      case "dns" -> new GeneralName(GeneralName.dNSName, parts[1]);
      case "email" -> new GeneralName(GeneralName.rfc822Name, parts[1]);
      case "uri" -> new GeneralName(GeneralName.uniformResourceIdentifier, parts[1]);
      case "ip" -> new GeneralName(GeneralName.iPAddress, parts[1]);
      case "dir" -> new GeneralName(GeneralName.directoryName, parts[1]);
      default ->
          new GeneralName(
              GeneralName.otherName,
              new OtherName(
                  new ASN1ObjectIdentifier("1.3.6.1.4.1.311.20.2.3"), new DERUTF8String(parts[1])));
    };
  }

  /** Returns a CA with one constraint, which starts with + if it permits and - if it excludes. */
  private static UnusualCa ca(String constraint, boolean isCritical) {
    GeneralSubtree[] subtree = {new GeneralSubtree(name(constraint.substring(1)))};
    NameConstraints constraints =
        constraint.startsWith("+")
            ? new NameConstraints(subtree, null)
            : new NameConstraints(null, subtree);
    return UnusualCa.root(UnusualCa.extension(Extension.nameConstraints, isCritical, constraints));
  }

  private static List<Organization> organizations(UnusualCa ca) {
    return List.of(
        new Organization(ORG, ca.addTo(folder.secondOrgInChannel().msp()), List.of(), List.of()));
  }

  @ParameterizedTest
  @CsvSource({
    "+email=example.com, email=ops@org1.example.com, true, true",
    "-email=example.com, email=ops@org1.example.com, true, false",
    "+email=.example.com, email=ops@example.com, true, false",
    "+email=ops@example.com, email=ops@EXAMPLE.com, true, true",
    "+email=ops@example.com, email=OPS@example.com, true, false",
    "+uri=example.com, uri=spiffe://user@org1.example.com:1/peer0, true, true",
    "-uri=example.com, uri=spiffe://org1.example.com/peer0, true, false",
    "+dns=example.com, uri=urn:uuid:1234, true, false",
    "+dns=example.com, uri=https://10.0.0.1/, true, false",
    "+dns=example.com, email=nobody, true, false",
    "+dns=example.com, dns=*.EXAMPLE.com, true, true",
    "+dns=example.com, dns=badexample.com, true, false",
    "+dns=example.com, dns=a.example.com., true, false",
    "-dns=secret.example.com, dns=*.example.com, true, false",
    "-dns=a.secret.example.com, dns=*.example.com, true, true",
    "+ip=10.0.0.0/8, ip=10.1.2.3, true, true",
    "+ip=10.0.0.0/8, ip=::1, true, false",
    "-ip=10.0.0.0/8, ip=11.1.2.3, true, true",
    "-ip=10.0.0.0/8, ip=::ffff:11.1.2.3, true, false",
    "-ip=::ffff:10.0.0.0/104, dns=example.com, true, false",
    "+upn=@example.com, upn=peer0@example.com, false, true",
    "+upn=@example.com, dns=example.com, true, false",
    "+dir=O=Org1, dir=O=Other, false, true"
  })
  void memberHasFabricsVerdict(
      String constraint, String name, boolean isCritical, boolean isValid) {
    UnusualCa ca = ca(constraint, isCritical);
    crypto.channels().accept(new ChannelConfig(CHANNEL, 1, organizations(ca), List.of()));

    IdentityVerdict verdict =
        crypto.service().validate(ca.member(ORG, name(name)).identity().identity());

    assertThat(verdict instanceof IdentityVerdict.Valid).as("%s", verdict).isEqualTo(isValid);
  }

  @ParameterizedTest
  @CsvSource({
    "-email=example.com, email=ops@org1.example.com",
    "-dns=secret.example.com, dns=*.example.com",
    "+dns=example.com, uri=urn:uuid:1234",
    "-ip=10.0.0.0/8, ip=::ffff:11.1.2.3",
    "-ip=::ffff:10.0.0.0/104, dns=example.com",
    "+upn=@example.com, dns=example.com"
  })
  void signerThatOnlyFabricRefusesRemainsValidInHistory(String constraint, String name) {
    UnusualCa ca = ca(constraint, /* isCritical= */ true);
    ChannelConfig config =
        new ChannelConfig(CHANNEL, 1, List.of(folder.firstOrgInChannel()), organizations(ca));
    Bytes block =
        new BlockMaker(CHANNEL, ca.member(ORG, name(name)), new SplittableRandom(1))
            .next("data")
            .serialized();

    crypto.channels().accept(config);
    assertThat(crypto.service().verifyBlock(CHANNEL, 1, block))
        .isInstanceOf(BlockVerdict.Refused.class);

    LedgerCrypto.of(crypto.service()).verifyPast(config, 1);
    assertThat(crypto.service().verifyBlock(CHANNEL, 1, block))
        .isInstanceOf(BlockVerdict.Valid.class);
  }
}
