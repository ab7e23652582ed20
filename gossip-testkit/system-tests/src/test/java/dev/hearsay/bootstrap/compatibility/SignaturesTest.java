// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.compatibility.PublicTypesTest.ForPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each change that breaks programs is found, and no other. */
class SignaturesTest {
  private static final String OLD = "bootstrap.compatibility.SignaturesTest.Old.";

  @TempDir private Path folder;

  /** Types as programs know them. */
  interface Old {
    interface Port {
      int send(String message);

      default void close() {}
    }

    final class Service {
      public void start() {}

      public List<String> peers() {
        return List.of();
      }

      public String name(int number) {
        return "";
      }

      public Function<String, Integer> lengths() {
        return String::length;
      }

      public String find(String name) {
        return name;
      }

      void hidden() {}
    }

    record Event(String peer, int bytes) {}

    enum Cause {
      SILENT,
      UNREACHABLE
    }

    abstract class Contract {
      protected abstract Object subject();
    }

    interface Gone {
      void method();
    }
  }

  /** The same types, each changed. */
  interface New {
    interface Port {
      int send(String message);

      default void close() {}

      void flush();
    }

    final class Service {
      public List<Object> peers() {
        return List.of();
      }

      public String name(long number) {
        return "";
      }

      public Function<String, Integer> lengths() {
        return String::length;
      }

      public @Nullable String find(String name) {
        return name;
      }
    }

    record Event(String peer, long bytes) {
      public Event(String peer, int bytes) {
        this(peer, (long) bytes);
      }
    }

    enum Cause {
      SILENT
    }

    abstract class Contract {
      protected abstract Object subject();

      protected abstract Object other();
    }
  }

  /** The same types with changes that no program notices, provided that the enum can grow. */
  interface Newer {
    interface Base {
      default int send(String message) {
        return message.length();
      }
    }

    interface Port extends Base {
      default void close() {}

      default void flush() {}
    }

    class Service implements Supplier<String> {
      public void start() {}

      public List<String> peers() {
        return List.of();
      }

      public String name(int number) {
        return "";
      }

      public String name(long number) {
        return "";
      }

      public Function<String, Integer> lengths() {
        return String::length;
      }

      public String find(String name) {
        return name;
      }

      @Override
      public String get() {
        return "";
      }
    }

    record Event(String peer, int size) {
      public int bytes() {
        return size;
      }
    }

    enum Cause {
      UNREACHABLE,
      SILENT,
      REPORTED;

      public static final int LIMIT = 3;

      public enum Severity {
        LOW
      }
    }

    abstract class Contract {
      protected abstract Object subject();

      protected boolean isSecured() {
        return true;
      }
    }

    interface Gone {
      void method();
    }
  }

  private List<String> broken(Class<?> types, String... growingEnums) throws IOException {
    SortedMap<String, String> promised = described(Old.class);
    Path file = Files.createFile(folder.resolve("signatures.txt"));
    Promises promises = new Promises(file);
    promises.record(promised);
    return promises
        .broken(described(types), new ForPrograms(promised, Set.of(growingEnums)))
        .stream()
        .map(line -> line.replace(OLD, ""))
        .toList();
  }

  /** As if the types were called the same. */
  private static SortedMap<String, String> described(Class<?> types) {
    SortedMap<String, String> lines = new TreeMap<>();
    Signatures.of(List.of(types.getDeclaredClasses()), Set.of())
        .forEach((name, rest) ->
            lines.put(
                name.replace(types.getSimpleName() + ".", "Old."),
                rest.replace(types.getSimpleName() + ".", "Old.")));
    return lines;
  }

  @Test
  void whatProgramsCannotLiveWithIsNamed() throws IOException {
    assertThat(broken(New.class))
        .containsExactlyInAnyOrder(
            "removed: Cause.UNREACHABLE",
            "changed: Event as a pattern: (String, int), now Event as a pattern: (String, long)",
            "changed: Event.bytes(): int, now Event.bytes(): long",
            "removed: Gone: interface",
            "changed: Service.find(String): String, now Service.find(String): @Nullable String",
            "removed: Service.name(int): String, now Service.name(long): String",
            "changed: Service.peers(): List<String>, now Service.peers(): List<Object>",
            "removed: Service.start(): void",
            "added, which users would have to follow: Contract.other(): abstract Object",
            "added, which users would have to follow: Port.flush(): abstract void");
  }

  @Test
  void whatProgramsDoNotNoticeIsNoMistake() throws IOException {
    assertThat(broken(Newer.class, OLD + "Cause")).isEmpty();
  }

  @Test
  void newConstantBreaksAnEnumThatCannotGrow() throws IOException {
    assertThat(broken(Newer.class))
        .containsExactly("added, which users would have to follow: Cause.REPORTED");
  }

  @Test
  void enumCanGrowOnlyIfItsOwnJavadocSaysSo() {
    String source =
        """
        /** A fault. This enum can grow. */
        public enum Fault {
          /** This enum can grow. */
          CRASH;

          /** A reach. */
          public enum Reach {}

          /**
           * A cause. This enum
           * can grow, so add a {@code default} branch.
           */
          public enum Cause {}
        }
        """;

    assertThat(GrowingEnums.in("kit.Fault", source))
        .containsExactlyInAnyOrder("kit.Fault", "kit.Fault.Cause");
  }

  @Test
  void recordingAddsWhatIsNewAndNeverRemovesAnything() throws IOException {
    Path file = Files.write(folder.resolve("promises.txt"), List.of("# why", "a: 1", "b", "d: 4"));

    new Promises(file).record(Map.of("a", "2", "b", "2", "c", "3"));

    assertThat(file).hasContent("# why\na: 1\nb: 2\nc: 3\nd: 4\n");
  }
}
