// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.CommandResult;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.testkit.examples.ed25519.Ed25519Crypto;
import dev.hearsay.testkit.examples.ed25519.Ed25519Settings;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the example crypto adapter allocates for blocks and identities that are not verified. */
class ExampleCryptoAllocationTest {
  private static final AllocationLimit LIMIT = new AllocationLimit(16, 4 << 20);
  private static final int COUNT = 300_000;
  private static final byte[] NOTHING = {};

  private static Ed25519Crypto crypto;

  @BeforeAll
  static void generateKeys(@TempDir Path folder) {
    Path keys = folder.resolve("keys");
    var _ =
        CommandResult.of(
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

  private static byte[] field(int number, byte[] content) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    for (int rest : new int[] {number << 3 | 2, content.length}) {
      for (; rest > 0x7f; rest >>>= 7) {
        out.write(rest | 0x80);
      }
      out.write(rest);
    }
    out.writeBytes(content);
    return out.toByteArray();
  }

  private static byte[] concat(byte[]... parts) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Arrays.stream(parts).forEach(out::writeBytes);
    return out.toByteArray();
  }

  private static byte[] repeat(int count, byte[] part) {
    byte[][] parts = new byte[count][];
    Arrays.fill(parts, part);
    return concat(parts);
  }

  private static byte[] block(byte[] data, byte[] signatures) {
    return concat(field(2, data), field(3, field(1, signatures)));
  }

  private static void check(String shape, byte[] block, boolean isBlock) {
    LIMIT.check(
        "example block: " + shape,
        block.length,
        () -> assertThat(crypto.linkOf(Bytes.wrap(block)).isKnown()).isEqualTo(isBlock));
  }

  @Test
  void blockWithEmptyTransactions() {
    check("empty transactions", block(repeat(COUNT, field(1, NOTHING)), NOTHING), true);
  }

  @Test
  void blockWithDistinctUnknownFields() {
    byte[][] fields = new byte[COUNT][];
    Arrays.setAll(fields, i -> field(i + 4, NOTHING));

    check("unknown fields", concat(block(field(1, NOTHING), NOTHING), concat(fields)), true);
  }

  @Test
  void blockWithManySignaturesOverLargeMetadata() {
    byte[] signatures = repeat(256, field(2, NOTHING));
    for (int size : new int[] {8 << 10, 1 << 20}) {
      byte[] block = block(field(1, NOTHING), concat(field(1, new byte[size]), signatures));

      check("signed metadata", block, size == 8 << 10);
    }
  }

  @Test
  void identityWithDeeplyNestedSequencesIsRejectedOnASmallStack() throws Exception {
    byte[] nested = repeat(8_000, new byte[] {0x30, (byte) 0x80});
    PeerIdentity identity = new PeerIdentity(Bytes.wrap(field(2, nested)));
    FutureTask<Void> parsing =
        new FutureTask<>(
            () ->
                LIMIT.check(
                    "example identity",
                    nested.length,
                    () -> assertThat(crypto.pkiIdOf(identity)).isEmpty()),
            null);

    Thread.ofPlatform().stackSize(256 << 10).start(parsing);

    parsing.get();
  }
}
