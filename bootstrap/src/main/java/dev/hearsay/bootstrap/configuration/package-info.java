// SPDX-License-Identifier: Apache-2.0

/**
 * Reads a node's configuration from environment variables and from a file in the format of Fabric's
 * {@code core.yaml}.
 *
 * <p>{@link dev.hearsay.bootstrap.configuration.PeerKeys} lists the keys and their defaults. {@link
 * dev.hearsay.bootstrap.configuration.PeerSettingsReader} turns a file into {@link
 * dev.hearsay.bootstrap.configuration.PeerSettings}, using one {@code …Section} class for each
 * group of keys. Every error is a {@link dev.hearsay.application.base.SetupException} with a
 * one-line message for the operator.
 */
@InternalApi
@NullMarked
package dev.hearsay.bootstrap.configuration;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
