// SPDX-License-Identifier: Apache-2.0

/** Utilities that read certificates, CRLs and private keys for the example adapters. */
@InternalApi
@NullMarked
package dev.hearsay.testkit.examples.pem;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
