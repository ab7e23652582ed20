// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.message;

import dev.hearsay.domain.InternalApi;
import java.util.Locale;

/** Formats enum constants for logs and metric labels. */
@InternalApi
public final class EnumText {
  private EnumText() {}

  /**
   * The name in lower case with spaces: {@code IDENTITY_PURGED} becomes {@code identity purged}.
   */
  public static String of(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
