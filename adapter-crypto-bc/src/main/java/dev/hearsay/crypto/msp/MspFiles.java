// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.msp;

import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.crypto.x509.RevocationList;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.limit.PrintableText;
import dev.hearsay.wire.der.BoundedFile;
import dev.hearsay.wire.der.FileManagerFiles;
import dev.hearsay.wire.der.PemBlock;
import dev.hearsay.wire.der.PemFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A reader for the files of an MSP directory. Files are read in name order, and {@link
 * FileManagerFiles} are ignored.
 *
 * <p>As in Fabric, a file that is unreadable or has no PEM block is skipped with a warning
 * (identities §3.7). In two cases, such a file is an error instead: if skipping it would leave a
 * required subdirectory without a usable file, and if it might be a CRL. Skipping a CRL would admit
 * the members that it revokes.
 *
 * @param folder the MSP directory
 */
record MspFiles(Path folder) {

  static final String KEYSTORE = "keystore";

  private static final List<String> SUBDIRECTORIES =
      List.of(
          "cacerts",
          "intermediatecerts",
          "tlscacerts",
          "tlsintermediatecerts",
          "admincerts",
          "crls",
          "signcerts",
          KEYSTORE);

  private static final Logger LOG = LoggerFactory.getLogger(MspFiles.class);
  private static final int MAX_BYTES = 16 * 1024 * 1024;
  private static final int MAX_REPORTED = 5;
  private static final int MAX_DEPTH = 8;
  private static final int MAX_NESTED_FILES = 10_000;

  private static final Pattern LIST_NAME =
      Pattern.compile("(?i)[^.].*\\.(pem|crl|der|crt|cer)|crl.*");

  void requireFolder() {
    if (!Files.isDirectory(folder)) {
      throw new CryptoConfigurationException(
          folder.toString(),
          "no such directory",
          "specify the directory that contains cacerts, signcerts, and keystore");
    }
  }

  /** Returns the certificates in a subdirectory that must contain at least one. */
  List<MspPart> requiredCertificates(String name) {
    Path directory = folder.resolve(name);
    return read(files(directory), MspFiles::withCertificate).required(directory);
  }

  /**
   * Returns the certificates in a subdirectory, or an empty list if the subdirectory does not
   * exist.
   */
  List<MspPart> certificates(String name) {
    return read(files(folder.resolve(name)), MspFiles::withCertificate).optional();
  }

  /**
   * Returns the private keys from two places: the given {@code keystore} directory, which may be
   * outside the MSP directory, and the MSP's own keystore subdirectory. At least one key is
   * required.
   */
  List<KeyFile> requiredKeys(Path keystore) {
    List<Path> files = filesInAll(Stream.of(keystore, folder.resolve(KEYSTORE)));
    return read(files, KeyFile::of).required(keystore);
  }

  /**
   * Returns the CRLs in a subdirectory. Any file that might be a damaged CRL is returned too,
   * instead of being skipped.
   */
  List<MspPart> revocationLists(String name) {
    List<MspPart> lists = new ArrayList<>();
    for (Path file : files(folder.resolve(name))) {
      if (isDeadLink(file) && !isNamedLikeList(file)) {
        warn(file.toString(), "no such file");
        continue;
      }
      MspPart part = read(file);
      if (isList(part) || mayBeDamagedList(file, part.content())) {
        lists.add(withoutByteOrderMark(part));
      } else {
        warn(part.origin(), "contains no revocation list");
      }
    }
    return lists;
  }

  /**
   * Returns the files in which a node looks for CRLs. Unlike Fabric, it also reads the
   * subdirectories of {@code crls}.
   */
  List<MspPart> mayContainCrls() {
    Stream<MspPart> direct =
        filesInAll(
                SUBDIRECTORIES.stream().filter(name -> !name.equals(KEYSTORE)).map(folder::resolve))
            .stream()
            .map(file -> new MspPart(file.toString(), PemFile.read(file)));
    return Stream.concat(direct, read(nestedInCrls(), MspFiles::withCrl).optional().stream())
        .toList();
  }

  private static MspPart withCrl(MspPart part) {
    if (RevocationList.countIn(part.content()) == 0) {
      throw part.unusable("contains no revocation list", "remove it");
    }
    return part;
  }

  private List<Path> nestedInCrls() {
    return subdirectories(folder.resolve("crls"), MAX_DEPTH)
        .flatMap(directory -> files(directory).stream())
        .limit(MAX_NESTED_FILES)
        .toList();
  }

  /**
   * Hidden directories belong to tools, such as the {@code ..data} of a Kubernetes volume. Only
   * root can read {@code lost+found}.
   */
  private static Stream<Path> subdirectories(Path directory, int depth) {
    return entries(directory).stream()
        .filter(entry ->
            depth > 0
                && Files.isDirectory(entry)
                && Files.isReadable(entry)
                && !name(entry).startsWith("."))
        .flatMap(entry -> Stream.concat(Stream.of(entry), subdirectories(entry, depth - 1)));
  }

  private static MspPart withCertificate(MspPart part) {
    if (PemBlock.first(withoutByteOrderMark(part).content()).isEmpty()) {
      throw part.unusable(
          "contains no valid certificate", "provide one PEM block of type CERTIFICATE");
    }

    return part;
  }

  private static boolean isList(MspPart part) {
    return PemBlock.first(part.content()).isPresent()
        || RevocationList.parse(part.content()).isPresent();
  }

  /** Returns whether a file's name or first bytes suggest that it is a CRL. */
  private static boolean mayBeDamagedList(Path file, Bytes content) {
    return !content.isEmpty() && (isNamedLikeList(file) || PemFile.isPemOrDer(content));
  }

  /**
   * Returns whether a file is named like a CRL. Hidden files never match, because they belong to
   * file managers, editors and version control.
   */
  private static boolean isNamedLikeList(Path file) {
    return LIST_NAME.matcher(name(file)).matches();
  }

  private static boolean isDeadLink(Path file) {
    return Files.isSymbolicLink(file) && !Files.exists(file);
  }

  private static String name(Path file) {
    return String.valueOf(file.getFileName());
  }

  private static void warn(String file, String reason) {
    LOG.warn("{}: skipped: {}", file, reason);
  }

  /** Applies {@code parser} to each file. */
  private static <T> Content<T> read(List<Path> files, Function<MspPart, T> parser) {
    List<T> parts = new ArrayList<>();
    List<CryptoConfigurationException> skipped = new ArrayList<>();
    for (Path file : files) {
      try {
        parts.add(parser.apply(read(file)));
      } catch (CryptoConfigurationException unusable) {
        skipped.add(unusable);
      }
    }
    return new Content<>(parts, skipped);
  }

  /** The usable files in a subdirectory, and the errors for the files that were skipped. */
  private record Content<T>(List<T> parts, List<CryptoConfigurationException> skipped) {

    List<T> optional() {
      skipped.forEach(error -> warn(error.where(), error.reason()));
      return parts;
    }

    List<T> required(Path directory) {
      if (parts.isEmpty()) {
        throw nothingIn(directory);
      }
      return optional();
    }

    private CryptoConfigurationException nothingIn(Path directory) {
      return switch (skipped.size()) {
        case 0 ->
            new CryptoConfigurationException(
                directory.toString(),
                "the directory is empty or does not exist",
                "an MSP requires at least one file in this directory");
        case 1 -> skipped.getFirst();
        default ->
            new CryptoConfigurationException(
                directory.toString(),
                skipped.stream()
                    .limit(MAX_REPORTED)
                    .map(error -> name(Path.of(error.where())) + " " + error.reason())
                    .collect(Collectors.joining(", ", "none of its files can be used: ", "")),
                skipped.getFirst().wayOut());
      };
    }
  }

  /**
   * Rejects a file if an editor has added a byte order mark that prevents the first PEM line from
   * being recognized.
   */
  private static MspPart withoutByteOrderMark(MspPart part) {
    if (PemFile.hasByteOrderMark(part.content()) && PemBlock.first(part.content()).isEmpty()) {
      throw part.unusable("begins with a byte-order mark", "save it as plain text without one");
    }
    return part;
  }

  /**
   * Returns the files in the MSP directory, its standard subdirectories and the keystore, and all
   * CRLs.
   */
  List<Path> all(Path keystore) {
    Stream<Path> directories =
        Stream.concat(Stream.of(folder, keystore), SUBDIRECTORIES.stream().map(folder::resolve));
    return Stream.concat(filesInAll(directories).stream(), nestedInCrls().stream()).toList();
  }

  private static List<Path> filesInAll(Stream<Path> directories) {
    return directories.distinct().flatMap(directory -> files(directory).stream()).toList();
  }

  /** Returns the files and symbolic links in a directory, excluding subdirectories. */
  private static List<Path> files(Path directory) {
    return entries(directory).stream().filter(entry -> !Files.isDirectory(entry)).toList();
  }

  private static List<Path> entries(Path directory) {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(file -> !FileManagerFiles.includes(file))
          // Paths compare without case on Windows, but Fabric uses the same order everywhere.
          .sorted(Comparator.comparing(MspFiles::name))
          .toList();
    } catch (IOException e) {
      throw unreadable(directory, e);
    }
  }

  /** Returns a file at the top level of the MSP directory, or empty if it does not exist. */
  Optional<MspPart> file(String name) {
    Path file = folder.resolve(name);
    return Files.exists(file) ? Optional.of(read(file)) : Optional.empty();
  }

  /**
   * Returns the certificate at a path. If it cannot be read, logs a warning and returns {@link
   * MspPart#NONE}.
   */
  MspPart certificateOrNone(String path) {
    try {
      return requiredFile(path);
    } catch (CryptoConfigurationException unreadable) {
      LOG.warn(
          "{}: {}; any of the organization's CAs may now issue the role that refers to this file",
          unreadable.where(),
          unreadable.reason());
      return MspPart.NONE;
    }
  }

  /** Returns the file at a path, which must exist. */
  MspPart requiredFile(String path) {
    try {
      return read(folder.resolve(path));
    } catch (InvalidPathException e) {
      throw new CryptoConfigurationException(
          PrintableText.name(path), "is not a valid path", "correct it in config.yaml");
    }
  }

  private static MspPart read(Path file) {
    try {
      Bytes content = BoundedFile.read(file, MAX_BYTES).orElseThrow(() -> tooLarge(file));
      return new MspPart(file.toString(), content);
    } catch (IOException e) {
      throw unreadable(file, e);
    }
  }

  private static CryptoConfigurationException tooLarge(Path file) {
    return new CryptoConfigurationException(
        file.toString(),
        "is larger than " + MAX_BYTES + " bytes",
        "check that it is the right file");
  }

  private static CryptoConfigurationException unreadable(Path file, IOException e) {
    return e instanceof NoSuchFileException
        ? new CryptoConfigurationException(
            file.toString(), "no such file", "create it or correct its name")
        : new CryptoConfigurationException(
            file.toString(),
            "cannot be read (" + e.getClass().getSimpleName() + ")",
            "check its owner and permissions");
  }
}
