// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.pkcs11;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import dev.hearsay.fixtures.process.ChildProcess;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.PublicKey;
import java.security.cert.CertificateFactory;
import java.security.interfaces.ECPublicKey;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * An HSM in software, for tests marked with {@link WithSoftHsm}. All tests of a JVM share its
 * tokens, which are in a temporary folder: the library reads them once.
 */
public final class SoftHsm {

  /** The label of a token. */
  public static final String TOKEN = "peers";

  /** The PIN of all tokens. */
  public static final String PIN = "98765432";

  /** The label of two tokens without keys. */
  static final String TWICE = "twice";

  /** The label of a token into which no test logs in. */
  static final String LOCKED = "locked";

  private static final String TOKENS = "tokens";
  private static final String VARIABLE = "SOFTHSM2_CONF";
  private static final Path CONFIGURATION = create();

  private SoftHsm() {}

  /** The PKCS #11 library. */
  public static String library() {
    return SoftHsmCondition.library()
        .orElseThrow(() -> new IllegalStateException("install SoftHSM: apt-get install softhsm2"))
        .toString();
  }

  /** The file that the variable {@code SOFTHSM2_CONF} names to other processes. */
  public static Path configuration() {
    return CONFIGURATION;
  }

  private static Path create() {
    try {
      Path folder = Files.createTempDirectory("softhsm");
      Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(folder)));
      Path tokens = Files.createDirectory(folder.resolve(TOKENS));
      Path file = folder.resolve("softhsm2.conf");
      Files.writeString(file, "directories.tokendir = " + tokens + "\nlog.level = ERROR\n");
      setEnvironmentVariable(VARIABLE, file.toString());
      for (String label : List.of(TOKEN, TWICE, TWICE, LOCKED)) {
        run(
            file,
            List.of("--init-token", "--free", "--label", label, "--so-pin", PIN, "--pin", PIN));
      }
      return file;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Changes the environment of this process, which Java's own API cannot do. */
  @SuppressWarnings("restricted")
  private static void setEnvironmentVariable(String name, String value) {
    Linker linker = Linker.nativeLinker();
    try (Arena arena = Arena.ofConfined()) {
      linker
          .downcallHandle(
              linker.defaultLookup().findOrThrow("setenv"),
              FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS, JAVA_INT))
          .invoke(arena.allocateFrom(name), arena.allocateFrom(value), 1);
    } catch (Throwable e) {
      throw new IllegalStateException("cannot set " + name, e);
    }
  }

  /**
   * Moves the private key of a member into the token, as Fabric would have created it there.
   *
   * @return its ID
   */
  public static String moveKey(Path mspFolder) {
    try {
      Path key = only(mspFolder.resolve("keystore"));
      String id = ski(only(mspFolder.resolve("signcerts")));
      store(key, id);
      Files.delete(key);
      return id;
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Path only(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.findFirst().orElseThrow();
    }
  }

  /** The hash of the public key in a certificate, an uncompressed point. */
  private static String ski(Path certificate) throws IOException, GeneralSecurityException {
    try (InputStream file = Files.newInputStream(certificate)) {
      PublicKey key =
          CertificateFactory.getInstance("X.509").generateCertificate(file).getPublicKey();
      int field = ((ECPublicKey) key).getParams().getCurve().getField().getFieldSize();
      byte[] encoded = key.getEncoded();
      MessageDigest hash = MessageDigest.getInstance("SHA-256");
      hash.update(encoded, encoded.length - 1 - field / 4, 1 + field / 4);
      return HexFormat.of().formatHex(hash.digest());
    }
  }

  /**
   * Copies a key into the token, without a certificate.
   *
   * @param key a file with the private key, in PKCS #8 and PEM
   * @param id the ID of the key there, in hexadecimal digits
   */
  static void store(Path key, String id) {
    String file = key.toString();
    run(
        CONFIGURATION,
        List.of("--import", file, "--id", id, "--label", id, "--token", TOKEN, "--pin", PIN));
  }

  /** Disconnects the HSM with all of its tokens, or connects it again. */
  public static void setConnected(boolean connected) {
    Path here = CONFIGURATION.resolveSibling(TOKENS);
    Path away = CONFIGURATION.resolveSibling("away");
    try {
      Files.move(connected ? away : here, connected ? here : away);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void run(Path configuration, List<String> arguments) {
    ChildProcess.of("softhsm2-util")
        .arguments(arguments)
        .environment(Map.of(VARIABLE, configuration.toString()))
        .run()
        .expectSuccess();
  }

  private static void delete(Path folder) {
    try (Stream<Path> files = Files.walk(folder)) {
      files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
