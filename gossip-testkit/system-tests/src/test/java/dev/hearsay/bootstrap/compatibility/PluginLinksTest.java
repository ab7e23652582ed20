// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.Remapper;
import org.objectweb.asm.tree.ClassNode;

/**
 * Operators keep the WebSocket plugin when they replace the installation, so every member that a
 * released plugin links against must remain, even in an internal type.
 */
@Tag("slow")
class PluginLinksTest {
  private static final String PLUGIN = "dev.hearsay.websocket";

  @Test
  void everyMemberThatAReleasedPluginUsesExists() throws IOException, ClassNotFoundException {
    Promises promises = Promises.in("plugin-links.txt");
    Set<String> links = linksOfTheCurrentPlugin();
    assertThat(links).isNotEmpty();
    links.addAll(promises.recorded().keySet());

    Map<String, String> existing = new TreeMap<>();
    for (String link : links) {
      Class<?> owner = Class.forName(link.substring(0, link.indexOf(' ')));
      Member member = publicMembers(owner).get(link.substring(link.indexOf(' ') + 1));
      if (member != null && Modifier.isPublic(owner.getModifiers())) {
        existing.put(link, Modifier.isStatic(member.getModifiers()) ? "static" : "instance");
      }
    }

    promises.assertKeptBy(existing);
    promises.assertLists(existing);
  }

  private static Set<String> linksOfTheCurrentPlugin() throws IOException {
    Set<String> links = new TreeSet<>();
    // A remapper sees every member that a class refers to, including method references.
    Remapper collector =
        new Remapper(Opcodes.ASM9) {
          @Override
          public String mapMethodName(String owner, String name, String descriptor) {
            return mapFieldName(owner, name, descriptor);
          }

          @Override
          public String mapFieldName(String owner, String name, String descriptor) {
            links.add(String.join(" ", owner.replace('/', '.'), name, descriptor));
            return name;
          }
        };
    for (JavaClass type : new ClassFileImporter().importPackages(PLUGIN)) {
      if (type.getName().contains("Test")) {
        continue;
      }
      try (InputStream in = type.getSource().orElseThrow().getUri().toURL().openStream()) {
        new ClassReader(in).accept(new ClassRemapper(new ClassNode(), collector), 0);
      }
    }
    links.removeIf(link -> !link.startsWith("dev.hearsay.") || link.startsWith(PLUGIN));
    return links;
  }

  /** Returns a type's public members by name and descriptor. */
  private static Map<String, Member> publicMembers(Class<?> type) {
    Map<String, Member> members = new TreeMap<>();
    for (Field field : type.getFields()) {
      members.put(field.getName() + " " + field.getType().descriptorString(), field);
    }
    for (Constructor<?> constructor : type.getConstructors()) {
      members.put("<init> " + descriptor(void.class, constructor), constructor);
    }
    for (Method method : type.getMethods()) {
      members.put(method.getName() + " " + descriptor(method.getReturnType(), method), method);
    }
    return members;
  }

  private static String descriptor(Class<?> result, Executable executable) {
    return MethodType.methodType(result, executable.getParameterTypes()).descriptorString();
  }
}
