// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import static com.google.common.base.Preconditions.checkArgument;

import dev.hearsay.application.node.NodePorts;
import dev.hearsay.domain.provider.TransportAdapter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Resolves port 0, which needs a transport that knows its port before the node has started. */
final class FreePort {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");
  private static final String ONLY_GRPC =
      "only gRPC can select a free port, so specify a port other than 0 in the endpoint";

  private FreePort() {}

  static int of(TransportAdapter adapter, NodePorts ports) {
    if (!ports.comm().equals(adapter.comm()) && !ports.tls().equals(adapter.trust())) {
      LOG.warn(
          "only gRPC can select a free port, so specify a port other than 0 unless your Comm and"
              + " TlsTrust wrap GrpcComm");
    }
    try {
      int port = adapter.port().getAsInt();
      checkArgument(port > 0, ONLY_GRPC);
      return port;
    } catch (IllegalStateException notStarted) {
      throw new IllegalArgumentException(ONLY_GRPC, notStarted);
    }
  }
}
