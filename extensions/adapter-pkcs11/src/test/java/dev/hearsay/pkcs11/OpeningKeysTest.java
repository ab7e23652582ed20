// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.pkcs11;

import static dev.hearsay.pkcs11.FakeLibrary.DEVICE_ERROR;
import static dev.hearsay.pkcs11.FakeLibrary.GENERAL_ERROR;
import static dev.hearsay.pkcs11.FakeLibrary.KEY;
import static dev.hearsay.pkcs11.FakeLibrary.KEY_FUNCTION_NOT_PERMITTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.pkcs11.Cryptoki.PinState;
import dev.hearsay.pkcs11.FakeLibrary.Call;
import dev.hearsay.pkcs11.FakeLibrary.FakeToken;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** How a key is opened: kinds of sessions, retries, and the choice among tokens. */
@Timeout(300)
final class OpeningKeysTest {
  private static final Bytes OTHER = Bytes.utf8("other");
  static final Set<Call> OPENING_CALLS =
      EnumSet.complementOf(EnumSet.of(Call.FINALIZE, Call.CLOSE_SESSION));

  private final FakeLibrary library = new FakeLibrary();

  @AfterEach
  void releaseBlockedCalls() {
    library.repair();
  }

  private void assertOpens(Bytes id) {
    assertThat(library.open(id).sign(new byte[32])).isEqualTo(id.toArray());
  }

  private void assertFails(boolean temporary, String message) {
    assertThatExceptionOfType(TokenException.class)
        .isThrownBy(() -> library.open(KEY))
        .withMessageContaining(message)
        .satisfies(e -> assertThat(e.isTemporary()).isEqualTo(temporary));
  }

  // ---- sessions

  @Test
  void hsmThatRefusesReadOnlySessionsWorks() {
    library.addToken(KEY).refusesReadOnly = true;

    assertOpens(KEY);
  }

  @Test
  void writeProtectedTokenWorks() {
    library.addToken(KEY).writeProtected = true;

    assertOpens(KEY);
  }

  @Test
  void keysInOneTokenShareOneSession() {
    library.addToken(KEY, OTHER);

    assertOpens(KEY);
    assertOpens(OTHER);
    assertOpens(KEY);

    assertThat(library.openSessions()).isOne();
  }

  // ---- retries

  @ParameterizedTest
  @FieldSource("OPENING_CALLS")
  void briefFailureIsRetried(Call call) {
    library.addToken(KEY);
    library.fail(call, DEVICE_ERROR, TokenKey.OPEN_ATTEMPTS - 1);

    assertOpens(KEY);
  }

  @ParameterizedTest
  @FieldSource("OPENING_CALLS")
  void lastingFailureIsTemporary(Call call) {
    library.addToken(KEY);
    library.fail(call, DEVICE_ERROR);

    assertFails(true, "CKR_DEVICE_ERROR");
    assertThat(library.openSessions()).isZero();
  }

  @ParameterizedTest
  @FieldSource("OPENING_CALLS")
  void blockedCallTimesOut(Call call) {
    library.addToken(KEY);
    library.block(call);

    assertThatExceptionOfType(TokenException.class)
        .isThrownBy(() -> library.open(KEY, /* exclusive= */ false, Duration.ofMillis(20)))
        .withMessageContaining("did not respond to a call to fake within 20 ms")
        .matches(TokenException::isTemporary);
  }

  @Test
  void libraryWithoutTokensIsUnavailableAfterTenAttempts() {
    assertFails(true, "has no token with the label 'peers'; check the HSM");
    assertThat(library.calls(Call.GET_SLOT_LIST)).isEqualTo(10);
  }

  @Test
  void wrongLabelIsPermanent() {
    library.addToken(KEY).label = "orderers";

    assertFails(false, "correct the label to one of 'orderers'");
  }

  @Test
  void keyThatMayNotSignIsPermanent() {
    library.addToken(KEY);
    library.fail(Call.SIGN, KEY_FUNCTION_NOT_PERMITTED);

    assertFails(false, "CKR_KEY_FUNCTION_NOT_PERMITTED");
  }

  @Test
  void wrongPinIsSentOnceHoweverOftenTheKeyIsOpened() {
    FakeToken token = library.addToken(KEY);
    token.pin = "another";

    assertFails(false, "rejected the PIN");
    assertFails(false, "rejected the PIN");

    assertThat(token.wrongPins).isOne();
    assertThat(library.openSessions()).isZero();
  }

  @Test
  void loginErrorThatMayMeanAWrongPinIsNotRetried() {
    library.addToken(KEY);
    library.fail(Call.LOGIN, GENERAL_ERROR);

    assertFails(true, "CKR_GENERAL_ERROR");
    assertThat(library.calls(Call.LOGIN)).isOne();
  }

  // ---- tokens with the same label

  private FakeToken addForeignToken() {
    FakeToken token = library.addToken(OTHER);
    token.pin = "another";
    return token;
  }

  @Test
  void tokenThatShowsThePublicKeyIsTheOnlyOneToSeeThePin() {
    FakeToken foreign = addForeignToken();
    library.addToken(KEY).showsPublicKeys = true;

    assertOpens(KEY);

    assertThat(foreign.wrongPins).isZero();
    assertThat(library.openSessions()).isOne();
  }

  @Test
  void pinThatTheRightTokenRefusesIsNotTriedOnOthers() {
    FakeToken foreign = addForeignToken();
    FakeToken own = library.addToken(KEY);
    own.showsPublicKeys = true;
    own.pin = "changed";

    assertFails(false, "rejected the PIN");
    assertThat(foreign.wrongPins).isZero();
  }

  @Test
  void withoutPublicKeysEachTokenSeesThePinAtMostOnce() {
    FakeToken foreign = addForeignToken();
    library.addToken();
    library.addToken(KEY);

    TokenKey key = library.open(KEY);
    library.restartHsm();

    assertThat(key.sign(new byte[32])).isEqualTo(KEY.toArray());
    assertThat(foreign.wrongPins).isOne();
    assertThat(library.openSessions()).isOne();
  }

  @Test
  void tokenThatHasSeenAWrongPinIsTriedLast() {
    FakeToken foreign = addForeignToken();
    foreign.pinState = PinState.SOME_FAILURES;
    library.addToken(KEY);

    assertOpens(KEY);
    assertThat(foreign.wrongPins).isZero();
  }

  @Test
  void tokenThatOneWrongPinWouldLockIsSkipped() {
    FakeToken foreign = addForeignToken();
    foreign.pinState = PinState.FINAL_TRY_OR_LOCKED;
    library.addToken();

    assertFails(false, "serial number serial0 was skipped");
    assertThat(foreign.wrongPins).isZero();
  }

  @Test
  void keysInTokensWithTheSameLabelKeepTheirSessions() {
    library.addToken(KEY);
    library.addToken(OTHER);
    TokenKey first = library.open(KEY);
    TokenKey second = library.open(OTHER);
    int logins = library.calls(Call.LOGIN);

    assertThat(first.sign(new byte[32])).isEqualTo(KEY.toArray());
    assertThat(second.sign(new byte[32])).isEqualTo(OTHER.toArray());
    assertThat(library.calls(Call.LOGIN)).isEqualTo(logins);
  }
}
