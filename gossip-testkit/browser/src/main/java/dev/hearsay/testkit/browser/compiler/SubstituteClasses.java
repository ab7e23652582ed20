// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.browser.compiler;

import org.teavm.extension.spi.substitution.SubstitutionPolicy;
import org.teavm.extension.spi.substitution.SubstitutionSink;

/**
 * Replaces a class with a substitute if a class of the same name exists under the package {@link
 * #PREFIX}.
 */
public final class SubstituteClasses implements SubstitutionPolicy {

  static final String PREFIX = "dev.hearsay.testkit.browser.substitute";

  @Override
  public void contribute(SubstitutionSink sink) {
    sink.selectClasses(name -> name.startsWith("java.") || name.startsWith("com.google.protobuf."))
        .packagePrefix(PREFIX);
  }
}
