// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.pkcs11;

import static dev.hearsay.pkcs11.FakeLibrary.AMPLE;
import static dev.hearsay.pkcs11.FakeLibrary.DEVICE_ERROR;
import static dev.hearsay.pkcs11.FakeLibrary.GENERAL_ERROR;
import static dev.hearsay.pkcs11.FakeLibrary.KEY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.pkcs11.FakeLibrary.Call;
import dev.hearsay.pkcs11.FakeLibrary.FakeToken;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How a key recovers from failures, and what that does to other users of the library. */
@Timeout(300)
final class KeyRecoveryTest {
  private static final Duration POLL = Duration.ofMillis(5);
  private static final Bytes OTHER = Bytes.utf8("other");
  private static final byte[] HASH = new byte[32];

  private final FakeLibrary library = new FakeLibrary();
  private final FakeToken token = library.addToken(KEY, OTHER);

  @AfterEach
  void releaseBlockedCalls() {
    library.repair();
  }

  private static void assertSigns(TokenKey key, Bytes id) {
    assertThat(key.sign(HASH)).isEqualTo(id.toArray());
  }

  private static void assertCannotSign(TokenKey key) {
    assertThatExceptionOfType(TokenException.class).isThrownBy(() -> key.sign(HASH));
  }

  private long openApplicationSession() throws CryptokiException {
    library.initialize();
    long session = library.openSession(0, /* readWrite= */ true);
    library.login(session, FakeLibrary.PIN);
    return session;
  }

  private void assertApplicationSigns(long session) throws CryptokiException {
    assertThat(library.sign(session, 1, HASH)).isEqualTo(OTHER.toArray());
  }

  private TokenKey openExclusive(Bytes id) {
    return library.open(id, /* exclusive= */ true, AMPLE);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void applicationKeepsItsSessionAndLoginThroughAnOutage(boolean applicationFirst)
      throws CryptokiException {
    if (applicationFirst) {
      library.initialize();
    }
    TokenKey first = library.open(KEY);
    TokenKey second = library.open(OTHER);
    long application = openApplicationSession();

    for (Call call : new Call[] {Call.SIGN, Call.LOGIN, Call.OPEN_SESSION, Call.GET_SLOT_LIST}) {
      library.fail(call, DEVICE_ERROR);
      assertCannotSign(first);
      assertCannotSign(second);
    }
    library.repair();

    assertApplicationSigns(application);
    assertSigns(first, KEY);
    assertSigns(second, OTHER);
    assertThat(library.openSessions()).isEqualTo(2);
  }

  @Test
  void failedOpenLeavesTheApplicationAlone() throws CryptokiException {
    library.open(OTHER);
    long application = openApplicationSession();
    library.fail(Call.FIND, DEVICE_ERROR);

    assertThatExceptionOfType(TokenException.class).isThrownBy(() -> library.open(KEY));

    assertApplicationSigns(application);
  }

  @Test
  void keySignsAfterTheHsmRestarts() {
    TokenKey key = library.open(KEY);

    library.restartHsm();

    assertSigns(key, KEY);
    assertThat(library.calls(Call.FINALIZE)).isZero();
  }

  @Test
  void keySignsAfterTheApplicationFinalizesTheLibrary() throws CryptokiException {
    TokenKey key = library.open(KEY);

    library.finalizeLibrary();

    assertSigns(key, KEY);
  }

  @Test
  void reassignedHandlesNeitherSelectAnotherKeyNorCloseAnotherSession() throws CryptokiException {
    TokenKey key = library.open(KEY);

    library.finalizeLibrary();
    token.privateKeys.addFirst(OTHER);
    long application = openApplicationSession();

    assertSigns(key, KEY);
    assertThat(library.sign(application, 0, HASH)).isEqualTo(OTHER.toArray());
  }

  @Test
  void exclusiveKeysReinitializeALibraryThatDoesNotReconnect() {
    TokenKey first = openExclusive(KEY);
    TokenKey second = openExclusive(OTHER);

    library.restartHsmUnnoticed();

    assertSigns(first, KEY);
    assertSigns(second, OTHER);
    assertThat(library.calls(Call.FINALIZE)).isOne();
  }

  @Test
  void exclusiveKeyReinitializesTheLibraryWhileItIsOpened() {
    library.restartHsmUnnoticed();

    assertSigns(openExclusive(KEY), KEY);
  }

  @Test
  void exclusiveKeyDoesNotFinalizeALibraryThatOtherCodeInitialized() throws CryptokiException {
    long application = openApplicationSession();
    TokenKey key = openExclusive(KEY);

    library.fail(Call.SIGN, DEVICE_ERROR);
    assertCannotSign(key);
    library.repair();

    assertApplicationSigns(application);
  }

  @Test
  void pinThatWasChangedIsSentOnce() {
    TokenKey key = openExclusive(KEY);
    token.pin = "changed";
    library.restartHsm();

    assertCannotSign(key);
    assertCannotSign(key);

    assertThat(token.wrongPins).isOne();
  }

  @Test
  void pinThatWorkedIsSentAgainAfterAGeneralError() {
    TokenKey key = library.open(KEY);
    library.restartHsm();
    library.fail(Call.LOGIN, GENERAL_ERROR, 1);

    assertCannotSign(key);
    assertSigns(key, KEY);
  }

  // ---- calls that block

  @ParameterizedTest
  @EnumSource
  void blockedCallFailsTheSignatureUntilTheHsmResponds(Call call) {
    TokenKey key = library.openWithShortTimeout(KEY);
    // Two failures take the key through every step of recovery.
    library.fail(Call.SIGN, DEVICE_ERROR, 2);
    library.block(call);

    assertThatExceptionOfType(TokenException.class)
        .isThrownBy(() -> key.sign(HASH))
        .withMessageContaining("did not respond")
        .matches(TokenException::isTemporary);

    library.repair();
    await()
        .atMost(Duration.ofMinutes(1))
        .pollInterval(POLL)
        .ignoreException(TokenException.class)
        .until(() -> key.sign(HASH).length > 0);
  }

  /** Starts an operation in the background, and waits until it is blocked in a call. */
  private CompletableFuture<byte[]> signUntilBlockedIn(Call call) {
    int before = library.calls(call);
    library.block(call);
    CompletableFuture<byte[]> signature =
        CompletableFuture.supplyAsync(
            () -> library.hsm.sign(FakeLibrary.name(KEY), HASH), Thread.ofPlatform()::start);
    await()
        .atMost(Duration.ofMinutes(1))
        .pollInterval(POLL)
        .until(() -> library.calls(call) > before);
    return signature;
  }

  @Test
  void callThatNeverReturnsDoesNotBlockLaterSignatures() {
    TokenKey key = library.open(KEY);
    CompletableFuture<byte[]> blocked = signUntilBlockedIn(Call.SIGN);
    CompletableFuture<Void> gate = library.letNewCallsPass(Call.SIGN);

    assertSigns(key, KEY);

    gate.complete(null);
    blocked.join();
    assertThat(library.openSessions()).isOne();
  }

  @Test
  void libraryIsNotFinalizedWhileACallIsInProgress() {
    TokenKey key = openExclusive(KEY);
    var _ = signUntilBlockedIn(Call.SIGN);
    library.fail(Call.OPEN_SESSION, DEVICE_ERROR);

    assertCannotSign(key);
    assertThat(library.calls(Call.FINALIZE)).isZero();
  }

  @Test
  void pinIsNotSentAgainWhileALoginIsInProgress() {
    TokenKey key = library.open(KEY);
    library.restartHsm();
    var _ = signUntilBlockedIn(Call.LOGIN);
    int logins = library.calls(Call.LOGIN);

    assertCannotSign(key);
    assertThat(library.calls(Call.LOGIN)).isEqualTo(logins);
  }
}
