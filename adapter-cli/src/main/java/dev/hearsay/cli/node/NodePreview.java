// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.cli.node;

import dev.hearsay.application.base.Closer;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.ledger.ChannelFile;
import java.util.List;

/**
 * A node that has read all its files but is never started. It trusts the organizations of its
 * channels as if it had joined them.
 *
 * @param settings the node's configuration
 * @param channels the channels that the node would join
 * @param unusableBlocks one line for each stored or discovered join block that the node would skip
 * @param crypto the node's identity and its view of other identities
 * @param tlsRoots the PEM-encoded CAs whose TLS certificates the node accepts
 * @param adapters the adapters to close along with this preview
 */
public record NodePreview(
    NodeProfile settings,
    List<ChannelFile> channels,
    List<String> unusableBlocks,
    MessageCryptoService crypto,
    List<Bytes> tlsRoots,
    Closer adapters)
    implements AutoCloseable {
  @Override
  public void close() {
    adapters.close();
  }
}
