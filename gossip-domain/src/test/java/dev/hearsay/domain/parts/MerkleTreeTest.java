// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.parts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class MerkleTreeTest {

  private static List<Bytes> parts(int count) {
    return IntStream.range(0, count).mapToObj(index -> Bytes.utf8("part " + index)).toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 7, 8, 9, 35})
  void proofFitsOnlyItsOwnPartAtItsOwnIndex(int count) {
    List<Bytes> parts = parts(count);
    MerkleTree tree = new MerkleTree(parts);

    for (int index = 0; index < count; index++) {
      Bytes proof = tree.proofOf(index);
      for (int other = 0; other < count; other++) {
        assertThat(MerkleTree.proves(tree.root(), count, index, parts.get(other), proof))
            .isEqualTo(other == index);
        assertThat(MerkleTree.proves(tree.root(), count, other, parts.get(index), proof))
            .isEqualTo(other == index);
      }
    }
  }

  @Test
  void proofOfTheWrongLengthIsRejected() {
    List<Bytes> parts = parts(4);
    MerkleTree tree = new MerkleTree(parts);
    Bytes proof = tree.proofOf(0);

    for (Bytes wrong :
        List.of(Bytes.EMPTY, proof.slice(0, 63), Bytes.concat(List.of(proof, Bytes.utf8("x"))))) {
      assertThat(MerkleTree.proves(tree.root(), 4, 0, parts.getFirst(), wrong)).isFalse();
    }
  }

  @Test
  void innerNodeCannotPassForAPart() {
    MerkleTree tree = new MerkleTree(parts(2));
    Bytes bothLeaves = Bytes.concat(List.of(tree.proofOf(1), tree.proofOf(0)));

    assertThat(MerkleTree.proves(tree.root(), 1, 0, bothLeaves, Bytes.EMPTY)).isFalse();
  }

  /** The expected value was computed with another implementation of SHA-256. */
  @Test
  void rootOfThreePartsIsStable() {
    assertThat(new MerkleTree(parts(3)).root().toHex())
        .isEqualTo("9ed502a96637f085c43206d9aa53896a315e47650da61d6b9e8f13ae5c0c28f5");
  }
}
