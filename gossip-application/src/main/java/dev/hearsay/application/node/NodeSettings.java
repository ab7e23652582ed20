// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.domain.FeatureSettings;
import dev.hearsay.domain.channel.ChannelSettings;
import dev.hearsay.domain.connection.ConnectionSettings;
import dev.hearsay.domain.discovery.DiscoverySettings;
import dev.hearsay.domain.routing.PushSettings;

/**
 * The settings of a node, with one record per component. Create instances with {@link #defaults}
 * and {@code with}. Only those methods, {@link #faster} and the accessors are promised, here and in
 * the records inside, because later releases add settings.
 *
 * @param connections the settings for links, send queues and dialing
 * @param discovery the membership settings
 * @param push the settings for how messages are pushed, and to how many peers
 * @param trust the settings for identities and signature verification
 * @param channels the settings for channels and their blocks
 * @param service the limits for publishers and subscribers
 * @param features the optional features, such as compression
 */
public record NodeSettings(
    ConnectionSettings connections,
    DiscoverySettings discovery,
    PushSettings push,
    TrustSettings trust,
    ChannelSettings channels,
    ServiceSettings service,
    FeatureSettings features) {

  /**
   * Returns the defaults. Intervals and timeouts are Fabric's, but blocks are pushed along a prefix
   * tree, and stored blocks are limited by age and size instead of by count.
   */
  public static NodeSettings defaults() {
    return new NodeSettings(
        ConnectionSettings.defaults(),
        DiscoverySettings.defaults(),
        PushSettings.defaults(),
        TrustSettings.defaults(),
        ChannelSettings.defaults(),
        ServiceSettings.defaults(),
        FeatureSettings.defaults());
  }

  /**
   * Returns a copy in which all membership, pull and channel intervals and timeouts, as well as the
   * delays between failed dials, are divided by {@code factor}. Connection timeouts are unchanged.
   */
  public NodeSettings faster(int factor) {
    return new NodeSettings(
        connections.faster(factor),
        discovery.faster(factor),
        push,
        trust.faster(factor),
        channels.faster(factor),
        service,
        features);
  }

  /** Returns a copy with the given connection settings. */
  public NodeSettings with(ConnectionSettings other) {
    return new NodeSettings(other, discovery, push, trust, channels, service, features);
  }

  /** Returns a copy with the given membership settings. */
  public NodeSettings with(DiscoverySettings other) {
    return new NodeSettings(connections, other, push, trust, channels, service, features);
  }

  /** Returns a copy with the given push settings. */
  public NodeSettings with(PushSettings other) {
    return new NodeSettings(connections, discovery, other, trust, channels, service, features);
  }

  /** Returns a copy with the given identity and signature settings. */
  public NodeSettings with(TrustSettings other) {
    return new NodeSettings(connections, discovery, push, other, channels, service, features);
  }

  /** Returns a copy with the given channel settings. */
  public NodeSettings with(ChannelSettings other) {
    return new NodeSettings(connections, discovery, push, trust, other, service, features);
  }

  /** Returns a copy with the given limits for publishers and subscribers. */
  public NodeSettings with(ServiceSettings other) {
    return new NodeSettings(connections, discovery, push, trust, channels, other, features);
  }

  /** Returns a copy with the given features. */
  public NodeSettings with(FeatureSettings other) {
    return new NodeSettings(connections, discovery, push, trust, channels, service, other);
  }
}
