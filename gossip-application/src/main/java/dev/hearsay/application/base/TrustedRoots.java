// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.base;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.AdapterException;
import dev.hearsay.domain.port.TlsTrust;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Makes a transport trust the TLS certificates of all channels, in addition to its configured ones.
 * Thread-safe, because several channels can be joined at the same time.
 */
@InternalApi
public final class TrustedRoots {

  private final TlsTrust transport;
  private Map<ChannelId, List<Bytes>> byChannel = new TreeMap<>();

  /** Creates the roots of a node without channels. */
  public TrustedRoots(TlsTrust transport) {
    this.transport = transport;
  }

  /**
   * Replaces the certificates of one channel, and returns its previous ones.
   *
   * @throws IllegalArgumentException if a certificate cannot be parsed, in which case nothing is
   *     replaced
   */
  public synchronized List<Bytes> replace(ChannelId channel, List<Bytes> certificates) {
    List<Bytes> previous = byChannel.getOrDefault(channel, List.of());
    Map<ChannelId, List<Bytes>> next = new TreeMap<>(byChannel);
    next.put(channel, certificates);
    next.remove(channel, List.of());
    Stream<Bytes> roots = next.values().stream().flatMap(List::stream);
    List<Bytes> configured = AdapterException.call(transport, "configured", transport::configured);
    List<Bytes> all = Stream.concat(configured.stream(), roots).distinct().toList();
    AdapterException.runRefusable(transport, "replaceTrusted", () -> transport.replaceTrusted(all));
    byChannel = next;
    return previous;
  }
}
