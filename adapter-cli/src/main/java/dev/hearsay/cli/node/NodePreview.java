// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.cli.node;

import dev.hearsay.application.base.Closer;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.ledger.ChannelFile;
import java.util.List;

/**
 * A node that has read all its files and is never started. It trusts the organizations of its
 * channels as if it had joined them.
 *
 * @param settings its configuration
 * @param channels the channels that it would join
 * @param crypto its identity, and its view of other identities
 * @param tlsRoots the CAs, in PEM format, whose TLS certificates it accepts
 * @param adapters closed with this preview
 */
public record NodePreview(
    NodeProfile settings,
    List<ChannelFile> channels,
    MessageCryptoService crypto,
    List<Bytes> tlsRoots,
    Closer adapters)
    implements AutoCloseable {
  @Override
  public void close() {
    adapters.close();
  }
}
