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

/** Where a command writes a result for other programs: nowhere, to standard output or to a file. */
public sealed interface OutputTarget {

  /** The option is absent. */
  record Nowhere() implements OutputTarget {}

  /** To standard output. */
  record StandardOutput() implements OutputTarget {}

  /**
   * To a file, which is replaced.
   *
   * @param option the option that names the file, for error messages
   */
  record File(String option, Path path) implements OutputTarget {

    private void requireWritable() {
      Path folder = path.toAbsolutePath().getParent();
      if (Files.isDirectory(path)) {
        throw error("this is a folder; name a file");
      }
      if (folder == null || !Files.isDirectory(folder)) {
        throw error("there is no folder %s; create it first".formatted(folder));
      }
      if (Files.exists(path)) {
        if (!Files.isWritable(path)) {
          throw error("cannot be written (access denied); name another file");
        }
        return;
      }
      // something, since a full disk still takes empty files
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

    /** Removes what was written, but no device. */
    private void remove() {
      try {
        if (Files.isRegularFile(path)) {
          Files.delete(path.toRealPath());
        }
      } catch (IOException ignored) {
        // it stays, and the next result replaces it
      }
    }

    private SetupException unwritable(IOException e) {
      String reason =
          switch (e) {
            case AccessDeniedException ignored -> "access denied";
            case FileSystemException files ->
                Objects.requireNonNullElse(files.getReason(), files.getClass().getSimpleName());
            default -> String.valueOf(e.getMessage());
          };
      return error("cannot be written (%s); name another file".formatted(reason));
    }

    private SetupException error(String problem) {
      return new SetupException("%s %s: %s".formatted(option, path, problem));
    }
  }

  /**
   * The target of an option whose argument is a file, or {@code -} for standard output.
   *
   * @param argument null if the option is absent
   * @throws SetupException if no file can have this name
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
          "%s %s: %s; name another file".formatted(option, argument, e.getReason()), e);
    }
  }

  /**
   * Where a command reports to people: to standard output, or to standard error if one of its
   * results goes to standard output, which then holds nothing else.
   */
  static PrintWriter report(CommandLine command, OutputTarget... results) {
    return List.of(results).contains(new StandardOutput()) ? command.getErr() : command.getOut();
  }

  /** Whether one result would replace the other, or be mixed with it. */
  default boolean isSameAs(OutputTarget other) {
    if (this instanceof File(var ignored, Path path)
        && other instanceof File(var ignored2, Path second)) {
      return path.toAbsolutePath().normalize().equals(second.toAbsolutePath().normalize());
    }
    return this instanceof StandardOutput && other instanceof StandardOutput;
  }

  /**
   * Checks that the file can be written, as far as that can be known. To be called before the work
   * that leads to the result.
   *
   * @throws SetupException if it cannot
   */
  default void check() {
    if (this instanceof File file) {
      file.requireWritable();
    }
  }

  /**
   * Writes {@code text}, which is not computed if there is no target.
   *
   * @param out standard output
   * @throws SetupException if the file cannot be written
   */
  default void write(Supplier<String> text, PrintWriter out) {
    switch (this) {
      case Nowhere ignored -> {}
      case StandardOutput ignored -> {
        out.println(text.get().stripTrailing());
        out.flush();
      }
      case File file -> file.write(text.get().stripTrailing() + "\n");
    }
  }

  /** Writes one JSON object on one line, with the fields in the order of the map. */
  default void writeJson(Map<String, @Nullable Object> fields, PrintWriter out) {
    write(() -> json(fields), out);
  }

  private static String json(Map<String, @Nullable Object> fields) {
    try {
      return JSON.std.with(JSON.Feature.WRITE_NULL_PROPERTIES).asString(fields);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
