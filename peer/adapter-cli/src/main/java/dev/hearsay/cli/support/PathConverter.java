// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.support;

import dev.hearsay.application.base.SetupException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * The converter for all options of type {@link Path}. It uses {@link HomeDirectory} to expand a
 * leading {@code ~}.
 */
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
