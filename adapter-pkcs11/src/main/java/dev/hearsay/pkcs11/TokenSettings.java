// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.pkcs11;

/**
 * Where a token of an HSM is found. {@link #toString} leaves out the PIN.
 *
 * @param library the PKCS #11 library of the HSM: a file, or a name that the system looks up
 * @param label the label of the token, which is a partition of the HSM
 * @param pin the PIN of the user
 */
public record TokenSettings(String library, String label, String pin) {

  @Override
  public String toString() {
    return "token '" + label + "' of " + library;
  }
}
