// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.configuration;

import dev.hearsay.application.base.ListenAddress;
import dev.hearsay.bootstrap.configuration.ValueParser.Result.Invalid;
import dev.hearsay.bootstrap.configuration.ValueParser.Result.Valid;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.net.BindAddress;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;

/**
 * Reads the address on which a node listens and the endpoint at which its organization reaches it.
 * The endpoint is {@code peer.gossip.endpoint} if set, and {@code peer.address} otherwise. If the
 * host in {@code peer.address} is a wildcard, or {@code peer.addressAutoDetect} is set, the host is
 * replaced by one of this machine's addresses. The listen address is chosen if it is one of those
 * addresses. Otherwise, the machine's first address is chosen, as in a Fabric peer.
 */
final class AddressSection {
  private final ConfigValues values;
  private final Supplier<List<String>> machineAddresses;

  /**
   * Creates a reader for {@code values}.
   *
   * @param machineAddresses supplies this machine's addresses, for example {@link #ipv4}
   */
  AddressSection(ConfigValues values, Supplier<List<String>> machineAddresses) {
    this.values = values;
    this.machineAddresses = machineAddresses;
  }

  ListenAddress listenAddress() {
    return ListenAddress.parse(values.get(PeerKeys.LISTEN_ADDRESS))
        .orElseThrow(() ->
            values.invalid(
                PeerKeys.LISTEN_ADDRESS,
                "not host:port with a port from 0 to 65535",
                "use an address such as 0.0.0.0:7051"));
  }

  /**
   * Returns the internal endpoint, followed by any alternatives if it was detected automatically.
   */
  List<Endpoint> internalEndpoints() {
    return values.find(PeerKeys.ENDPOINT).map(List::of).orElseGet(this::addresses);
  }

  private List<Endpoint> addresses() {
    Endpoint address =
        switch (ValueParser.ENDPOINT.parse(ListenAddress.withHost(values.get(PeerKeys.ADDRESS)))) {
          case Valid<Endpoint>(Endpoint valid) -> valid;
          case Invalid<Endpoint>(String reason, String remedy) ->
              throw values.invalid(PeerKeys.ADDRESS, reason, remedy);
        };
    return values.get(PeerKeys.ADDRESS_AUTO_DETECT) || BindAddress.isWildcard(address.host())
        ? detectedHosts().stream().map(host -> Endpoint.of(host, address.port())).toList()
        : List.of(address);
  }

  private List<String> detectedHosts() {
    List<String> all = machineAddresses.get();
    if (all.isEmpty()) {
      throw values.invalid(
          PeerKeys.ADDRESS,
          "this machine has no IPv4 address except loopback",
          "set peer.gossip.endpoint to the host:port at which other peers reach it");
    }
    String listen = listenAddress().host();
    return all.contains(listen) ? List.of(listen) : all;
  }

  /**
   * Returns this machine's non-loopback IPv4 addresses in the operating system's order. That order
   * starts with the network card, whereas the JDK's order starts with the most recently added
   * interface, such as a Docker bridge.
   */
  static List<String> ipv4() {
    try {
      return NetworkInterface.networkInterfaces()
          .filter(AddressSection::isUp)
          .sorted(Comparator.comparingInt(NetworkInterface::getIndex))
          .flatMap(each -> each.inetAddresses().toList().reversed().stream())
          .filter(Inet4Address.class::isInstance)
          .filter(address -> !address.isLoopbackAddress())
          .map(InetAddress::getHostAddress)
          .toList();
    } catch (SocketException e) {
      return List.of();
    }
  }

  private static boolean isUp(NetworkInterface candidate) {
    try {
      return candidate.isUp();
    } catch (SocketException e) {
      return false;
    }
  }
}
