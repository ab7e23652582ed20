// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.pkcs11;

import static org.awaitility.Awaitility.await;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.pkcs11.Hsm.KeyName;
import dev.hearsay.pkcs11.TokenKey.Driver;
import dev.hearsay.pkcs11.TokenKey.Timing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A PKCS #11 library in memory, whose functions can fail or block. It follows the standard's rules
 * for sessions and logins. A "signature" is the ID of the key that created it.
 */
final class FakeLibrary implements Cryptoki {
  static final String LABEL = "peers";
  static final String PIN = "1234";
  static final Bytes KEY = Bytes.utf8("key");

  static final long GENERAL_ERROR = 0x05;
  static final long FUNCTION_FAILED = 0x06;
  static final long DEVICE_ERROR = 0x30;
  static final long KEY_FUNCTION_NOT_PERMITTED = 0x68;
  private static final long PIN_INCORRECT = 0xA0;
  private static final long SESSION_HANDLE_INVALID = 0xB3;
  private static final long TOKEN_WRITE_PROTECTED = 0xE2;
  private static final long USER_NOT_LOGGED_IN = 0x101;
  private static final long NOT_INITIALIZED = 0x190;

  /** Long enough that no operation of this library times out unless it is blocked. */
  static final Duration AMPLE = Duration.ofMinutes(1);

  enum Call {
    INITIALIZE,
    FINALIZE,
    GET_SLOT_LIST,
    GET_TOKEN_INFO,
    OPEN_SESSION,
    CLOSE_SESSION,
    LOGIN,
    FIND,
    SIGN
  }

  static final class FakeToken {
    final List<Bytes> privateKeys = new ArrayList<>();
    String label = LABEL;
    String pin = PIN;
    PinState pinState = PinState.NO_FAILURES;
    boolean showsPublicKeys;
    boolean refusesReadOnly;
    boolean writeProtected;
    int wrongPins;
    private boolean loggedIn;
  }

  private record Fault(long code, AtomicInteger remaining) {}

  final Hsm hsm = new Hsm(this);

  private final List<FakeToken> tokens = new ArrayList<>();
  private final Map<Long, FakeToken> sessions = new HashMap<>();
  private final Map<Call, Fault> faults = new ConcurrentHashMap<>();
  private final Map<Call, CompletableFuture<Void>> gates = new ConcurrentHashMap<>();
  private final Map<Call, AtomicInteger> counts = new ConcurrentHashMap<>();
  private final Watchdog watchdog = new Watchdog("fake", System::nanoTime);
  private boolean initialized;
  private boolean needsInitialization;
  private long lastSession;

  // ---- what tests do

  synchronized FakeToken addToken(Bytes... privateKeys) {
    FakeToken token = new FakeToken();
    token.privateKeys.addAll(List.of(privateKeys));
    tokens.add(token);
    return token;
  }

  TokenKey open(Bytes id) {
    return open(id, /* exclusive= */ false, AMPLE);
  }

  TokenKey open(Bytes id, boolean exclusive, Duration timeout) {
    Driver driver = new Driver(hsm, watchdog, new Timing(timeout, timeout, Duration.ZERO));
    return TokenKey.open(driver, name(id), exclusive);
  }

  /** Opens an exclusive key with a short timeout, which opening itself can exceed under load. */
  TokenKey openWithShortTimeout(Bytes id) {
    return await()
        .atMost(Duration.ofMinutes(1))
        .pollDelay(Duration.ZERO)
        .ignoreException(TokenException.class)
        .until(() -> open(id, /* exclusive= */ true, Duration.ofMillis(50)), Objects::nonNull);
  }

  static KeyName name(Bytes id) {
    return new KeyName(new TokenSettings("fake", LABEL, PIN), id);
  }

  void fail(Call call, long code, int times) {
    faults.put(call, new Fault(code, new AtomicInteger(times)));
  }

  void fail(Call call, long code) {
    fail(call, code, Integer.MAX_VALUE);
  }

  void block(Call call) {
    gates.put(call, new CompletableFuture<>());
  }

  /** Calls that are already blocked wait until the result is completed. */
  CompletableFuture<Void> letNewCallsPass(Call call) {
    return Objects.requireNonNull(gates.remove(call));
  }

  /** Ends all faults, and lets blocked calls return. */
  void repair() {
    faults.clear();
    gates.values().forEach(gate -> gate.complete(null));
  }

  /** Restarts the HSM, which loses all sessions and logins. */
  synchronized void restartHsm() {
    sessions.clear();
    tokens.forEach(token -> token.loggedIn = false);
  }

  /** Like {@link #restartHsm}, for a library that reconnects only when it is initialized. */
  synchronized void restartHsmUnnoticed() {
    restartHsm();
    needsInitialization = true;
  }

  int calls(Call call) {
    return counter(call).get();
  }

  synchronized int openSessions() {
    return sessions.size();
  }

  // ---- the library

  private AtomicInteger counter(Call call) {
    return counts.computeIfAbsent(call, _ -> new AtomicInteger());
  }

  private void enter(Call call) throws CryptokiException {
    CompletableFuture<Void> gate =
        gates.getOrDefault(call, CompletableFuture.completedFuture(null));
    counter(call).incrementAndGet();
    gate.join();
    Fault fault = faults.get(call);
    if (fault != null && fault.remaining().getAndDecrement() > 0) {
      throw new CryptokiException(call.name(), fault.code());
    }
    synchronized (this) {
      if (call != Call.INITIALIZE && call != Call.FINALIZE) {
        require(initialized, NOT_INITIALIZED);
        require(!needsInitialization, DEVICE_ERROR);
      }
    }
  }

  private static void require(boolean condition, long otherwise) throws CryptokiException {
    if (!condition) {
      throw new CryptokiException("fake", otherwise);
    }
  }

  private FakeToken tokenOf(long session) throws CryptokiException {
    FakeToken token = sessions.get(session);
    if (token == null) {
      throw new CryptokiException("fake", SESSION_HANDLE_INVALID);
    }
    return token;
  }

  @Override
  public boolean initialize() throws CryptokiException {
    enter(Call.INITIALIZE);
    synchronized (this) {
      boolean isFirst = !initialized;
      initialized = true;
      return isFirst;
    }
  }

  @Override
  public void finalizeLibrary() throws CryptokiException {
    enter(Call.FINALIZE);
    synchronized (this) {
      restartHsm();
      initialized = false;
      needsInitialization = false;
      lastSession = 0;
    }
  }

  @Override
  public List<Long> getSlotList() throws CryptokiException {
    enter(Call.GET_SLOT_LIST);
    synchronized (this) {
      return tokens.stream().map(token -> (long) tokens.indexOf(token)).toList();
    }
  }

  @Override
  public Token getTokenInfo(long slot) throws CryptokiException {
    enter(Call.GET_TOKEN_INFO);
    synchronized (this) {
      FakeToken token = tokens.get((int) slot);
      return new Token(slot, token.label, "serial" + slot, token.pinState);
    }
  }

  @Override
  public long openSession(long slot, boolean readWrite) throws CryptokiException {
    enter(Call.OPEN_SESSION);
    synchronized (this) {
      FakeToken token = tokens.get((int) slot);
      require(!readWrite || !token.writeProtected, TOKEN_WRITE_PROTECTED);
      require(readWrite || !token.refusesReadOnly, FUNCTION_FAILED);
      sessions.put(++lastSession, token);
      return lastSession;
    }
  }

  @Override
  public void closeSession(long session) throws CryptokiException {
    enter(Call.CLOSE_SESSION);
    synchronized (this) {
      FakeToken token = tokenOf(session);
      sessions.remove(session);
      token.loggedIn &= sessions.containsValue(token);
    }
  }

  @Override
  public void login(long session, String pin) throws CryptokiException {
    enter(Call.LOGIN);
    synchronized (this) {
      FakeToken token = tokenOf(session);
      if (!token.loggedIn && !token.pin.equals(pin)) {
        token.wrongPins++;
        throw new CryptokiException("fake", PIN_INCORRECT);
      }
      token.loggedIn = true;
    }
  }

  @Override
  public OptionalLong findObject(long session, ObjectClass kind, byte[] id)
      throws CryptokiException {
    enter(Call.FIND);
    synchronized (this) {
      FakeToken token = tokenOf(session);
      boolean isVisible = token.loggedIn || (kind == ObjectClass.ANY && token.showsPublicKeys);
      int handle = token.privateKeys.indexOf(Bytes.wrap(id));
      return isVisible && handle >= 0 ? OptionalLong.of(handle) : OptionalLong.empty();
    }
  }

  @Override
  public byte[] sign(long session, long key, byte[] hash) throws CryptokiException {
    enter(Call.SIGN);
    synchronized (this) {
      FakeToken token = tokenOf(session);
      require(token.loggedIn, USER_NOT_LOGGED_IN);
      return token.privateKeys.get((int) key).toArray();
    }
  }
}
