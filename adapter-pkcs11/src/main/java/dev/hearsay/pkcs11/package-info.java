// SPDX-License-Identifier: Apache-2.0
/**
 * Private keys in hardware security modules (HSMs), which are reached through their PKCS #11
 * library. Start with {@link dev.hearsay.pkcs11.TokenKey}, which is such a key.
 *
 * <p>A signature passes through {@code Watchdog} (the deadline), {@code Hsm} (reconnecting) and
 * {@code Cryptoki} (the native calls). {@code KeySearch} chooses the token, {@code Sessions} lends
 * out sessions, and {@code Logins} prevents PIN lockout.
 */
@NullMarked
package dev.hearsay.pkcs11;

import org.jspecify.annotations.NullMarked;
