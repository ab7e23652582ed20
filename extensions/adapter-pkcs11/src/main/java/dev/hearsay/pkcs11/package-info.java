// SPDX-License-Identifier: Apache-2.0
/**
 * Support for private keys in hardware security modules (HSMs), which are accessed through a PKCS
 * #11 library. The entry point is {@link dev.hearsay.pkcs11.TokenKey}.
 *
 * <p>A signing request passes through {@code Watchdog} (deadlines), {@code Hsm} (reconnection) and
 * {@code Cryptoki} (native calls). {@code KeySearch} chooses the token, {@code Sessions} pools
 * sessions, and {@code Logins} prevents PIN lockout.
 */
@NullMarked
package dev.hearsay.pkcs11;

import org.jspecify.annotations.NullMarked;
