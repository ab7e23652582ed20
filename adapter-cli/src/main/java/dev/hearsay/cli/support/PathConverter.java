// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.support;

import dev.hearsay.application.base.SetupException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converts every option of type {@link Path}, expanding the {@link HomeDirectory}. */
public final class PathConverter implements ITypeConverter<Path> {

  @Override
  public Path convert(String text) {
    try {
      return HomeDirectory.expand(text);
    } catch (SetupException | InvalidPathException e) {
      throw new TypeConversionException(e.getMessage());
    }
  }
}
