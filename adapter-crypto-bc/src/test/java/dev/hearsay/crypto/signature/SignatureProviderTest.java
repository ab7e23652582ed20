// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.signature;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.crypto.signature.SignatureProvider.Candidate;
import dev.hearsay.domain.id.Bytes;
import java.io.File;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.security.Provider;
import java.security.Security;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.crypto.CryptoServicesRegistrar;
import org.bouncycastle.crypto.CryptoServicesRegistrar.Property;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SignatureProviderTest {

  private static final Candidate BC = SignatureProvider.bouncyCastleLibrary();
  private static final Bytes MESSAGE = Bytes.utf8("heartbeat");

  @ParameterizedTest
  @EnumSource
  @Tag("slow")
  void librariesSupportEverySchemeAndAcceptEachOthersSignatures(Scheme scheme) {
    List<SigningKey> keys =
        Stream.of(ProviderPreference.values())
            .map(preference -> signingKey(SignatureProvider.select(preference), scheme))
            .toList();
    for (SigningKey signer : keys) {
      Bytes signature = signer.sign(MESSAGE);
      for (SigningKey reader : keys) {
        VerificationKey key = reader.verificationKey();
        assertThat(key.scheme()).isEqualTo(scheme);
        assertThat(key.verify(signature, MESSAGE)).isTrue();
        assertThat(key.verify(signature, Bytes.EMPTY)).isFalse();
      }
    }
  }

  /** A configuration transaction can be this large, and is signed as a whole. */
  @ParameterizedTest
  @EnumSource
  @Tag("slow")
  void messagesOverOneMebibyteAreSignedAndVerified(Scheme scheme) {
    Bytes large = Bytes.wrap(new byte[(1 << 20) + 1]);
    Bytes valid = signingKey(SignatureProvider.select(ProviderPreference.BC), scheme).sign(large);

    for (ProviderPreference preference : ProviderPreference.values()) {
      SigningKey signer = signingKey(SignatureProvider.select(preference), scheme);
      VerificationKey key = signer.verificationKey();

      assertThat(key.verify(valid, large)).as("verified by %s", preference).isTrue();
      assertThat(key.verify(signer.sign(large), large)).as("signed by %s", preference).isTrue();
      assertThat(key.verify(signer.sign(MESSAGE), large)).isFalse();
    }
  }

  private static SigningKey signingKey(SignatureProvider provider, Scheme scheme) {
    KnownAnswer known = KnownAnswer.of(scheme);
    HashFamily family = scheme.name().endsWith("SHA3") ? HashFamily.SHA3 : HashFamily.SHA2;
    return provider
        .signingKey(
            PrivateKeyInfo.getInstance(known.privateKey().toArray()),
            SubjectPublicKeyInfo.getInstance(known.publicKey().toArray()),
            family)
        .orElseThrow();
  }

  @Test
  void nativeLibraryIsUsedWhereItLoads() {
    if (SignatureProvider.corretto() instanceof Candidate.Available) {
      SignatureProvider provider = SignatureProvider.select(ProviderPreference.AUTO);
      assertThat(provider.servedBy(Scheme.P256_SHA2)).contains("Corretto");
      assertThat(provider.servedBy(Scheme.P256_SHA3)).contains("Bouncy Castle");
    }
  }

  @Test
  void preferredLibraryIsUsedWherePossible() {
    SignatureProvider provider = SignatureProvider.select(ProviderPreference.JDK);
    assertThat(provider.servedBy(Scheme.P256_SHA2)).contains("the JDK");
    assertThat(provider.servedBy(Scheme.ED25519)).contains("the JDK");
    assertThat(provider.servedBy(Scheme.P224_SHA2)).isPresent();
    assertThat(SignatureProvider.select(ProviderPreference.BC).servedBy(Scheme.ED25519))
        .contains("Bouncy Castle");
  }

  @Test
  void noProviderIsRegisteredWithTheJvm() {
    SignatureProvider.select(ProviderPreference.AUTO);
    assertThat(Arrays.stream(Security.getProviders()).map(Provider::getName))
        .doesNotContain("BC", "AmazonCorrettoCryptoProvider");
  }

  /** As in a servlet container, where threads live longer than the classes of a program. */
  @Test
  @Tag("slow")
  void threadThatLoadsBouncyCastleKeepsNothingOfIt() throws Exception {
    List<URL> classPath = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      classPath.add(Path.of(entry).toUri().toURL());
    }
    try (URLClassLoader program =
        new URLClassLoader(classPath.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      Class.forName(SignatureProvider.class.getName() + "$BouncyCastle", true, program);

      Class<?> property = program.loadClass(Property.class.getName());
      Method clear =
          program
              .loadClass(CryptoServicesRegistrar.class.getName())
              .getMethod("clearThreadProperty", property);
      assertThat(clear.invoke(null, property.getField("DSA_DEFAULT_PARAMS").get(null))).isNull();
      assertThat(clear.invoke(null, property.getField("DH_DEFAULT_PARAMS").get(null))).isNull();
    }
  }

  @Test
  void libraryThatAcceptsForgedSignaturesIsNotUsed() {
    Candidate acceptAll = new Candidate.Available(AcceptAllProvider.library());
    SignatureProvider provider =
        SignatureProvider.select(candidates(acceptAll, BC), ProviderPreference.AUTO);
    assertThat(Scheme.values())
        .allSatisfy(scheme -> assertThat(provider.servedBy(scheme)).contains("Bouncy Castle"));
  }

  @Test
  void preferredLibraryThatFailsItsTestIsReported() {
    Candidate acceptAll = new Candidate.Available(AcceptAllProvider.library());
    assertThatThrownBy(
            () -> SignatureProvider.select(candidates(acceptAll, BC), ProviderPreference.CORRETTO))
        .isInstanceOf(CryptoConfigurationException.class)
        .hasMessage(
            "signature provider 'corretto': it cannot be used: accepts a forged signature; choose"
                + " auto, or a different provider: corretto, bc, or jdk");
  }

  @Test
  void preferredLibraryThatIsUnavailableIsReported() {
    Candidate unavailable = new Candidate.Unavailable("it is not on the class path");
    assertThatThrownBy(() ->
            SignatureProvider.select(candidates(unavailable, BC), ProviderPreference.CORRETTO))
        .isInstanceOf(CryptoConfigurationException.class)
        .hasMessageContaining("'corretto': it cannot be used: it is not on the class");
  }

  @Test
  void unavailableLibraryIsReplacedByTheNext() {
    SignatureProvider provider =
        SignatureProvider.select(
            candidates(new Candidate.Unavailable("not here"), BC), ProviderPreference.AUTO);
    assertThat(Scheme.values())
        .allSatisfy(scheme -> assertThat(provider.servedBy(scheme)).isPresent());
  }

  @Test
  void schemeWithoutLibraryHasNoKeys() {
    Candidate acceptAll = new Candidate.Available(AcceptAllProvider.library());
    Candidate unavailable = new Candidate.Unavailable("not here");
    SignatureProvider provider =
        SignatureProvider.select(candidates(acceptAll, unavailable), ProviderPreference.AUTO);
    assertThat(Scheme.values())
        .allSatisfy(scheme -> assertThat(provider.servedBy(scheme)).isEmpty());
  }

  private static Map<ProviderPreference, Candidate> candidates(Candidate first, Candidate second) {
    Map<ProviderPreference, Candidate> candidates = new LinkedHashMap<>();
    candidates.put(ProviderPreference.CORRETTO, first);
    candidates.put(ProviderPreference.BC, second);
    return candidates;
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "AUTO", "openssl"})
  void unknownPreferenceIsReported(String value) {
    assertThatThrownBy(() -> ProviderPreference.parse("crypto.provider", value))
        .isInstanceOf(CryptoConfigurationException.class)
        .hasMessage(
            "crypto.provider: '"
                + value
                + "' is not a signature provider; use auto, corretto, bc or jdk");
  }

  @ParameterizedTest
  @EnumSource(ProviderPreference.class)
  void preferencesAreParsed(ProviderPreference preference) {
    assertThat(ProviderPreference.parse("crypto.provider", preference.setting()))
        .isEqualTo(preference);
  }
}
