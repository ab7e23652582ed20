// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.domain.port.ChannelConfigurations;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.SecurityAdvisor;
import dev.hearsay.domain.port.TlsTrust;

/**
 * The adapters of a node.
 *
 * @param comm the transport
 * @param codec decodes and encodes messages
 * @param crypto validates identities, verifies signatures, and signs messages
 * @param advisor can refuse an identity by returning no organization for it
 * @param channels receives the channel configurations that are used to verify channel messages
 * @param tls receives each channel's TLS root certificates
 * @param metrics receives all events
 */
public record NodePorts(
    Comm comm,
    MessageCodec codec,
    MessageCryptoService crypto,
    SecurityAdvisor advisor,
    ChannelConfigurations channels,
    TlsTrust tls,
    GossipMetrics metrics) {}
