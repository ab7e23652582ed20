// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.cli.node;

import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.domain.config.ChannelLevel;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.domain.port.SecurityAdvisor;
import dev.hearsay.domain.provider.TransportAdapter;
import java.util.List;
import java.util.Optional;

/**
 * A node that has read all its files but is never started. It trusts the organizations of its
 * channels as if it had joined them.
 *
 * @param settings the node's configuration
 * @param channels the channels that the node would join
 * @param unusableBlocks one line for each stored or discovered join block that the node would skip
 * @param crypto the node's identity and its view of other identities
 * @param codec the codec for gossip messages
 * @param blockFormat the parser for blocks
 * @param tlsRoots the PEM-encoded CAs whose TLS certificates the node accepts
 * @param adapters the node's other adapters, which are closed along with this preview
 */
public record NodePreview(
    NodeProfile settings,
    List<JoinBlock> channels,
    List<String> unusableBlocks,
    MessageCryptoService crypto,
    MessageCodec codec,
    BlockFormat blockFormat,
    List<Bytes> tlsRoots,
    Adapters adapters)
    implements AutoCloseable {

  /** The number of peers or orderers that may be contacted through the adapters at a time. */
  public static final int MAX_CONCURRENT_CHECKS = 32;

  /** The adapters that the node's configuration selects. Thread-safe. */
  public interface Adapters extends AutoCloseable {
    /**
     * Creates a transport for contacting peers, which the caller starts and closes. The transport
     * does not listen on the node's address.
     */
    TransportAdapter newTransport();

    /** Creates an orderer client, which the caller starts and closes. */
    OrdererClient newOrdererClient();

    /** Returns the node's security advisor. */
    SecurityAdvisor advisor();

    /** Returns the organization that an identity claims, whether or not the node trusts it. */
    Optional<OrgId> claimedOrg(PeerIdentity identity);

    /** Returns the capability level that a channel needs to support the node's keys. */
    ChannelLevel requiredLevel();

    /**
     * Returns one line for each CRL that does not work as intended, if the crypto adapter can tell.
     */
    List<String> crlWarnings();

    @Override
    void close();
  }

  /** Returns the unsigned number of a channel's join block. */
  public long numberOf(JoinBlock channel) {
    return blockFormat.summarize(channel.block()).orElseThrow().number();
  }

  @Override
  public void close() {
    adapters.close();
  }
}
