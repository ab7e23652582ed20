// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.mvstore;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content.PrivatePayload;
import dev.hearsay.domain.port.TransientStore;
import dev.hearsay.platform.ThreadPool;
import dev.hearsay.platform.Threads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Stores private data in a file that only the file's owner can read. Data is flushed to disk before
 * {@link #put} returns, so it survives a crash of the process or the machine.
 *
 * <p>Purged data is also erased from the file, which requires rewriting the file. A rewrite happens
 * as soon as possible, but rewrites are spaced out so that they block callers no more than 0.1% of
 * the time.
 *
 * <p>A single thread reads and writes the file. That thread saves the changes from all waiting
 * calls in one commit, so many concurrent calls take only slightly longer than a single call. After
 * a failure, such as a full disk, the next call reopens the file. Only one process at a time can
 * open the file.
 *
 * <p>No caller's thread touches the file, because Java closes a file channel when a thread that
 * uses it is interrupted. MVStore's automatic commits could split an update, and are disabled. To
 * limit memory use, a large expiration takes several consistent commits.
 */
public final class MvTransientStore implements TransientStore {

  /** The maximum number of calls saved in one commit. */
  private static final int MAX_BATCH = 1_000;

  private static final long RETRY_NANOS = 1_000_000_000;

  /** The pause between two rewrites of the file, as a multiple of the time that a rewrite takes. */
  private static final int REWRITE_PAUSE = 1_000;

  private static final String CLOSED = "the transient store is closed";

  private final Path path;
  private final long maxBytes;
  private final BlockingQueue<Call<?>> waiting = new LinkedBlockingQueue<>();
  private final ThreadPool thread = Threads.pool("transient-store", 1);

  /**
   * The open file, or null after a failure. This field and the next four are confined to {@link
   * #thread}.
   */
  private @Nullable StoreFile file;

  private boolean closed;

  /**
   * The reason why the file could not be opened, or null if no attempt has failed since the file
   * was last open.
   */
  private @Nullable UncheckedIOException unusable;

  private long triedAt;

  /** The earliest time at which the file may be rewritten again. */
  private long rewriteAt = System.nanoTime();

  /** Whether the file was closed only to release a large value, which reopening must not read. */
  private boolean wasClosedForMemory;

  private volatile long memoryBytes = Long.MAX_VALUE;
  private volatile boolean wasOpenedEmpty;
  private volatile boolean wasOfferedData;

  private MvTransientStore(Path path, long maxBytes) {
    this.path = path;
    this.maxBytes = maxBytes;
  }

  /**
   * Opens a store, creating it if necessary.
   *
   * @param path the file. A missing directory is created without access for other users, and an
   *     existing directory keeps its mode
   * @param maxBytes the size limit, which includes about half a kilobyte of overhead per entry. The
   *     file may grow to twice this size
   * @throws UncheckedIOException if the file is not writable, is corrupt, or is already open; the
   *     message is a single line that includes the file name
   */
  public static MvTransientStore open(Path path, long maxBytes) {
    MvTransientStore store = new MvTransientStore(path, maxBytes);
    try {
      store.call(file -> true);
      return store;
    } catch (RuntimeException | Error failure) {
      store.close();
      throw failure;
    }
  }

  /**
   * Opens a store like {@link #open(Path, long)}, but without waiting for the file to be opened. If
   * the file cannot be opened, all calls fail until a later attempt to open it succeeds.
   *
   * @param failed called on the store's thread with the error message if the first attempt fails
   */
  public static MvTransientStore open(Path path, long maxBytes, Consumer<String> failed) {
    MvTransientStore store = new MvTransientStore(path, maxBytes);
    store.thread.execute(() -> {
      try {
        store.openFile();
      } catch (UncheckedIOException | LinkageError failure) {
        failed.accept(String.valueOf(store.reported(failure).getMessage()));
      }
    });
    return store;
  }

  /**
   * Limits the data that this store keeps in memory between calls, for a node with several stores.
   * Without a limit, a store keeps up to about 8 MiB. Does not wait.
   */
  @InternalApi
  public void limitMemory(long bytes) {
    memoryBytes = bytes;
    thread.offer(this::reclaimSpace);
  }

  @InternalApi
  @Override
  public Optional<Consumer<Runnable>> executor() {
    return Optional.of(thread::execute);
  }

  @InternalApi
  @Override
  public boolean isUnused() {
    return wasOpenedEmpty && !wasOfferedData;
  }

  @Override
  public Outcome put(
      ChannelId channel, PrivatePayload payload, Lifetime lifetime, WriteSets writeSets) {
    wasOfferedData = true;
    return call(file -> file.data().put(channel, payload, lifetime, writeSets));
  }

  @Override
  public List<PrivatePayload> find(
      ChannelId channel, String txId, String namespace, String collection) {
    return call(file -> file.data().find(channel, txId, namespace, collection));
  }

  @Override
  public Optional<String> txIdAt(ChannelId channel, long block, long position) {
    return call(file -> file.data().txIdAt(channel, block, position));
  }

  @Override
  public void committed(ChannelId channel, long block, List<String> txIds) {
    change(file -> file.data().committed(channel, block, txIds));
  }

  @Override
  public void skippedTo(ChannelId channel, long next) {
    change(file -> file.data().skippedTo(channel, next));
  }

  @Override
  public void purge(ChannelId channel, long block, List<Purge> purges, WriteSets writeSets) {
    change(file -> file.purge(channel, block, purges, writeSets));
  }

  /** {@inheritDoc} Never waits or fails. The height is saved with other changes, and on closing. */
  @Override
  public void processed(ChannelId channel, long height) {
    thread.offer(() -> ifOpen(file -> file.data().processed(channel, height)));
  }

  @Override
  public long resume(ChannelId channel, long height) {
    return call(file -> file.data().resume(channel, height));
  }

  /** A call that is waiting for its changes to be saved. */
  private static final class Call<T> {
    private final Function<StoreFile, T> action;
    private final CompletableFuture<T> saved = new CompletableFuture<>();
    private @Nullable T result;

    Call(Function<StoreFile, T> action) {
      this.action = action;
    }

    void run(StoreFile file) {
      result = action.apply(file);
    }

    void succeed() {
      saved.complete(result);
    }

    void fail(RuntimeException failure) {
      saved.completeExceptionally(failure);
    }
  }

  private void change(Consumer<StoreFile> action) {
    call(file -> {
      action.accept(file);
      return true;
    });
  }

  private <T> T call(Function<StoreFile, T> action) {
    Call<T> call = new Call<>(action);
    if (thread.isCurrentThread()) {
      run(List.of(call));
    } else {
      waiting.add(call);
      if (!thread.offer(this::runWaiting)) {
        throw new IllegalStateException(CLOSED);
      }
    }
    try {
      return call.saved.join();
    } catch (CompletionException failed) {
      throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
    }
  }

  private void runWaiting() {
    List<Call<?>> batch = new ArrayList<>();
    waiting.drainTo(batch, MAX_BATCH);
    if (!batch.isEmpty()) {
      run(batch);
    }
  }

  private void run(List<Call<?>> batch) {
    if (closed) {
      batch.forEach(call -> call.fail(new IllegalStateException(CLOSED)));
      return;
    }
    try {
      StoreFile current = file == null ? openFile() : file;
      for (Call<?> call : batch) {
        call.run(current);
        current.saveLarge();
      }
      current.save();
      thread.offer(this::reclaimSpace);
      batch.forEach(Call::succeed);
    } catch (RuntimeException | Error failure) {
      UncheckedIOException reported = reported(failure);
      batch.forEach(call -> call.fail(reported));
      abandon();
    }
  }

  /** Runs as a separate task, so that the calls that have just been saved do not wait for it. */
  private void reclaimSpace() {
    ifOpen(current -> {
      current.compact();
      if (current.shrinkTo(memoryBytes)) {
        rewriteIfDue(current);
      } else {
        file = null;
        wasClosedForMemory = true;
        current.close();
      }
    });
  }

  /** Does work that no caller waits for, and that the store can do without. */
  private void ifOpen(Consumer<StoreFile> work) {
    StoreFile current = file;
    try {
      if (current != null) {
        work.accept(current);
      }
    } catch (RuntimeException | Error failure) {
      abandon(); // The next call reopens the file, and reports the problem if it persists.
    }
  }

  /**
   * Rewrites the file by reopening it, if a rewrite is due. The longer this takes, the longer the
   * pause before the next rewrite.
   */
  private void rewriteIfDue(StoreFile current) {
    long begin = System.nanoTime();
    if (current.isToBeRewritten() && begin - rewriteAt >= 0) {
      file = null;
      current.close();
      openFile();
      long end = System.nanoTime();
      rewriteAt = end + REWRITE_PAUSE * (end - begin);
    }
  }

  /**
   * Opens the file. After a failure, this method retries at most once per second. Every block
   * causes a call to the store, so without this limit, every block would trigger another attempt.
   */
  private StoreFile openFile() {
    if (unusable != null && System.nanoTime() - triedAt < RETRY_NANOS) {
      throw unusable;
    }
    try {
      StoreFile opened = StoreFile.open(path, maxBytes, /* checksData= */ !wasClosedForMemory);
      wasClosedForMemory = false;
      file = opened;
      wasOpenedEmpty = opened.data().bytes() == 0;
      unusable = null;
      return opened;
    } catch (UncheckedIOException failure) {
      unusable = failure;
      triedAt = System.nanoTime();
      throw failure;
    }
  }

  private UncheckedIOException reported(Throwable failure) {
    if (failure instanceof UncheckedIOException known) {
      return known;
    }
    // StoreFile cannot even be loaded without H2.
    String reason =
        failure instanceof LinkageError
            ? failure + "; add com.h2database:h2-mvstore to the class path"
            : StoreFile.reason(failure);
    return new UncheckedIOException(
        "cannot use transient store " + path + ": " + reason, new IOException(failure));
  }

  private void abandon() {
    StoreFile failed = file;
    file = null;
    if (failed != null) {
      failed.abandon();
    }
  }

  @Override
  public void close() {
    closeFile();
    thread.close();
  }

  /** Closes the file once the changes from all earlier calls are saved. Later calls fail. */
  void closeFile() {
    if (!thread.isShutdown()) {
      thread.execute(() -> {
        closed = true;
        // A method reference would load H2, which may be missing.
        ifOpen(open -> open.saveHeights());
        StoreFile last = file;
        file = null;
        if (last != null) {
          last.close();
        }
      });
    }
  }
}
