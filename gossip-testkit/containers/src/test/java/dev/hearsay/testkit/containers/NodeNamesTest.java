// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class NodeNamesTest {
  private final NodeNames names =
      new NodeNames(List.of("Org1MSP", "Org2MSP"), List.of("Org1MSP", "Org2MSP", "Org1MSP"));

  @Test
  void plannedNodesAreNumberedWithinTheirOrganization() {
    assertThat(names.planned())
        .map(node -> node.externalEndpoint().text())
        .containsExactly("peer0.org1:7051", "peer0.org2:7052", "peer1.org1:7053");
    assertThat(names.all()).map(NodeAddresses::port).doesNotHaveDuplicates();
  }

  @Test
  void anyNumberOfNodesJoinOneAfterTheOtherBesideOneThatStays() {
    NodeAddresses staying = names.next("Org2MSP", node -> false);

    List<NodeAddresses> later =
        Stream.generate(() -> names.next("Org2MSP", staying::equals)).limit(50).toList();

    assertThat(staying.name()).isEqualTo("peer1.org2");
    assertThat(later).doesNotContain(staying).doesNotContainAnyElementsOf(names.planned());
    assertThat(later.subList(0, NodeNames.SPARE - 1)).doesNotHaveDuplicates();
  }

  @Test
  void noNameIsGivenOutWhileAllAreInUse() {
    assertThatThrownBy(() -> names.next("Org1MSP", node -> true))
        .hasMessage(
            "8 nodes that joined Org1MSP after startup are already running: close or stop one of"
                + " them");
  }

  @Test
  void nodeIsFoundByItsNameAndItsEndpoints() {
    assertThat(Stream.of("peer1.org1", "peer1.org1:7053", "peer1.org1.inside:7053"))
        .map(names::find)
        .containsOnly("peer1.org1");
  }

  @Test
  void unknownNamesAreAnsweredWithTheKnownOnes() {
    assertThatThrownBy(() -> names.find("peer0.org3"))
        .hasMessage(
            "there is no node peer0.org3; the nodes are [peer0.org1, peer0.org2, peer1.org1]");
    assertThatThrownBy(() -> names.next("Org3MSP", node -> false))
        .hasMessage("there is no organization Org3MSP; the organizations are [Org1MSP, Org2MSP]");
  }
}
