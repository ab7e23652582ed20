// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.msp;

import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.crypto.msp.MspConfiguration.Authorities;
import dev.hearsay.crypto.msp.MspConfiguration.Hashes;
import dev.hearsay.crypto.msp.MspConfiguration.Units;
import java.nio.file.Path;
import java.util.List;

/**
 * The content of an MSP folder in Fabric's layout: the sub-folders {@code cacerts}, {@code
 * intermediatecerts}, {@code tlscacerts}, {@code tlsintermediatecerts}, {@code admincerts} and
 * {@code crls}, for a member also {@code signcerts} and {@code keystore}, and the file {@code
 * config.yaml}.
 *
 * <p>Only {@code cacerts} is required. Files are read in the order of their names; {@link MspFiles}
 * says which ones are skipped. The folder does not contain the MSP ID, which is a setting.
 *
 * @param configuration the configuration of the organization
 * @param certificate the certificate of the member; {@link MspPart#NONE} for an organization
 * @param keys private keys, one of which is the member's
 * @param keystore the folder where the member's key is expected
 */
public record MspFolder(
    MspConfiguration configuration, MspPart certificate, List<KeyFile> keys, Path keystore) {

  /** Copies the list. */
  public MspFolder {
    keys = List.copyOf(keys);
  }

  /**
   * Reads the configuration of an organization from its folder, or from that of a member.
   *
   * @throws CryptoConfigurationException if a file cannot be read; the message names it
   */
  public static MspConfiguration organization(Path folder, String mspId) {
    MspFiles files = new MspFiles(folder);
    files.requireFolder();
    List<MspPart> tlsRoots = files.certificates("tlscacerts");
    return new MspConfiguration(
        mspId,
        new Authorities(
            files.requiredCertificates("cacerts"), files.certificates("intermediatecerts")),
        new Authorities(
            tlsRoots, tlsRoots.isEmpty() ? List.of() : files.certificates("tlsintermediatecerts")),
        files.certificates("admincerts"),
        files.revocationLists("crls"),
        files
            .file(MspConfigYaml.NAME)
            .map(file -> MspConfigYaml.parse(file, files::certificateOrNone, files::requiredFile))
            .orElse(Units.NONE),
        Hashes.DEFAULT);
  }

  /**
   * Reads the folder of a member.
   *
   * @throws CryptoConfigurationException if a file is missing or cannot be read; the message names
   *     it
   */
  public static MspFolder member(Path folder, String mspId) {
    return member(folder, mspId, folder.resolve(MspFiles.KEYSTORE));
  }

  /**
   * Reads the folder of a member whose private key may lie elsewhere.
   *
   * @param keystore the folder of the private key; the sub-folder {@code keystore} counts as well
   * @throws CryptoConfigurationException if a file is missing or cannot be read; the message names
   *     it
   */
  public static MspFolder member(Path folder, String mspId, Path keystore) {
    MspConfiguration configuration = organization(folder, mspId);
    MspFiles files = new MspFiles(folder);
    return new MspFolder(
        configuration,
        files.requiredCertificates("signcerts").getFirst(),
        files.requiredKeys(keystore),
        keystore);
  }

  /**
   * Reads the folder of a member whose private key is in no file.
   *
   * @throws CryptoConfigurationException if a file is missing or cannot be read; the message names
   *     it
   */
  public static MspFolder withoutKey(Path folder, String mspId) {
    MspFiles files = new MspFiles(folder);
    return new MspFolder(
        organization(folder, mspId),
        files.requiredCertificates("signcerts").getFirst(),
        List.of(),
        folder.resolve(MspFiles.KEYSTORE));
  }

  /**
   * All files from which {@link #member(Path, String, Path)} reads, whether it can use them or not.
   * Links are files, too; sub-folders within those of the layout are not.
   *
   * @throws CryptoConfigurationException if a folder cannot be read; the message names it
   */
  public static List<Path> files(Path folder, Path keystore) {
    return new MspFiles(folder).all(keystore);
  }
}
