// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.lab.load;

import dev.hearsay.crypto.block.TransactionMaker;
import dev.hearsay.crypto.msp.SigningIdentity;
import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Signs transactions in advance for the benchmark in {@code gossip-testkit/benchmarks/links}. The
 * file contains the envelopes as gRPC frames them, ready to be sent to an orderer.
 */
public final class TransactionFile {
  /** The number of endorsements in a transaction. */
  public static final int ENDORSERS = 2;

  private TransactionFile() {}

  /**
   * Writes the file. The arguments are the file, the number of transactions, the random bytes in
   * each one (0 for endorsed transactions), and then the arguments of {@link #maker}.
   */
  public static void main(String[] args) throws IOException {
    int count = Integer.parseInt(args[1]);
    int randomBytes = Integer.parseInt(args[2]);
    TransactionMaker maker =
        maker(ChannelId.of(args[3]), args[4], Stream.of(args).skip(5).map(Path::of));
    try (var out =
        new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(Path.of(args[0]))))) {
      for (int i = 0; i < count; i++) {
        Bytes envelope = randomBytes == 0 ? maker.endorsed() : maker.incompressible(randomBytes);
        out.writeBoolean(false); // not compressed
        out.writeInt(envelope.length());
        out.write(envelope.toArray());
      }
    }
  }

  /** Returns a maker for the MSP directories of two endorsers, followed by at least one client. */
  public static TransactionMaker maker(ChannelId channel, String mspId, Stream<Path> members) {
    SignatureProvider provider = SignatureProvider.select(ProviderPreference.AUTO);
    List<SigningIdentity> all =
        members.map(msp -> SigningIdentity.open(msp, mspId, provider, Instant.now())).toList();
    return new TransactionMaker(
        channel,
        all.subList(ENDORSERS, all.size()),
        all.subList(0, ENDORSERS),
        InstantSource.system(),
        new SplittableRandom());
  }
}
