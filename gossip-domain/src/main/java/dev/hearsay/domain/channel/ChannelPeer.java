// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;

/**
 * A peer in a channel. It is alive and eligible, and its StateInfo shows that it has not left the
 * channel.
 *
 * @param member the peer's endpoints, which are refreshed when a member or a StateInfo changes and
 *     whenever the channel reports its members
 * @param properties the properties in the peer's newest StateInfo
 * @param stateInfo the signed StateInfo, whose signature shows which policies the peer satisfies
 */
public record ChannelPeer(
    NetworkMember member, Content.Properties properties, Envelope stateInfo) {}
