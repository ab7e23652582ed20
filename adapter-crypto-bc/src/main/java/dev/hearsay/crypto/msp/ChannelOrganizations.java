// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.msp;

import dev.hearsay.crypto.msp.MspConfiguration.Authorities;
import dev.hearsay.crypto.msp.MspConfiguration.Unit;
import dev.hearsay.crypto.msp.MspConfiguration.Units;
import dev.hearsay.crypto.x509.Certificate;
import dev.hearsay.crypto.x509.RevocationList;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.config.ChannelLevel;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.wire.der.PemBlock;
import dev.hearsay.wire.der.PemFile;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A utility that turns MSP directories into the organizations of a channel configuration, for
 * channels that are created without an ordering service.
 */
public final class ChannelOrganizations {

  private static final String ONE_CERTIFICATE = "provide one PEM block of type CERTIFICATE";

  private ChannelOrganizations() {}

  /**
   * Reads the MSP directory of an organization or of one of its members. Certificates and CRLs are
   * encoded again, so nothing else in their files, such as a private key, enters the channel.
   *
   * @param anchors the endpoints of the organization's anchor peers
   * @throws dev.hearsay.crypto.base.CryptoConfigurationException if a file cannot be read; the
   *     message identifies the file
   */
  public static Organization read(Path folder, String mspId, List<Endpoint> anchors) {
    MspConfiguration configuration = reencoded(MspFolder.organization(folder, mspId));
    requireNoOtherCrls(folder, configuration.revocations());
    return new Organization(
        new OrgId(mspId),
        MspConfigCodec.encode(configuration),
        anchors,
        contents(configuration.tlsAuthorities()));
  }

  private static MspConfiguration reencoded(MspConfiguration msp) {
    Units units = msp.units();
    Map<Role, Unit> roles = new EnumMap<>(Role.class);
    units.roles().forEach((role, unit) -> roles.put(role, reencoded(unit)));
    return new MspConfiguration(
        msp.mspId(),
        reencoded(msp.authorities(), ChannelOrganizations::firstCertificate),
        reencoded(msp.tlsAuthorities(), ChannelOrganizations::allCertificates),
        msp.admins().stream().map(ChannelOrganizations::firstCertificate).toList(),
        msp.revocations().stream().map(ChannelOrganizations::onlyCrl).toList(),
        new Units(
            units.required().stream().map(ChannelOrganizations::reencoded).toList(),
            units.rolesEnforced(),
            roles),
        msp.hashes());
  }

  private static Authorities reencoded(Authorities cas, UnaryOperator<MspPart> encoder) {
    return new Authorities(
        cas.roots().stream().map(encoder).toList(),
        cas.intermediates().stream().map(encoder).toList());
  }

  private static Unit reencoded(Unit unit) {
    return unit.certificate().isNone()
        ? unit
        : new Unit(unit.name(), firstCertificate(unit.certificate()));
  }

  private static MspPart firstCertificate(MspPart file) {
    return new MspPart(file.origin(), file.requireCertificate(ONE_CERTIFICATE).pem());
  }

  /** An MSP validates only the first certificate in a file, but TLS trusts all of them. */
  private static MspPart allCertificates(MspPart file) {
    String pem =
        Stream.concat(
                Stream.of(file.requireCertificate(ONE_CERTIFICATE)),
                PemFile.blocks(file.content()).stream()
                    .filter(block -> block.type().equals(PemBlock.CERTIFICATE))
                    .flatMap(block -> Certificate.parse(block.content()).stream()))
            .distinct()
            .map(certificate -> certificate.pem().toUtf8())
            .collect(Collectors.joining());
    return new MspPart(file.origin(), Bytes.utf8(pem));
  }

  /** Dropping a second CRL would also drop the warning that nodes log about it. */
  private static MspPart onlyCrl(MspPart file) {
    if (RevocationList.parse(file.content()).isEmpty()
        || RevocationList.countIn(file.content()) > 1) {
      throw file.unusable(
          "does not contain exactly one valid CRL",
          "give each CRL its own file, in PEM or DER format");
    }
    Bytes der = PemBlock.first(file.content()).map(PemBlock::content).orElse(file.content());
    return new MspPart(file.origin(), PemBlock.encode("X509 CRL", der.toArray()));
  }

  /**
   * Nodes apply a CRL in any of their own files, but a channel gets only those directly in {@code
   * crls}.
   */
  private static void requireNoOtherCrls(Path folder, List<MspPart> included) {
    for (MspPart file : new MspFiles(folder).mayContainCrls()) {
      if (RevocationList.countIn(file.content()) > 0
          && included.stream().noneMatch(crl -> crl.origin().equals(file.origin()))) {
        throw file.unusable(
            "contains a CRL that the channel would not get",
            "give each CRL its own file, directly in crls");
      }
    }
  }

  /**
   * Returns the capability level that a channel needs to support the keys in the MSP directory of
   * an organization or of one of its members.
   *
   * @throws dev.hearsay.crypto.base.CryptoConfigurationException if a directory cannot be read
   */
  public static ChannelLevel requiredLevel(Path folder) {
    return certificates(folder, "cacerts", "intermediatecerts", "signcerts")
        .map(Certificate::requiredLevel)
        .max(Comparator.naturalOrder())
        .orElse(ChannelLevel.V1_4_3);
  }

  /**
   * Returns the root CA certificates in the MSP directory of an organization or of one of its
   * members.
   *
   * @throws dev.hearsay.crypto.base.CryptoConfigurationException if a directory cannot be read
   */
  public static List<Certificate> roots(Path folder) {
    return certificates(folder, "cacerts").toList();
  }

  private static Stream<Certificate> certificates(Path folder, String... names) {
    MspFiles files = new MspFiles(folder);
    return Stream.of(names)
        .flatMap(name -> files.certificates(name).stream())
        .flatMap(part -> Certificate.parsePem(part.content()).stream());
  }

  private static List<Bytes> contents(Authorities authorities) {
    return Stream.concat(authorities.roots().stream(), authorities.intermediates().stream())
        .map(MspPart::content)
        .toList();
  }
}
