// SPDX-License-Identifier: Apache-2.0

// An application that brings its own versions of libraries. The arguments are a directory for its
// data and the checks to run: `link`, `metrics`, `store`, or `sql`.

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content.PrivatePayload;
import dev.hearsay.domain.port.TransientStore;
import dev.hearsay.domain.port.TransientStore.Lifetime;
import dev.hearsay.metrics.PrometheusGossipMetrics;
import dev.hearsay.mvstore.MvTransientStore;
import dev.hearsay.wire.FabricWriteSets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;

void main(String[] args) throws Exception {
  Path directory = Path.of(args[0]);
  for (String check : List.of(args).subList(1, args.length)) {
    switch (check) {
      case "link" -> link();
      case "metrics" -> new PrometheusGossipMetrics().registry().scrape();
      case "store" -> storePrivateData(directory.resolve("store/transientstore.mv"));
      case "sql" -> storeRows("jdbc:h2:" + directory.resolve("database"));
      default -> throw new IllegalArgumentException("unknown check " + check);
    }
  }
}

void storePrivateData(Path file) {
  ChannelId channel = ChannelId.of("mychannel");
  PrivatePayload payload =
      new PrivatePayload("same", "same", "same", Bytes.utf8("secret"), 5, Bytes.EMPTY);
  try (TransientStore store = MvTransientStore.open(file, 1 << 20)) {
    store.put(channel, payload, new Lifetime(1_000, 0), new FabricWriteSets());
  }
  try (TransientStore store = MvTransientStore.open(file, 1 << 20)) {
    require(
        store.find(channel, "same", "same", "same").equals(List.of(payload)),
        "the private data was lost");
  }
}

void storeRows(String url) throws SQLException {
  try (Connection database = DriverManager.getConnection(url)) {
    database.createStatement().execute("CREATE TABLE answers AS SELECT 42 AS answer");
  }
  try (Connection database = DriverManager.getConnection(url);
      ResultSet rows = database.createStatement().executeQuery("SELECT answer FROM answers")) {
    require(rows.next() && rows.getInt(1) == 42, "the row was lost");
  }
}

/**
 * Checks that every class, method, and field that Hearsay refers to exists. The JVM checks a
 * reference only when it executes the code that contains the reference.
 */
void link() throws IOException {
  Set<String> checked = new HashSet<>();
  Set<String> missing = new TreeSet<>();
  for (String file : System.getProperty("java.class.path").split(File.pathSeparator)) {
    if (file.endsWith(".jar")) {
      try (ZipFile jar = new ZipFile(file)) {
        for (ZipEntry entry : jar.stream().toList()) {
          // Only Spring loads the classes in grpc/spring, and this application has no Spring.
          if (entry.getName().matches("dev/hearsay/(?!grpc/spring/).*\\.class")) {
            byte[] content = jar.getInputStream(entry).readAllBytes();
            for (PoolEntry reference : ClassFile.of().parse(content).constantPool()) {
              if (checked.add(reference.toString()) && !exists(reference)) {
                missing.add(reference + " in " + entry.getName());
              }
            }
          }
        }
      }
    }
  }
  require(!checked.isEmpty(), "Hearsay is not on the class path");
  require(missing.isEmpty(), "unresolved references:\n" + String.join("\n", missing));
}

boolean exists(PoolEntry reference) {
  try {
    return switch (reference) {
      case ClassEntry type when !isOwnOrJdk(type) -> load(type) != null;
      case MemberRefEntry member when !isOwnOrJdk(member.owner()) ->
          Modifier.isPublic(load(member.owner()).getModifiers())
              && declares(
                  load(member.owner()), member.name().stringValue() + member.type().stringValue());
      default -> true;
    };
  } catch (ClassNotFoundException | LinkageError absent) {
    return false;
  }
}

boolean isOwnOrJdk(ClassEntry type) {
  return type.asInternalName().matches("(dev/hearsay/|java/|\\[).*");
}

Class<?> load(ClassEntry type) throws ClassNotFoundException {
  return Class.forName(
      type.asInternalName().replace('/', '.'), false, ClassLoader.getSystemClassLoader());
}

/** Returns whether a type declares or inherits a member with this name and descriptor. */
boolean declares(Class<?> type, String member) {
  if (member.startsWith("<init>")) {
    return Stream.of(type.getDeclaredConstructors())
        .anyMatch(each -> member.equals("<init>" + descriptor(void.class, each)));
  }
  return Stream.of(type.getDeclaredFields())
          .anyMatch(each -> member.equals(each.getName() + each.getType().descriptorString()))
      || Stream.of(type.getDeclaredMethods())
          .anyMatch(each -> member.equals(each.getName() + descriptor(each.getReturnType(), each)))
      || Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
          .anyMatch(parent -> declares(parent, member))
      || (type.isInterface() && declares(Object.class, member));
}

String descriptor(Class<?> result, Executable code) {
  return MethodType.methodType(result, code.getParameterTypes()).descriptorString();
}

void require(boolean condition, String problem) {
  if (!condition) {
    throw new IllegalStateException(problem);
  }
}
