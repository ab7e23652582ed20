// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.support;

import com.fasterxml.jackson.jr.ob.JSON;
import dev.hearsay.application.base.SetupException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** The destination of a command's machine-readable result: nowhere, standard output or a file. */
public sealed interface OutputTarget {

  /** No destination, because the option was not given. */
  record Nowhere() implements OutputTarget {}

  /** Standard output. */
  record StandardOutput() implements OutputTarget {}

  /**
   * A file, which is overwritten.
   *
   * @param option the option that specified the file, used in error messages
   */
  record File(String option, Path path) implements OutputTarget {

    @Override
    public void check() {
      Path folder = path.toAbsolutePath().getParent();
      if (Files.isDirectory(path)) {
        throw error("this is a directory; specify a file");
      }
      if (folder == null || !Files.isDirectory(folder)) {
        throw error("directory %s does not exist; create it first".formatted(folder));
      }
      if (Files.exists(path)) {
        if (!Files.isWritable(path)) {
          throw error("cannot be written (access denied); specify another file");
        }
        return;
      }
      // Write some content, because an empty file can be created even on a full disk.
      write("test");
      remove();
    }

    private void write(String text) {
      try {
        Files.writeString(path, text);
      } catch (IOException e) {
        remove();
        throw unwritable(e);
      }
    }

    /**
     * Deletes the file that was written. A path that is not a regular file, such as a device, is
     * left alone.
     */
    private void remove() {
      try {
        if (Files.isRegularFile(path)) {
          Files.delete(path.toRealPath());
        }
      } catch (IOException _) {
        // The file stays until the next result overwrites it.
      }
    }

    private SetupException unwritable(IOException e) {
      String reason =
          switch (e) {
            case AccessDeniedException _ -> "access denied";
            case FileSystemException files ->
                Objects.requireNonNullElse(files.getReason(), files.getClass().getSimpleName());
            default -> String.valueOf(e.getMessage());
          };
      return error("cannot be written (%s); specify another file".formatted(reason));
    }

    private SetupException error(String problem) {
      return new SetupException("%s %s: %s".formatted(option, path, problem));
    }
  }

  /**
   * Returns the target for an option whose argument is a file, or {@code -} for standard output.
   *
   * @param argument the argument, or null if the option was not given
   * @throws SetupException if the argument is not a valid path
   */
  static OutputTarget fileOrStandardOutput(String option, @Nullable String argument) {
    if (argument == null) {
      return new Nowhere();
    }
    if (argument.equals("-")) {
      return new StandardOutput();
    }
    try {
      return new File(option, HomeDirectory.expand(argument));
    } catch (InvalidPathException e) {
      throw new SetupException(
          "%s %s: %s; specify another file".formatted(option, argument, e.getReason()), e);
    }
  }

  /**
   * Returns the writer for human-readable output. This is normally standard output. If one of the
   * machine-readable results goes to standard output, the writer is standard error instead, so that
   * the two kinds of output are not mixed.
   */
  static PrintWriter report(CommandLine command, OutputTarget... results) {
    return List.of(results).contains(new StandardOutput()) ? command.getErr() : command.getOut();
  }

  /**
   * Returns whether both targets are the same destination, so that one result would overwrite or
   * mix with the other.
   */
  default boolean isSameAs(OutputTarget other) {
    if (this instanceof File(var _, Path path) && other instanceof File(var _, Path second)) {
      return path.toAbsolutePath().normalize().equals(second.toAbsolutePath().normalize());
    }
    return this instanceof StandardOutput && other instanceof StandardOutput;
  }

  /**
   * Checks that the file is writable, as far as this can be determined in advance. Call this before
   * doing the work that produces the result.
   *
   * @throws SetupException if the file is not writable
   */
  default void check() {}

  /**
   * Writes the supplied text. If there is no destination, the supplier is not called.
   *
   * @param out standard output
   * @throws SetupException if the file cannot be written
   */
  default void write(Supplier<String> text, PrintWriter out) {
    switch (this) {
      case Nowhere _ -> {}
      case StandardOutput _ -> {
        out.println(text.get().stripTrailing());
        out.flush();
      }
      case File file -> file.write(text.get().stripTrailing() + "\n");
    }
  }

  /** Writes a JSON object on a single line, with its fields in map order. */
  default void writeJson(Map<String, @Nullable Object> fields, PrintWriter out) {
    write(() -> json(fields), out);
  }

  /** Formats a JSON object on a single line, with its fields in map order. */
  static String json(Map<String, ?> fields) {
    try {
      return JSON.std.with(JSON.Feature.WRITE_NULL_PROPERTIES).asString(fields);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
