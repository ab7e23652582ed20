// SPDX-License-Identifier: Apache-2.0

/**
 * The WebSocket transport, for nodes that are reachable only through an HTTP reverse proxy or
 * ingress. It is a plugin, so nodes that do not use it do not need Netty.
 */
@NullMarked
package dev.hearsay.websocket;

import org.jspecify.annotations.NullMarked;
