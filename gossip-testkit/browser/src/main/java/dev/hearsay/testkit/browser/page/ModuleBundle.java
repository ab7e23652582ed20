// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.browser.page;

import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Combines an ES module and everything that it imports into one classic script, in which each
 * module is a function that returns its exports. Browsers do not load modules from disk, and common
 * content security policies forbid modules in {@code data:} URLs.
 *
 * <p>Only the syntax that the page uses is supported: {@code import { a, b } from "./file.js";} and
 * {@code export} before a constant, function or class, without circular imports. Anything else
 * fails the build.
 */
final class ModuleBundle {
  private static final Pattern IMPORT =
      Pattern.compile("(?m)^import (\\{[\\w,\\s]{1,1000}+}) from \"\\./([\\w-]{1,100}+\\.js)\";");
  private static final Pattern EXPORT =
      Pattern.compile("(?m)^export ((?:const|function|class) (\\w++))");
  private static final Pattern UNSUPPORTED = Pattern.compile("(?m)^(?:import|export)\\b.*+");

  private final PageFiles files;
  private final StringBuilder script = new StringBuilder();
  private final Set<String> begun = new HashSet<>();
  private final Set<String> added = new HashSet<>();

  private ModuleBundle(PageFiles files) {
    this.files = files;
  }

  /** Returns a script that runs the given module. */
  static String of(String main, PageFiles files) throws IOException {
    ModuleBundle bundle = new ModuleBundle(files);
    bundle.add(main);
    return "\"use strict\";\n{\nconst modules = {};\n" + bundle.script + "}\n";
  }

  private void add(String name) throws IOException {
    if (added.contains(name)) {
      return;
    }
    if (!begun.add(name)) {
      throw new IOException(name + " imports itself, directly or through other modules");
    }
    String source = files.text(name);
    for (Matcher imports = IMPORT.matcher(source); imports.find(); ) {
      add(imports.group(2));
    }
    String exports =
        EXPORT
            .matcher(source)
            .results()
            .map(export -> export.group(2))
            .collect(Collectors.joining(", "));
    String body = IMPORT.matcher(source).replaceAll("const $1 = modules[\"$2\"];");
    body = EXPORT.matcher(body).replaceAll("$1");
    Matcher unsupported = UNSUPPORTED.matcher(body);
    if (unsupported.find()) {
      throw new IOException(name + " uses syntax that cannot be bundled: " + unsupported.group());
    }
    script.append(
        "modules[\"%s\"] = (() => {\n%s\nreturn { %s };\n})();\n".formatted(name, body, exports));
    added.add(name);
  }
}
