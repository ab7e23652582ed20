// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.log;

import org.slf4j.bridge.SLF4JBridgeHandler;

/**
 * Forwards {@code java.util.logging}, which gRPC and the HTTP server use, to the node's log. The
 * JDK's own handler would block their threads while standard error is not being read.
 */
public final class JdkLogBridge {
  private JdkLogBridge() {}

  /**
   * Replaces the JDK's default handler, unless the user has configured {@code java.util.logging}.
   */
  public static void install() {
    if (System.getProperties().stringPropertyNames().stream()
        .noneMatch(name -> name.startsWith("java.util.logging."))) {
      SLF4JBridgeHandler.removeHandlersForRootLogger();
      SLF4JBridgeHandler.install();
    }
  }
}
