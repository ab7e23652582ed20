// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.fuzz;

import static dev.hearsay.bootstrap.fuzz.Protobufs.concat;
import static dev.hearsay.bootstrap.fuzz.Protobufs.field;
import static dev.hearsay.bootstrap.fuzz.Protobufs.repeat;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.Cli;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.testkit.examples.ed25519.Ed25519Crypto;
import dev.hearsay.testkit.examples.ed25519.Ed25519Settings;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the example crypto adapter allocates for blocks and identities that are not verified. */
@Tag("slow")
class ExampleCryptoAllocationTest {
  private static final AllocationLimit LIMIT = new AllocationLimit(16, 4 << 20);
  private static final int COUNT = 300_000;

  private static Ed25519Crypto crypto;

  @BeforeAll
  static void generateKeys(@TempDir Path folder) {
    Path keys = folder.resolve("keys");
    var _ =
        Cli.run(
            "crypto",
            "generate",
            "--out",
            keys.toString(),
            "--org",
            "Org1MSP:1",
            "--algorithm",
            "ed25519");
    Path msp = keys.resolve("peerOrganizations/org1/peers/peer0.org1/msp");
    crypto = Ed25519Crypto.open(Ed25519Settings.of(msp, new OrgId("Org1MSP")), Instant.now());
  }

  private static Bytes block(Bytes data, Bytes signatures) {
    return concat(field(2, data), field(3, field(1, signatures)));
  }

  private static void check(String shape, Bytes block, boolean isBlock) {
    LIMIT.check(
        "example block: " + shape,
        block.length(),
        () -> assertThat(crypto.linkOf(block).isKnown()).isEqualTo(isBlock));
  }

  @Test
  void blockWithEmptyTransactions() {
    check("empty transactions", block(repeat(field(1, Bytes.EMPTY), COUNT), Bytes.EMPTY), true);
  }

  @Test
  void blockWithDistinctUnknownFields() {
    Bytes[] fields = new Bytes[COUNT];
    Arrays.setAll(fields, i -> field(i + 4, Bytes.EMPTY));

    check(
        "unknown fields", concat(block(field(1, Bytes.EMPTY), Bytes.EMPTY), concat(fields)), true);
  }

  @Test
  void blockWithManySignaturesOverLargeMetadata() {
    Bytes signatures = repeat(field(2, Bytes.EMPTY), 256);
    for (int size : new int[] {8 << 10, 1 << 20}) {
      Bytes block =
          block(field(1, Bytes.EMPTY), concat(field(1, Bytes.wrap(new byte[size])), signatures));

      check("signed metadata", block, size == 8 << 10);
    }
  }

  @Test
  void identityWithDeeplyNestedSequencesIsRejectedOnASmallStack() throws Exception {
    Bytes nested = repeat(Bytes.hex("3080"), 8_000);
    PeerIdentity identity = new PeerIdentity(field(2, nested));
    FutureTask<Void> parsing =
        new FutureTask<>(
            () ->
                LIMIT.check(
                    "example identity",
                    nested.length(),
                    () -> assertThat(crypto.pkiIdOf(identity)).isEmpty()),
            null);

    Thread.ofPlatform().stackSize(256 << 10).start(parsing);

    parsing.get();
  }
}
