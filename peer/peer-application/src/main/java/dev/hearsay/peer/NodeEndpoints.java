// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer;

import dev.hearsay.domain.id.Endpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The node's own endpoints and those of its bootstrap peers.
 *
 * @param internal the endpoint at which the local organization reaches the node
 * @param alternatives other candidates for {@code internal}, if it was detected automatically on a
 *     machine with several addresses
 * @param external the endpoint at which other organizations reach the node, or {@link
 *     Endpoint#NONE} to hide the node from them
 * @param bootstrap the peers in the local organization that the node contacts at startup
 * @param listed whether Fabric's service discovery should list the external endpoint
 */
public record NodeEndpoints(
    Endpoint internal,
    List<Endpoint> alternatives,
    Endpoint external,
    List<Endpoint> bootstrap,
    boolean listed) {
  /** Makes unmodifiable copies of the lists. */
  public NodeEndpoints {
    alternatives = List.copyOf(alternatives);
    bootstrap = List.copyOf(bootstrap);
  }

  /**
   * Returns whether the node may be the first of its organization to start, because it has no
   * bootstrap peers or is one of them. A part of the node's host name also counts, such as an
   * unqualified name or the name of a headless Service, which may not resolve until the node is
   * ready. The node recognizes its other names only later, by reaching itself.
   */
  public boolean mayStartFirst() {
    List<Endpoint> own = new ArrayList<>(alternatives);
    own.addAll(List.of(internal, external));
    Stream.of("127.0.0.1", "localhost", "::1")
        .forEach(host -> own.add(Endpoint.of(host, internal.port())));
    return bootstrap.isEmpty()
        || bootstrap.stream().anyMatch(seed -> own.stream().anyMatch(each -> refersTo(seed, each)));
  }

  private static boolean refersTo(Endpoint seed, Endpoint own) {
    return own.isDialable()
        && seed.port() == own.port()
        && ("." + own.host() + ".").contains("." + seed.host() + ".");
  }
}
