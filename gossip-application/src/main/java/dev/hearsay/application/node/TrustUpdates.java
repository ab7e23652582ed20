// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.ChannelConfigurations;
import dev.hearsay.domain.port.Offload;
import dev.hearsay.domain.port.TlsTrust;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Applies the configurations of the joined channels to the crypto and transport adapters.
 *
 * <p>This class accepts a configuration before the channel applies it, and removes the
 * configuration after the node has left the channel. Certificates are parsed in offloaded jobs,
 * outside the node loop. All of these jobs share one offload lane, so they take effect in call
 * order. The state of this class is confined to that lane.
 */
final class TrustUpdates {

  static final String LANE = "configurations";

  private final ChannelConfigurations crypto;
  private final TlsTrust transport;
  private final Offload<Input> offload;
  private final Map<ChannelId, Trusted> trusted = new TreeMap<>();

  /**
   * The trusted configuration of a channel.
   *
   * @param ticket the ticket of the command that supplied the configuration
   * @param left whether the node has since left the channel
   */
  private record Trusted(long ticket, ChannelConfig config, boolean left) {
    boolean isNewerThan(ChannelConfig other) {
      return !left && Long.compareUnsigned(other.sequence(), config.sequence()) < 0;
    }

    Trusted leaving() {
      return new Trusted(ticket, config, true);
    }
  }

  TrustUpdates(ChannelConfigurations crypto, TlsTrust transport, Offload<Input> offload) {
    this.crypto = crypto;
    this.transport = transport;
    this.offload = offload;
  }

  /**
   * Accepts a configuration. The result is {@link Input.ConfigAccepted} or {@link
   * Input.ConfigRefused}.
   */
  void accept(long ticket, ChannelConfig config) {
    offload.submit(LANE, () -> apply(ticket, config));
  }

  private Input apply(long ticket, ChannelConfig config) {
    Trusted former = trusted.get(config.channel());
    if (former != null && former.isNewerThan(config)) {
      return new Input.ConfigRefused(
          ticket, config, "a newer configuration was accepted in the meantime");
    }
    try {
      replace(new Trusted(ticket, config, false));
      return new Input.ConfigAccepted(ticket, config);
    } catch (IllegalArgumentException unusable) {
      trustRootsOf(trusted);
      return new Input.ConfigRefused(ticket, config, String.valueOf(unusable.getMessage()));
    }
  }

  private void replace(Trusted next) {
    Map<ChannelId, Trusted> all = new TreeMap<>(trusted);
    all.put(next.config().channel(), next);
    trustRootsOf(all);
    crypto.accept(next.config());
    trusted.put(next.config().channel(), next);
  }

  /**
   * Withdraws a configuration that the channel did not apply, unless a later configuration has
   * replaced it. The result is {@link Input.TrustEnded}.
   */
  void withdraw(long ticket, ChannelId channel) {
    offload.submit(LANE, () -> end(channel, known -> known.ticket() == ticket));
  }

  /**
   * Records that the node has left a channel. The result is {@link Input.ConfigsSettled}. The
   * channel's organizations remain trusted until {@link #forget} is called.
   */
  void leave(long ticket, ChannelId channel) {
    offload.submit(
        LANE,
        () -> {
          trusted.computeIfPresent(channel, (name, known) -> known.leaving());
          return new Input.ConfigsSettled(ticket, channel);
        });
  }

  /**
   * Removes the configuration of a channel that the node has left, unless the node has since
   * rejoined it. The result is {@link Input.TrustEnded}. Organizations that also belong to other
   * channels remain trusted.
   */
  void forget(ChannelId channel) {
    offload.submit(LANE, () -> end(channel, Trusted::left));
  }

  private Input end(ChannelId channel, Predicate<Trusted> ends) {
    Trusted known = trusted.get(channel);
    boolean ended = known != null && ends.test(known);
    if (ended) {
      trusted.remove(channel);
      crypto.forget(channel);
      trustRootsOf(trusted);
    }
    return new Input.TrustEnded(channel, ended);
  }

  private void trustRootsOf(Map<ChannelId, Trusted> channels) {
    Stream<Bytes> roots =
        channels.values().stream()
            .flatMap(known -> known.config().applicationOrgs().stream())
            .flatMap(organization -> organization.tlsCertificates().stream());
    transport.replaceTrusted(
        Stream.concat(transport.configured().stream(), roots).distinct().toList());
  }
}
