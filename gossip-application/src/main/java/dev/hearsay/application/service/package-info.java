// SPDX-License-Identifier: Apache-2.0

/**
 * The API that applications use to start a node, send it commands and queries, and subscribe to
 * messages.
 */
@NullMarked
package dev.hearsay.application.service;

import org.jspecify.annotations.NullMarked;
