// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.pkcs11;

import com.sun.jna.Function;
import com.sun.jna.Library;
import com.sun.jna.Memory;
import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;
import com.sun.jna.NativeLong;
import com.sun.jna.Pointer;
import com.sun.jna.ptr.LongByReference;
import com.sun.jna.ptr.PointerByReference;
import java.io.File;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Calls a native PKCS #11 library through JNA. {@code CK_ULONG} must be 64 bits wide, as it is on
 * Linux and macOS.
 */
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

  /** The dlopen flags RTLD_NOW and RTLD_LOCAL. */
  private static final int NOW_AND_LOCAL = 2;

  private final String name;
  private @Nullable Linked linked;

  /**
   * A library and its function list. Holding a reference to the library keeps JNA from unloading
   * it.
   */
  private record Linked(NativeLibrary library, Pointer functions) {}

  /**
   * Creates an instance. The library is not loaded until the first call, because loading runs the
   * library's code and can also block.
   *
   * @param name the path of the library, or a library name for the system to resolve
   */
  NativeCryptoki(String name) {
    this.name = name;
  }

  private synchronized Pointer functions() {
    if (linked == null) {
      linked = load();
    }
    return linked.functions();
  }

  private Linked load() {
    if (new File(name).getParent() != null && !Files.exists(Path.of(name))) {
      throw TokenException.permanent(
          "no such file: " + name, "install the HSM's PKCS #11 library, or correct the path", null);
    }
    try {
      return link();
    } catch (LinkageError e) {
      // The reason is on the second line of the error message, or on the first if there is only one
      // line.
      String reason =
          String.valueOf(e.getMessage())
              .lines()
              .limit(2)
              .reduce((first, second) -> second)
              .orElse("");
      throw TokenException.permanent(
          "the library " + name + " cannot be loaded: " + reason,
          "specify the HSM's PKCS #11 library, and install its dependencies",
          e);
    }
  }

  private Linked link() {
    if (NativeLong.SIZE != Long.BYTES) {
      throw new UnsatisfiedLinkError("only 64-bit Linux and macOS are supported");
    }
    NativeLibrary library =
        NativeLibrary.getInstance(name, Map.of(Library.OPTION_OPEN_FLAGS, NOW_AND_LOCAL));
    PointerByReference functions = new PointerByReference();
    library.getFunction("C_GetFunctionList").invokeLong(new Object[] {functions});
    if (functions.getValue() == null) {
      throw new UnsatisfiedLinkError("C_GetFunctionList returned no functions");
    }
    return new Linked(library, functions.getValue());
  }

  /** Calls a function, and returns false if the result code equals {@code tolerated}. */
  private boolean callTolerating(long tolerated, Call call, @Nullable Object... arguments)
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

  private void call(Call call, @Nullable Object... arguments) throws CryptokiException {
    // The list contains a version field followed by one pointer per function.
    Pointer address = functions().getPointer((1L + call.position) * Native.POINTER_SIZE);
    long answer = Function.getFunction(address).invokeLong(arguments);
    if (answer != CryptokiException.OK) {
      throw new CryptokiException(call.title, answer);
    }
  }

  @Override
  public boolean initialize() throws CryptokiException {
    long[] threadSafe = {0, 0, 0, 0, OS_LOCKING_OK, 0};
    return callTolerating(CryptokiException.ALREADY_INITIALIZED, Call.INITIALIZE, threadSafe);
  }

  @Override
  public void finalizeLibrary() throws CryptokiException {
    call(Call.FINALIZE, (Object) null);
  }

  @Override
  public List<Long> getSlotList() throws CryptokiException {
    LongByReference count = new LongByReference();
    call(Call.GET_SLOT_LIST, TRUE, null, count);
    long[] slots = new long[Math.toIntExact(count.getValue())];
    call(Call.GET_SLOT_LIST, TRUE, slots, count);
    return Arrays.stream(slots).limit(count.getValue()).boxed().toList();
  }

  @Override
  public Token getTokenInfo(long slot) throws CryptokiException {
    byte[] info = new byte[TOKEN_INFO_BYTES];
    call(Call.GET_TOKEN_INFO, slot, info);
    return new Token(
        slot,
        text(info, 0, LABEL_BYTES),
        text(info, SERIAL_NUMBER_OFFSET, SERIAL_NUMBER_BYTES),
        pinState(ByteBuffer.wrap(info).order(ByteOrder.nativeOrder()).getLong(FLAGS_OFFSET)));
  }

  private static String text(byte[] info, int offset, int length) {
    return new String(info, offset, length, StandardCharsets.UTF_8).stripTrailing();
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
    LongByReference session = new LongByReference();
    call(Call.OPEN_SESSION, slot, flags, null, null, session);
    return session.getValue();
  }

  @Override
  public void closeSession(long session) throws CryptokiException {
    call(Call.CLOSE_SESSION, session);
  }

  @Override
  public void login(long session, String pin) throws CryptokiException {
    byte[] bytes = pin.getBytes(StandardCharsets.UTF_8);
    callTolerating(
        CryptokiException.ALREADY_LOGGED_IN, Call.LOGIN, session, USER, bytes, (long) bytes.length);
  }

  @Override
  public OptionalLong findObject(long session, ObjectClass kind, byte[] id)
      throws CryptokiException {
    // The template holds two attributes (each a type, a value address, and a value length),
    // followed by the values.
    long values = 2 * 3 * Long.BYTES;
    try (Memory template = new Memory(values + Long.BYTES + id.length)) {
      long address = Pointer.nativeValue(template) + values;
      long[] attributes = {ID, address + Long.BYTES, id.length, CLASS, address, Long.BYTES};
      template.write(0, attributes, 0, attributes.length);
      template.setLong(values, PRIVATE_KEY);
      template.write(values + Long.BYTES, id, 0, id.length);
      call(Call.FIND_OBJECTS_INIT, session, template, kind == ObjectClass.ANY ? 1L : 2L);
    }
    long[] found = new long[1];
    LongByReference count = new LongByReference();
    call(Call.FIND_OBJECTS, session, found, 1L, count);
    call(Call.FIND_OBJECTS_FINAL, session);
    return count.getValue() == 0 ? OptionalLong.empty() : OptionalLong.of(found[0]);
  }

  @Override
  public byte[] sign(long session, long key, byte[] hash) throws CryptokiException {
    long[] mechanism = {ECDSA, 0, 0};
    call(Call.SIGN_INIT, session, mechanism, key);
    byte[] signature = new byte[MAX_SIGNATURE_BYTES];
    LongByReference length = new LongByReference(signature.length);
    call(Call.SIGN, session, hash, (long) hash.length, signature, length);
    return Arrays.copyOf(signature, Math.toIntExact(length.getValue()));
  }
}
