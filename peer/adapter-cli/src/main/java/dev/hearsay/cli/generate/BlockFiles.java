// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.generate;

import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelLevel;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.peer.admin.LedgerInfo;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * What the commands that create and read blocks need from the composition root. The methods throw a
 * {@link dev.hearsay.application.base.SetupException} if a file or directory cannot be used.
 */
public interface BlockFiles {
  /**
   * An organization of a new channel.
   *
   * @param directory an argument of the form {@code [MSPID=]DIR}
   * @param addresses the organization's anchor peers or orderers
   */
  record Participant(String directory, List<Endpoint> addresses) {}

  /**
   * A genesis block that has been written.
   *
   * @param withEd25519Keys the MSP IDs of the organizations whose keys require capability V3_0
   * @param crypto the crypto adapter that every node needs, or null if the default one will do
   */
  record Genesis(
      ChannelConfig config, Bytes hash, List<String> withEd25519Keys, @Nullable String crypto) {}

  /**
   * Writes the genesis block of a new channel to a new file.
   *
   * @param level the capability level, or null for the lowest level that supports all keys
   * @throws IllegalArgumentException if a node could not join such a channel
   */
  Genesis create(
      Path file,
      ChannelId channel,
      @Nullable ChannelLevel level,
      List<Participant> members,
      List<Participant> orderers);

  /** Reads a join block from a file, or from standard input if the path is {@code -}. */
  JoinBlock read(Path file);

  /**
   * Opens an orderer's key.
   *
   * @param orderer an argument of the form {@code [MSPID=]DIR}
   */
  Signer signer(ChannelId channel, String orderer);

  /** Creates signed blocks, as an orderer does. */
  interface Signer {
    /**
     * Starts a chain of blocks that continues a ledger. The function takes a payload size and
     * returns the next block.
     */
    IntFunction<Bytes> after(LedgerInfo ledger);
  }
}
