// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.msp;

import dev.hearsay.crypto.x509.Certificate;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.config.ChannelLevel;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * A utility that turns MSP directories into the organizations of a channel configuration, for
 * channels that are created without an ordering service.
 */
public final class ChannelOrganizations {

  private ChannelOrganizations() {}

  /**
   * Reads the MSP directory of an organization or of one of its members. Private keys are not read.
   *
   * @param anchors the endpoints of the organization's anchor peers
   * @throws dev.hearsay.crypto.base.CryptoConfigurationException if a file cannot be read; the
   *     message identifies the file
   */
  public static Organization read(Path folder, String mspId, List<Endpoint> anchors) {
    MspConfiguration configuration = MspFolder.organization(folder, mspId);
    return new Organization(
        new OrgId(mspId),
        MspConfigCodec.encode(configuration),
        anchors,
        contents(configuration.tlsAuthorities()));
  }

  /**
   * Returns the capability level that a channel needs to support the keys in the MSP directory of
   * an organization or of one of its members.
   *
   * @throws dev.hearsay.crypto.base.CryptoConfigurationException if a directory cannot be read
   */
  public static ChannelLevel requiredLevel(Path folder) {
    return certificates(folder, "cacerts", "signcerts")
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

  private static List<Bytes> contents(MspConfiguration.Authorities authorities) {
    return Stream.concat(authorities.roots().stream(), authorities.intermediates().stream())
        .map(MspPart::content)
        .toList();
  }
}
