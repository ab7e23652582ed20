// SPDX-License-Identifier: Apache-2.0

/**
 * Reads the configuration of a node from a file like Fabric's {@code core.yaml} and from
 * environment variables.
 *
 * <p>{@link dev.hearsay.bootstrap.configuration.PeerKeys} lists the keys with their defaults.
 * {@link dev.hearsay.bootstrap.configuration.PeerSettingsReader} turns a file into {@link
 * dev.hearsay.bootstrap.configuration.PeerSettings}; one {@code …Section} class reads each group of
 * keys. Every error is a {@link dev.hearsay.application.base.SetupException} with one line for the
 * operator.
 */
@InternalApi
@NullMarked
package dev.hearsay.bootstrap.configuration;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
