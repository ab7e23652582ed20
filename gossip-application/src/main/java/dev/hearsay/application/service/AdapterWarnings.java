// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.service;

import dev.hearsay.application.node.NodePorts;
import dev.hearsay.domain.port.BlockVerifier;
import dev.hearsay.domain.port.Comm;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the operator at startup what a node cannot do because of its adapters or their wrappers.
 */
final class AdapterWarnings {

  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  private AdapterWarnings() {}

  static void log(NodePorts ports) {
    if (!BlockVerifier.implementsVerifyContent(ports.crypto())) {
      LOG.warn(
          "the crypto adapter does not implement verifyContent, so the node cannot backfill a"
              + " genesis block or the blocks of former orderers; if it wraps another adapter,"
              + " extend ForwardingCryptoService");
    }
    // This is not a warning, because a custom transport need not have the capability.
    if (Comm.Resolver.find(ports.comm(), ports.tls()).isEmpty()) {
      LOG.info(
          "the transport {} does not list the addresses of a name, so a shared bootstrap name is"
              + " treated as one peer; if it wraps a built-in transport, extend ForwardingComm or"
              + " pass the built-in transport as the TlsTrust",
          ports.comm().getClass().getName());
    }
  }
}
