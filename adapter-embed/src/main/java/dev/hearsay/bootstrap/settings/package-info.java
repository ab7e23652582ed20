// SPDX-License-Identifier: Apache-2.0

/**
 * What configures a node, whoever starts it. Every error is a {@link
 * dev.hearsay.bootstrap.settings.ConfigurationException} with one line for the operator.
 */
@NullMarked
package dev.hearsay.bootstrap.settings;

import org.jspecify.annotations.NullMarked;
