// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Endpoint;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeEndpointsTest {
  @ParameterizedTest
  @CsvSource({
    "'', true",
    "peer-1.peers.svc:7051 peer-0.peers.svc:7051, true",
    "peer-0:7051, true",
    "peers.svc:7051, true",
    "127.0.0.1:7051, true",
    "127.0.0.1:8051, false",
    "peer-1.peers.svc:7051, false"
  })
  void nodeMayStartFirstUnlessAllOfItsBootstrapPeersAreOtherNodes(String seeds, boolean expected) {
    List<Endpoint> bootstrap =
        Stream.of(seeds.split(" ", -1))
            .filter(seed -> !seed.isEmpty())
            .map(Endpoint::parse)
            .toList();
    var endpoints =
        new NodeEndpoints(
            Endpoint.parse("peer-0.peers.svc:7051"), List.of(), Endpoint.NONE, bootstrap, false);

    assertThat(endpoints.mayStartFirst()).isEqualTo(expected);
  }
}
