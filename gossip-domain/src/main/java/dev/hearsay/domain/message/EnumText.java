// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.message;

import dev.hearsay.domain.InternalApi;
import java.util.Locale;

/** A utility that formats enum constants for logs and metric labels. */
@InternalApi
public final class EnumText {
  private EnumText() {}

  /**
   * Returns the constant's name in lowercase, with spaces instead of underscores. For example,
   * {@code IDENTITY_PURGED} becomes {@code identity purged}.
   */
  public static String of(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
