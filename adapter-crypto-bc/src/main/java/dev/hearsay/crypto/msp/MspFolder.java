// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.msp;

import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.crypto.msp.MspConfiguration.Authorities;
import dev.hearsay.crypto.msp.MspConfiguration.Hashes;
import dev.hearsay.crypto.msp.MspConfiguration.Units;
import java.nio.file.Path;
import java.util.List;

/**
 * The content of an MSP directory in Fabric's layout. The layout consists of the file {@code
 * config.yaml} and the subdirectories {@code cacerts}, {@code intermediatecerts}, {@code
 * tlscacerts}, {@code tlsintermediatecerts}, {@code admincerts} and {@code crls}. A member also has
 * {@code signcerts} and {@code keystore}.
 *
 * <p>For an organization, only {@code cacerts} is required. Files are read in name order; see
 * {@link MspFiles} for which files are skipped. The MSP ID is a separate setting and is not stored
 * in the directory.
 *
 * @param configuration the organization's configuration
 * @param certificate the member's certificate, or {@link MspPart#NONE} for an organization
 * @param keys the private keys found, one of which is the member's
 * @param keystore the directory that should contain the member's key
 */
public record MspFolder(
    MspConfiguration configuration, MspPart certificate, List<KeyFile> keys, Path keystore) {

  /** Copies the list. */
  public MspFolder {
    keys = List.copyOf(keys);
  }

  /**
   * Reads an organization's configuration from the MSP directory of the organization or of one of
   * its members.
   *
   * @throws CryptoConfigurationException if a file cannot be read; the message identifies the file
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
   * Reads a member's MSP directory.
   *
   * @throws CryptoConfigurationException if a file is missing or unreadable; the message identifies
   *     the file
   */
  public static MspFolder member(Path folder, String mspId) {
    return member(folder, mspId, folder.resolve(MspFiles.KEYSTORE));
  }

  /**
   * Reads the MSP directory of a member whose private key may be stored elsewhere.
   *
   * @param keystore the directory that contains the private key; the {@code keystore} subdirectory
   *     is searched too
   * @throws CryptoConfigurationException if a file is missing or unreadable; the message identifies
   *     the file
   */
  public static MspFolder member(Path folder, String mspId, Path keystore) {
    MspFolder member = withoutKey(folder, mspId);
    List<KeyFile> keys = new MspFiles(folder).requiredKeys(keystore);
    return new MspFolder(member.configuration(), member.certificate(), keys, keystore);
  }

  /**
   * Reads the MSP directory of a member whose private key is not stored in a file.
   *
   * @throws CryptoConfigurationException if a file is missing or unreadable; the message identifies
   *     the file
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
   * Returns all files that {@link #member(Path, String, Path)} reads, whether or not they are
   * usable. Symbolic links and the files in subdirectories of {@code crls} are included.
   *
   * @throws CryptoConfigurationException if a directory cannot be read; the message identifies the
   *     directory
   */
  public static List<Path> files(Path folder, Path keystore) {
    return new MspFiles(folder).all(keystore);
  }
}
