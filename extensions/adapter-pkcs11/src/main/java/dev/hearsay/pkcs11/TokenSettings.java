// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.pkcs11;

/**
 * The settings for accessing a token in an HSM. {@link #toString} omits the PIN.
 *
 * @param library the HSM's PKCS #11 library, as a path or as a library name for the system to
 *     resolve
 * @param label the token's label; a token is a partition of the HSM
 * @param pin the user PIN
 */
public record TokenSettings(String library, String label, String pin) {

  @Override
  public String toString() {
    return "token '" + label + "' of " + library;
  }
}
