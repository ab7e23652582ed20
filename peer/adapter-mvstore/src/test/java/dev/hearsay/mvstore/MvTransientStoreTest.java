// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.mvstore;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Content.PrivatePayload;
import dev.hearsay.domain.port.TransientStore;
import dev.hearsay.domain.port.TransientStore.Lifetime;
import dev.hearsay.domain.port.TransientStore.Outcome;
import dev.hearsay.fixtures.process.ChildProcess;
import dev.hearsay.fixtures.process.CommandResult;
import dev.hearsay.testkit.contracts.TransientStoreContract;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.WriteBuffer;
import org.h2.mvstore.type.BasicDataType;
import org.h2.mvstore.type.DataType;
import org.h2.mvstore.type.StringDataType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(300)
final class MvTransientStoreTest extends TransientStoreContract {

  private static final Lifetime LONG = new Lifetime(1_000_000, 0);
  private static final long SPACE = 10_000_000;

  @TempDir private Path temporary;

  private Path folder() {
    return temporary.resolve("own");
  }

  private Path file() {
    return folder().resolve("store");
  }

  @Override
  protected TransientStore open(long maxBytes) {
    return MvTransientStore.open(file(), maxBytes);
  }

  @Test
  void dataAndBlocksAreThereAfterARestart() {
    try (TransientStore store = open(SPACE)) {
      store.put(CHANNEL, data("tx1", "secrets", 5, 100), LONG, WRITES);
      store.committed(CHANNEL, 7, List.of("tx1"));
    }
    try (TransientStore store = open(SPACE)) {
      assertThat(find(store, "tx1", "secrets")).containsExactly(data("tx1", "secrets", 5, 100));
      assertThat(store.txIdAt(CHANNEL, 7, 0)).contains("tx1");
    }
  }

  @Test
  void heightIsSavedOnClosingAndEveryThousandBlocksButNotWithEachBlock() throws IOException {
    Path crashed = temporary.resolve("crashed");
    try (TransientStore store = open(SPACE)) {
      store.put(CHANNEL, data("tx1", "secrets", 5, 100), LONG, WRITES);
      for (long block = 5; block < 1_200; block++) {
        store.committed(CHANNEL, block, List.of("other"));
        store.processed(CHANNEL, block + 1);
      }
      assertThat(store.resume(CHANNEL, 2_000)).isEqualTo(1_200);
      Files.copy(file(), crashed);
    }

    try (TransientStore stopped = open(SPACE);
        TransientStore killed = MvTransientStore.open(crashed, SPACE)) {
      assertThat(stopped.resume(CHANNEL, 2_000)).isEqualTo(1_200);
      assertThat(killed.resume(CHANNEL, 2_000)).isEqualTo(1_000);
      assertThat(find(killed, "tx1", "secrets")).hasSize(1);
    }
  }

  @Test
  void channelWithoutDataNeedsNoReplayButWithholdsLateData() {
    try (TransientStore store = open(SPACE)) {
      assertThat(store.resume(CHANNEL, 50)).isEqualTo(50);

      store.put(CHANNEL, data("late", "secrets", 49, 100), LONG, WRITES);
      store.put(CHANNEL, data("new", "secrets", 50, 100), LONG, WRITES);

      assertThat(find(store, "late", "secrets")).isEmpty();
      assertThat(find(store, "new", "secrets")).hasSize(1);
    }
  }

  @Test
  void gapThatTheStoreHasProcessedHidesNothing() {
    try (TransientStore store = open(SPACE)) {
      store.put(CHANNEL, data("tx1", "secrets", 5, 100), LONG, WRITES);
      store.processed(CHANNEL, 20);

      store.skippedTo(CHANNEL, 20);
      assertThat(find(store, "tx1", "secrets")).hasSize(1);

      store.skippedTo(CHANNEL, 21);
      assertThat(find(store, "tx1", "secrets")).isEmpty();
    }
  }

  @Test
  void storeIsUnusedUntilItGetsDataAndStaysUsedAfterARestart() {
    try (MvTransientStore store = MvTransientStore.open(file(), SPACE)) {
      store.committed(CHANNEL, 7, List.of("tx0"));
      assertThat(store.isUnused()).isTrue();

      store.put(CHANNEL, data("tx1", "secrets", 5, 100), LONG, WRITES);
      assertThat(store.isUnused()).isFalse();
    }
    try (MvTransientStore store = MvTransientStore.open(file(), SPACE)) {
      assertThat(store.isUnused()).isFalse();
    }
  }

  @Test
  void callOnTheStoresOwnThreadIsSavedWithoutWaitingForThatThread() throws Exception {
    try (MvTransientStore store = MvTransientStore.open(file(), SPACE)) {
      store.put(CHANNEL, data("tx1", "secrets", 5, 100), LONG, WRITES);
      CompletableFuture.runAsync(
              () -> store.committed(CHANNEL, 7, List.of("tx1")),
              store.executor().orElseThrow()::accept)
          .get();
    }

    try (TransientStore store = open(SPACE)) {
      assertThat(store.txIdAt(CHANNEL, 7, 0)).contains("tx1");
    }
  }

  @Test
  @EnabledOnOs(
      value = {OS.LINUX, OS.MAC},
      disabledReason = "needs POSIX permissions")
  void onlyTheOwnerCanReadTheFileAndAnExistingDirectoryKeepsItsMode() throws IOException {
    open(SPACE).close();
    assertThat(permissions(file())).isEqualTo("rw-------");
    assertThat(permissions(folder())).isEqualTo("rwx------");

    Files.setPosixFilePermissions(file(), PosixFilePermissions.fromString("rw-r--r--"));
    Files.setPosixFilePermissions(folder(), PosixFilePermissions.fromString("rwxr-xr-x"));
    open(SPACE).close();
    assertThat(permissions(file())).isEqualTo("rw-------");
    assertThat(permissions(folder())).isEqualTo("rwxr-xr-x");
  }

  /** Without the capability FOWNER, even root cannot change the mode of another user's file. */
  @Test
  @EnabledOnOs(
      value = {OS.LINUX, OS.MAC},
      disabledReason = "needs POSIX permissions")
  void storeOfAnotherUserInTheSameGroupIsUsed() throws IOException {
    List<String> unprivileged = List.of("/usr/bin/setpriv", "--bounding-set=-fowner");
    assumeTrue(Files.isExecutable(Path.of(unprivileged.getFirst())), "requires setpriv");
    assumeTrue(Files.getOwner(temporary).getName().equals("root"), "requires root");
    open(SPACE).close();
    for (Path path : List.of(folder(), file())) {
      Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwxrwx---"));
      Files.setAttribute(path, "unix:uid", 61_001);
    }

    try (ChildProcess writer = ChildProcess.of(unprivileged).arguments(writer().command())) {
      writer.start().awaitOutput("tx0");
    }

    assertThat(permissions(file())).isEqualTo("rwxrwx---");
  }

  private static String permissions(Path path) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
  }

  /** Puts data until it is killed, and prints the ID of each transaction that was kept. */
  static final class EndlessWriter {
    private EndlessWriter() {}

    public static void main(String[] file) {
      try (TransientStore store = MvTransientStore.open(Path.of(file[0]), 1L << 30)) {
        for (int i = 0; ; i++) {
          store.put(CHANNEL, data("tx" + i, "secrets", 5, 1_000), LONG, WRITES);
          store.committed(CHANNEL, i, List.of("tx" + i));
          System.out.println("tx" + i);
        }
      }
    }
  }

  @Test
  void whatWasKeptIsCompleteAfterTheProcessWasKilled() {
    List<String> kept;
    try (ChildProcess writer = writer().separateErrors().start()) {
      writer.awaitOutput("tx49");
      writer.kill();
      kept = writer.output().lines().toList();
    }

    try (TransientStore store = open(1L << 30)) {
      for (int i = 0; i < kept.size(); i++) {
        assertThat(find(store, "tx" + i, "secrets")).hasSize(1);
        assertThat(store.txIdAt(CHANNEL, i, 0)).contains("tx" + i);
      }
      assertThat(store.put(CHANNEL, data("next", "secrets", 5, 1_000), LONG, WRITES))
          .isEqualTo(new Outcome.Kept());
    }
  }

  private ChildProcess writer() {
    return ChildProcess.jvm(EndlessWriter.class).arguments(file().toString());
  }

  @Test
  void otherProcessesAreKeptOutAfterASecondAttemptToOpenTheFileInThisOne() {
    try (TransientStore _ = open(SPACE)) {
      assertCannotOpen("another node has it open");

      CommandResult other = writer().separateErrors().timeout(Duration.ofMinutes(1)).run();

      assertThat(other.out()).isEmpty();
      assertThat(other.exitCode()).isEqualTo(1);
    }
  }

  @Test
  @EnabledOnOs(
      value = {OS.LINUX, OS.MAC},
      disabledReason = "Windows cannot force a directory")
  void aNewFileIsForcedToTheDiskWithItsName() throws IOException {
    temporary = temporary.toRealPath();
    try (Recording recording = new Recording()) {
      recording.enable("jdk.FileForce").withoutThreshold();
      recording.start();
      open(SPACE).close();
      recording.stop();
      Path events = temporary.resolve("events");
      recording.dump(events);

      assertThat(RecordingFile.readAllEvents(events))
          .extracting(event -> Path.of(event.getString("path")))
          .contains(file(), folder(), temporary);
    }
  }

  @Test
  void aFileThatIsOpenAlreadyIsNamed() {
    try (TransientStore store = open(SPACE)) {
      assertCannotOpen("another node has it open");
      assertThat(store.put(CHANNEL, data("tx1", "secrets", 5, 100), LONG, WRITES))
          .isEqualTo(new Outcome.Kept());
    }
  }

  @Test
  void aDamagedFileIsNamedAndLeftAlone() throws IOException {
    byte[] content = "not a store".repeat(10_000).getBytes(UTF_8);
    Files.createDirectories(folder());
    Files.write(file(), content);

    assertCannotOpen("it is damaged; move it aside");
    assertThat(Files.readAllBytes(file())).isEqualTo(content);

    Files.writeString(file(), "short");
    assertCannotOpen("it is damaged; move it aside");
  }

  /** Each text and byte string in the file has its length before it. */
  @Test
  void aWrongLengthCostsNoMemory() throws IOException {
    byte[] longest = {-1, -1, -1, -1, 7};
    for (String before : List.of("contract", "secrets")) {
      Files.deleteIfExists(file());
      try (TransientStore store = open(SPACE)) {
        store.put(CHANNEL, data("tx1", "secrets", 5, 100), LONG, WRITES);
      }
      byte[] content = Files.readAllBytes(file());
      int text = new String(content, ISO_8859_1).lastIndexOf(before);
      System.arraycopy(longest, 0, content, text - 1, longest.length);
      Files.write(file(), content);

      assertThatThrownBy(
              () -> {
                try (TransientStore store = open(SPACE)) {
                  find(store, "tx1", "secrets");
                }
              })
          .hasMessageContaining("it is damaged; move it aside")
          .hasStackTraceContaining("bytes follow, not " + Integer.MAX_VALUE);
    }
  }

  @Test
  void aWrongKeyCountCostsNoMemory() throws IOException {
    try (TransientStore store = open(SPACE)) {
      store.put(CHANNEL, data("tx1", "secrets", 5, 100), LONG, WRITES);
    }
    byte[] content = Files.readAllBytes(file());
    String key = "contract\0" + "0000000000000003" + "tx1";
    // a leaf with one key, which is followed by the key's length
    String page = "\1\0" + (char) (key.length() + 16) + key;
    int keyCount = new String(content, ISO_8859_1).indexOf(page);
    System.arraycopy(new byte[] {-1, -1, -1, 7}, 0, content, keyCount, 4);
    Files.write(file(), content);

    assertThatThrownBy(() -> open(SPACE))
        .hasMessageContaining("it is damaged; move it aside")
        .hasStackTraceContaining("a page has 16777215 keys");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "not a hex number"})
  void aDamagedCounterIsReportedAsDamage(String counter) throws IOException {
    Files.createDirectories(folder());
    try (MVStore damaged = MVStore.open(file().toString())) {
      openMap(damaged, "index", StringDataType.INSTANCE).put("total\0bytes", counter);
    }

    assertCannotOpen("it is damaged; move it aside");
  }

  @Test
  void aFolderThatCannotBeWrittenIsNamed() throws IOException {
    Files.createFile(temporary.resolve("own"));

    assertCannotOpen("own");
  }

  @Test
  void aStoreCanWaitForItsFile() throws InterruptedException {
    List<String> failures = new CopyOnWriteArrayList<>();
    TransientStore first = open(SPACE);
    try (TransientStore second = MvTransientStore.open(file(), SPACE, failures::add)) {
      assertThatThrownBy(() -> find(second, "tx1", "secrets"))
          .isInstanceOf(UncheckedIOException.class);
      assertThat(failures).singleElement().asString().contains("another node has it open");
      first.put(CHANNEL, data("tx1", "secrets", 5, 100), LONG, WRITES);
      first.close();

      await()
          .atMost(Duration.ofSeconds(30))
          .ignoreExceptions()
          .until(() -> find(second, "tx1", "secrets").size() == 1);
    }
  }

  @Test
  void aCallThatComesWhileTheStoreIsClosedDoesNotOpenTheFileAgain() {
    try (MvTransientStore closing = MvTransientStore.open(file(), SPACE)) {
      closing.closeFile();

      assertThatThrownBy(() -> find(closing, "tx1", "secrets"))
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining("closed");
      open(SPACE).close();
    }
  }

  private void assertCannotOpen(String reason) {
    assertThatThrownBy(() -> open(SPACE))
        .isInstanceOf(UncheckedIOException.class)
        .hasMessageContaining("cannot open transient store " + file())
        .hasMessageContaining(reason)
        .message()
        .doesNotContain("\n");
  }

  @Test
  void theFileIsOpenedAgainAfterAFailure() throws IOException {
    try (TransientStore store = open(100_000_000)) {
      // more than is cached, so that it must be read from the file
      for (int i = 0; i < 8; i++) {
        store.put(CHANNEL, data("tx" + i, "secrets", 5, 2_000_000), LONG, WRITES);
      }
      try (RandomAccessFile raw = new RandomAccessFile(file().toFile(), "rw")) {
        raw.setLength(0);
      }
      assertThatThrownBy(
              () -> {
                for (int i = 0; i < 8; i++) {
                  find(store, "tx" + i, "secrets");
                }
              })
          .isInstanceOf(UncheckedIOException.class)
          .hasMessageContaining(file().toString());
      assertThat(store.put(CHANNEL, data("new", "secrets", 5, 100), LONG, WRITES))
          .isEqualTo(new Outcome.Kept());
      assertThat(find(store, "new", "secrets")).hasSize(1);
    }
  }

  @Test
  void nothingIsSavedOfAChangeThatIsNotComplete() {
    StoreFile unfinished = open(file());
    for (int i = 0; i < 100; i++) {
      unfinished.data().put(CHANNEL, data("tx" + i, "secrets", 5, 500_000), LONG, WRITES);
    }
    unfinished.abandon();

    StoreFile again = open(file());
    assertThat(again.data().bytes()).isZero();
    again.close();
  }

  private static StoreFile open(Path file) {
    return StoreFile.open(file, 1L << 30);
  }

  /** The file of a process that was killed when a block had removed tx1, but not its end. */
  @Test
  void halfOfAChangeThatAnEarlierVersionSavedIsCompleted() throws IOException {
    String key = "contract\0" + "0000000000000003" + "tx%d" + "000000000000000%<d";
    Files.createDirectories(folder());
    try (MVStore earlier = MVStore.open(file().toString())) {
      openMap(earlier, "data", new RawBytes()).put(key.formatted(2), entry("tx2"));
      MVMap<String, String> index = openMap(earlier, "index", StringDataType.INSTANCE);
      for (int i = 1; i <= 2; i++) {
        index.put("end\0contract\0" + "0000000000000064" + "000000000000000" + i, key.formatted(i));
      }
      index.put("total\0bytes", "0000000000000800");
      index.put("total\0next", "0000000000000003");
    }

    try (TransientStore store = open(SPACE)) {
      assertThat(find(store, "tx2", "secrets")).containsExactly(data("tx2", "secrets", 5, 100));
      store.committed(CHANNEL, 100, List.of());
      assertThat(find(store, "tx2", "secrets")).isEmpty();
    }
  }

  private static <V> MVMap<String, V> openMap(MVStore store, String name, DataType<V> values) {
    return store.openMap(
        name, new MVMap.Builder<String, V>().keyType(StringDataType.INSTANCE).valueType(values));
  }

  /** Private data that are kept until block 100, as they stand in the file. */
  private static byte[] entry(String txId) {
    PrivatePayload payload = data(txId, "secrets", 5, 100);
    ByteBuffer bytes = ByteBuffer.allocate(1_000);
    for (String text : List.of(txId, payload.namespace(), payload.collection())) {
      bytes.put((byte) text.length()).put(text.getBytes(UTF_8));
    }
    bytes.putLong(5).putLong(100).putLong(0);
    for (Bytes content : List.of(payload.collectionConfigs(), payload.rwset())) {
      bytes.put((byte) content.length()).put(content.toArray());
    }
    return Arrays.copyOf(bytes.array(), bytes.position());
  }

  /** Writes values as they are. */
  private static final class RawBytes extends BasicDataType<byte[]> {
    @Override
    public int getMemory(byte[] value) {
      return value.length;
    }

    @Override
    public void write(WriteBuffer out, byte[] value) {
      out.put(value);
    }

    @Override
    public byte[] read(ByteBuffer in) {
      throw new UnsupportedOperationException();
    }

    @Override
    public byte[][] createStorage(int size) {
      return new byte[size][];
    }
  }

  @Test
  void theFileDoesNotGrowWithWhatWasRemoved() throws IOException {
    long largest = 0;
    try (TransientStore store = open(4_000_000)) {
      for (int block = 0; block < 100; block++) {
        String txId = "tx" + block;
        store.put(
            CHANNEL, data(txId, "secrets", block, 500_000), new Lifetime(block + 5, 0), WRITES);
        store.committed(CHANNEL, block, List.of(txId));
        largest = Math.max(largest, Files.size(file()));
      }
    }
    assertThat(largest).isLessThan(40_000_000);
  }

  @Test
  @EnabledOnOs(
      value = {OS.LINUX, OS.MAC},
      disabledReason = "needs POSIX permissions")
  void purgedDataLeaveTheFile() throws IOException {
    try (TransientStore store = open(SPACE)) {
      putWrites(store, 5, "tx1", "alice=classified bob=public");
      assertThat(content()).contains("classified");

      purge(store, 6, List.of("tx1"), "secrets", Map.of("alice", 0L));
      // the next call waits until the file is rewritten
      assertThat(writes(store, "tx1")).isEqualTo("bob=public");
      assertThat(content()).contains("public").doesNotContain("classified");
      assertThat(permissions(file())).isEqualTo("rw-------");
      assertThat(folder()).isDirectoryNotContaining(path -> !path.equals(file()));

      purge(store, 7, List.of(), "secrets", Map.of("bob", 0L));
    }
    try (TransientStore store = open(SPACE)) {
      assertThat(content()).doesNotContain("public");
      assertThat(writes(store, "tx1")).isEmpty();
      assertThat(store.txIdAt(CHANNEL, 6, 0)).contains("tx1");
    }
  }

  private String content() throws IOException {
    return Files.readString(file(), ISO_8859_1);
  }

  /** As if the disk had no space for a copy. */
  @Test
  void aFileThatCannotBeRewrittenStaysInUse() throws IOException {
    Path copy = folder().resolve("store.new");
    try (TransientStore store = open(SPACE)) {
      putWrites(store, 5, "tx1", "alice=classified");
      Files.createDirectories(copy.resolve("in the way"));
      purge(store, 6, List.of("tx1"), "secrets", Map.of("alice", 0L));
      assertThat(writes(store, "tx1")).isEmpty();
      putWrites(store, 7, "tx2", "alice=new");
    }
    Files.delete(copy.resolve("in the way"));
    try (TransientStore store = open(SPACE)) {
      assertThat(content()).doesNotContain("classified");
      assertThat(writes(store, "tx2")).isEqualTo("alice=new");
    }
  }
}
