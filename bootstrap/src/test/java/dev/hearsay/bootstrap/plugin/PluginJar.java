// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.fixtures.process.ChildProcess;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Builds the jar of a plugin from its sources, in a folder of a test. */
public final class PluginJar {
  private final Path folder;
  private final Path classes;
  private final Map<String, String> services = new LinkedHashMap<>();

  /** Builds in {@code folder}. */
  public PluginJar(Path folder) {
    this.folder = folder;
    this.classes = folder.resolve("classes");
  }

  /** Adds a class. */
  public PluginJar with(String name, String source) {
    write(folder.resolve("src").resolve(name.replace('.', '/') + ".java"), source);
    return this;
  }

  /** Adds all classes below a folder with sources; {@code change} gets the text of each. */
  public PluginJar withSources(Path sources, UnaryOperator<String> change) throws IOException {
    for (Path file : filesIn(sources)) {
      String text = change.apply(Files.readString(file));
      String packageName = text.replaceFirst("(?s).*?\\npackage ([\\w.]+);.*", "$1");
      with(packageName + "." + file.getFileName().toString().replace(".java", ""), text);
    }
    return this;
  }

  /** Names a provider in {@code META-INF/services}. */
  public PluginJar providing(Class<?> service, String provider) {
    services.merge(service.getName(), provider, (one, other) -> one + "\n" + other);
    return this;
  }

  /** Compiles everything and writes it to a jar with this name, whose folder may not exist. */
  public Path build(Path jar) throws IOException {
    compile();
    services.forEach(
        (service, providers) -> write(classes.resolve("META-INF/services/" + service), providers));
    Files.createDirectories(jar.toAbsolutePath().getParent());
    try (OutputStream file = Files.newOutputStream(jar);
        JarOutputStream entries = new JarOutputStream(file)) {
      for (Path each : filesIn(classes)) {
        entries.putNextEntry(new JarEntry(classes.relativize(each).toString().replace('\\', '/')));
        Files.copy(each, entries);
      }
    }
    return jar;
  }

  private void compile() throws IOException {
    List<Path> sources = filesIn(folder.resolve("src"));
    Files.createDirectories(classes);
    if (sources.isEmpty()) {
      return;
    }
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    StringWriter errors = new StringWriter();
    try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
      List<String> options =
          List.of("-proc:none", "-d", classes.toString(), "-classpath", ChildProcess.CLASS_PATH);
      boolean compiled =
          compiler
              .getTask(
                  errors, files, null, options, null, files.getJavaFileObjectsFromPaths(sources))
              .call();
      assertThat(compiled).as("%s", errors).isTrue();
    }
  }

  private static List<Path> filesIn(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(Files::isRegularFile).sorted().toList();
    }
  }

  private static void write(Path file, String text) {
    try {
      Files.createDirectories(file.getParent());
      Files.writeString(file, text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
