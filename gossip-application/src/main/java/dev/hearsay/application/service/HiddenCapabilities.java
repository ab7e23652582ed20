// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.service;

import dev.hearsay.application.node.NodePorts;
import dev.hearsay.domain.port.Comm;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports internal capabilities that an application's wrapper cannot forward. The messages are not
 * warnings, because the node works correctly without these capabilities, and because a wrapper
 * cannot be told from a custom adapter that never had them.
 */
final class HiddenCapabilities {

  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  private HiddenCapabilities() {}

  /** Logs a message if a node's transport has no {@link Comm.Resolver}. */
  static void reportForTransport(NodePorts ports) {
    if (Comm.Resolver.find(ports.comm(), ports.tls()).isEmpty()) {
      LOG.info(
          "the transport {} does not list the addresses of a name, so a shared bootstrap name is"
              + " treated as one peer; if it wraps a built-in transport, extend ForwardingComm or"
              + " pass the built-in transport as the TlsTrust",
          ports.comm().getClass().getName());
    }
  }
}
