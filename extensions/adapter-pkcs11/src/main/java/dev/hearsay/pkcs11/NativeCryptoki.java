// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.pkcs11;

import static java.lang.foreign.MemorySegment.NULL;
import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.File;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Calls a native PKCS #11 library through the foreign function API. {@code CK_ULONG} must be 64
 * bits wide, as it is on Linux and macOS.
 */
@SuppressWarnings("restricted")
final class NativeCryptoki implements Cryptoki {

  /** A function, and its position in {@code CK_FUNCTION_LIST}. */
  private enum Call {
    INITIALIZE("C_Initialize", 0),
    FINALIZE("C_Finalize", 1),
    GET_SLOT_LIST("C_GetSlotList", 4),
    GET_TOKEN_INFO("C_GetTokenInfo", 6),
    OPEN_SESSION("C_OpenSession", 12),
    CLOSE_SESSION("C_CloseSession", 13),
    LOGIN("C_Login", 18),
    FIND_OBJECTS_INIT("C_FindObjectsInit", 26),
    FIND_OBJECTS("C_FindObjects", 27),
    FIND_OBJECTS_FINAL("C_FindObjectsFinal", 28),
    SIGN_INIT("C_SignInit", 42),
    SIGN("C_Sign", 43);

    private final String title;
    private final int position;

    Call(String title, int position) {
      this.title = title;
      this.position = position;
    }
  }

  private static final byte TRUE = 1;
  private static final long OS_LOCKING_OK = 2;
  private static final long RW_SESSION = 2;
  private static final long SERIAL_SESSION = 4;
  private static final long USER = 1;
  private static final long CLASS = 0;
  private static final long ID = 0x102;
  private static final long PRIVATE_KEY = 3;
  private static final long ECDSA = 0x1041;
  private static final long USER_PIN_COUNT_LOW = 0x10000;
  private static final long USER_PIN_FINAL_TRY = 0x20000;
  private static final long USER_PIN_LOCKED = 0x40000;
  private static final int MAX_SIGNATURE_BYTES = 256;

  // These constants describe the layout of CK_TOKEN_INFO.
  private static final int TOKEN_INFO_BYTES = 256;
  private static final int LABEL_BYTES = 32;
  private static final int SERIAL_NUMBER_OFFSET = 80;
  private static final int SERIAL_NUMBER_BYTES = 16;
  private static final int FLAGS_OFFSET = 96;

  /** The dlopen flag that reports a missing symbol at once, instead of exiting at its first use. */
  private static final int RTLD_NOW = 2;

  private final String name;
  private @Nullable MemorySegment functions;
  private @Nullable MethodHandle downcall;

  /**
   * Creates an instance. The library is not loaded until the first call, because loading runs the
   * library's code and can also block.
   *
   * @param name the path of the library, or a library name for the system to resolve
   */
  NativeCryptoki(String name) {
    this.name = name;
  }

  private synchronized MemorySegment functions() {
    if (functions == null) {
      functions = load();
    }
    return functions;
  }

  /** Loads the library for the life of the process, and returns its function list. */
  private MemorySegment load() {
    if (new File(name).getParent() != null && !Files.exists(Path.of(name))) {
      throw TokenException.permanent(
          "no such file: " + name, "install the HSM's PKCS #11 library, or correct the path", null);
    }
    try (Arena arena = Arena.ofConfined()) {
      if (!JAVA_LONG.equals(Linker.nativeLinker().canonicalLayouts().get("long"))) {
        throw new UnsatisfiedLinkError("only 64-bit Linux and macOS are supported");
      }
      MemorySegment library = callLoader("dlopen", arena.allocateFrom(name), RTLD_NOW);
      MemorySegment getList = callLoader("dlsym", library, arena.allocateFrom("C_GetFunctionList"));
      MemorySegment list = arena.allocate(ADDRESS);
      invoke(getList, list);
      if (list.get(ADDRESS, 0).equals(NULL)) {
        throw new UnsatisfiedLinkError("C_GetFunctionList returned no functions");
      }
      return list.get(ADDRESS, 0).reinterpret(Long.MAX_VALUE);
    } catch (LinkageError | IllegalCallerException e) {
      throw TokenException.permanent(
          "the library " + name + " cannot be loaded: " + e.getMessage(),
          "specify the HSM's PKCS #11 library by its path, and install its dependencies",
          e);
    }
  }

  /**
   * Calls the system's dynamic loader. {@link SymbolLookup#libraryLookup} would not say why it
   * fails, such as which dependency is missing.
   */
  private MemorySegment callLoader(String function, Object... arguments) {
    SymbolLookup system = Linker.nativeLinker().defaultLookup();
    MemorySegment dlerror = system.findOrThrow("dlerror");
    // The JVM may use the loader to link the first call, which would erase the error.
    invoke(dlerror);
    long result = invoke(system.findOrThrow(function), arguments);
    if (result == 0) {
      long error = invoke(dlerror);
      throw new UnsatisfiedLinkError(
          error == 0
              ? function + " failed"
              : MemorySegment.ofAddress(error).reinterpret(Long.MAX_VALUE).getString(0));
    }
    return MemorySegment.ofAddress(result);
  }

  /**
   * Calls a C function with at most five numbers and pointers. On the supported platforms, each of
   * them takes one 64-bit register, and a function ignores the registers that it does not need. One
   * method handle therefore serves all functions, which saves the time to link each of them.
   */
  private long invoke(MemorySegment function, Object... arguments) {
    long[] words = new long[5];
    for (int i = 0; i < arguments.length; i++) {
      words[i] =
          arguments[i] instanceof MemorySegment pointer
              ? pointer.address()
              : ((Number) arguments[i]).longValue();
    }
    try {
      return (long)
          downcall().invokeExact(function, words[0], words[1], words[2], words[3], words[4]);
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable checked) {
      throw new AssertionError("a C function cannot throw", checked);
    }
  }

  private synchronized MethodHandle downcall() {
    if (downcall == null) {
      MemoryLayout word = JAVA_LONG;
      downcall =
          Linker.nativeLinker()
              .downcallHandle(FunctionDescriptor.of(word, word, word, word, word, word));
    }
    return downcall;
  }

  /** Calls a function, and returns false if the result code equals {@code tolerated}. */
  private boolean callTolerating(long tolerated, Call call, Object... arguments)
      throws CryptokiException {
    try {
      call(call, arguments);
      return true;
    } catch (CryptokiException e) {
      if (e.code() != tolerated) {
        throw e;
      }
      return false;
    }
  }

  private void call(Call call, Object... arguments) throws CryptokiException {
    // The list contains a version field followed by one pointer per function.
    MemorySegment function = functions().getAtIndex(ADDRESS, 1L + call.position);
    long answer = invoke(function, arguments);
    if (answer != CryptokiException.OK) {
      throw new CryptokiException(call.title, answer);
    }
  }

  @Override
  public boolean initialize() throws CryptokiException {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment threadSafe = arena.allocateFrom(JAVA_LONG, 0, 0, 0, 0, OS_LOCKING_OK, 0);
      return callTolerating(CryptokiException.ALREADY_INITIALIZED, Call.INITIALIZE, threadSafe);
    }
  }

  @Override
  public void finalizeLibrary() throws CryptokiException {
    call(Call.FINALIZE, NULL);
  }

  @Override
  public List<Long> getSlotList() throws CryptokiException {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment count = arena.allocate(JAVA_LONG);
      call(Call.GET_SLOT_LIST, TRUE, NULL, count);
      MemorySegment slots = arena.allocate(JAVA_LONG, count.get(JAVA_LONG, 0));
      call(Call.GET_SLOT_LIST, TRUE, slots, count);
      return Arrays.stream(slots.toArray(JAVA_LONG))
          .limit(count.get(JAVA_LONG, 0))
          .boxed()
          .toList();
    }
  }

  @Override
  public Token getTokenInfo(long slot) throws CryptokiException {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment info = arena.allocate(TOKEN_INFO_BYTES, Long.BYTES);
      call(Call.GET_TOKEN_INFO, slot, info);
      return new Token(
          slot,
          text(info.asSlice(0, LABEL_BYTES)),
          text(info.asSlice(SERIAL_NUMBER_OFFSET, SERIAL_NUMBER_BYTES)),
          pinState(info.get(JAVA_LONG, FLAGS_OFFSET)));
    }
  }

  private static String text(MemorySegment padded) {
    return new String(padded.toArray(JAVA_BYTE), StandardCharsets.UTF_8).stripTrailing();
  }

  private static PinState pinState(long flags) {
    if ((flags & (USER_PIN_FINAL_TRY | USER_PIN_LOCKED)) != 0) {
      return PinState.FINAL_TRY_OR_LOCKED;
    }
    return (flags & USER_PIN_COUNT_LOW) != 0 ? PinState.SOME_FAILURES : PinState.NO_FAILURES;
  }

  @Override
  public long openSession(long slot, boolean readWrite) throws CryptokiException {
    long flags = readWrite ? SERIAL_SESSION | RW_SESSION : SERIAL_SESSION;
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment session = arena.allocate(JAVA_LONG);
      call(Call.OPEN_SESSION, slot, flags, NULL, NULL, session);
      return session.get(JAVA_LONG, 0);
    }
  }

  @Override
  public void closeSession(long session) throws CryptokiException {
    call(Call.CLOSE_SESSION, session);
  }

  @Override
  public void login(long session, String pin) throws CryptokiException {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment bytes = arena.allocateFrom(JAVA_BYTE, pin.getBytes(StandardCharsets.UTF_8));
      callTolerating(
          CryptokiException.ALREADY_LOGGED_IN, Call.LOGIN, session, USER, bytes, bytes.byteSize());
    }
  }

  @Override
  public OptionalLong findObject(long session, ObjectClass kind, byte[] id)
      throws CryptokiException {
    try (Arena arena = Arena.ofConfined()) {
      long idAddress = arena.allocateFrom(JAVA_BYTE, id).address();
      long classAddress = arena.allocateFrom(JAVA_LONG, PRIVATE_KEY).address();
      // Each attribute has a type, the address of its value, and the value's length.
      MemorySegment template =
          arena.allocateFrom(JAVA_LONG, ID, idAddress, id.length, CLASS, classAddress, Long.BYTES);
      call(Call.FIND_OBJECTS_INIT, session, template, kind == ObjectClass.ANY ? 1L : 2L);
      MemorySegment found = arena.allocate(JAVA_LONG);
      MemorySegment count = arena.allocate(JAVA_LONG);
      call(Call.FIND_OBJECTS, session, found, 1L, count);
      call(Call.FIND_OBJECTS_FINAL, session);
      return Arrays.stream(found.toArray(JAVA_LONG)).limit(count.get(JAVA_LONG, 0)).findFirst();
    }
  }

  @Override
  public byte[] sign(long session, long key, byte[] hash) throws CryptokiException {
    try (Arena arena = Arena.ofConfined()) {
      call(Call.SIGN_INIT, session, arena.allocateFrom(JAVA_LONG, ECDSA, 0, 0), key);
      MemorySegment data = arena.allocateFrom(JAVA_BYTE, hash);
      MemorySegment signature = arena.allocate(MAX_SIGNATURE_BYTES);
      MemorySegment length = arena.allocateFrom(JAVA_LONG, signature.byteSize());
      call(Call.SIGN, session, data, data.byteSize(), signature, length);
      return signature.asSlice(0, length.get(JAVA_LONG, 0)).toArray(JAVA_BYTE);
    }
  }
}
