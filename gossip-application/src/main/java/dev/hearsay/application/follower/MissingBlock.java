// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.follower;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.channel.ChannelPeer;
import dev.hearsay.domain.message.Rejection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Says why a channel lacks a block, and how to get the block. This is a pure function of its
 * components. The caller adds only the way out that depends on its API. Numbers are unsigned.
 *
 * @param rejection why the node has rejected the latest copy of the block, or null if it has not
 * @param isDenied whether each peer that reports the block has confirmed that it lacks the block
 * @param configuration the number of a configuration block among the missing blocks, 0 if that
 *     number is unknown, or null if no later block shows a missing configuration
 */
@InternalApi
public record MissingBlock(
    long number,
    @Nullable Rejection rejection,
    boolean isDenied,
    @Nullable Long configuration,
    List<ChannelPeer> peers) {

  private static final int MAX_NAMED_PEERS = 3;

  /** The reasons why a block is missing. */
  public enum Cause {
    /** The block exceeds a size limit. */
    OVERSIZED,
    /** The block does not continue the local chain. */
    FORK,
    /** The configuration in effect does not accept the block's signatures. */
    UNVERIFIABLE,
    /** The crypto adapter has given no verdict. */
    UNVERIFIED,
    /** The block has not arrived, and the gap cannot be skipped. */
    CONFIGURATION,
    /** No peer reports the block. */
    UNREPORTED,
    /** The peers that report the block have answered that they lack it. */
    DENIED,
    /** A peer reports the block, but neither sends nor denies it. */
    UNSENT
  }

  /** Returns the cause. A rejected copy is better evidence than what the peers report. */
  public Cause cause() {
    return switch (rejection) {
      case OVERSIZED_MESSAGE -> Cause.OVERSIZED;
      case WRONG_PREVIOUS_HASH -> Cause.FORK;
      case BAD_BLOCK, EARLY_BLOCK -> Cause.UNVERIFIABLE;
      case CRYPTO_ADAPTER_FAILED, OVERLOADED -> Cause.UNVERIFIED;
      case null, default -> {
        if (configuration != null) {
          yield Cause.CONFIGURATION;
        }
        yield reporters().isEmpty() ? Cause.UNREPORTED : isDenied ? Cause.DENIED : Cause.UNSENT;
      }
    };
  }

  /**
   * Returns one line with the cause and the fix.
   *
   * @param wayOut what else the user can do about the {@link #cause}, or an empty string
   */
  public String describe(String wayOut) {
    String block = "block " + Long.toUnsignedString(number);
    String finding =
        switch (cause()) {
          case OVERSIZED -> block + " is larger than this node accepts; increase the heap";
          case FORK ->
              block
                  + " was rejected because its previous hash does not match the last block; its"
                  + " source has a different chain, so check whether the channel was restored or"
                  + " re-created, or has two publishers";
          case UNVERIFIABLE ->
              "the configuration in effect cannot verify " + block + "; check its signer";
          case UNVERIFIED ->
              block + " has not been verified, because the crypto adapter fails or is overloaded";
          case CONFIGURATION -> absence(describeConfiguration() + ", which cannot be skipped");
          case UNREPORTED -> absence("no known peer reports it");
          case DENIED -> absence("the peers that report it have denied it");
          case UNSENT -> absence("the peers that report it have not sent it; check the network");
        };
    return wayOut.isEmpty() ? finding : finding + ", or " + wayOut;
  }

  private String describeConfiguration() {
    return configuration == null || configuration == 0
        ? "the missing blocks include a configuration"
        : "block %s is a configuration".formatted(Long.toUnsignedString(configuration));
  }

  /**
   * A peer that cannot read a block answers as if it lacked the block, and a peer that rejects this
   * node does not answer. Only the peer's own log shows either problem.
   */
  private String absence(String evidence) {
    List<String> names = reporters();
    int named = Math.min(names.size(), MAX_NAMED_PEERS);
    String logs =
        "first check the log of %s%s for 'cannot serve block' or a rejection of this node; "
            .formatted(
                String.join(", ", names.subList(0, named)),
                named < names.size() ? " and " + (names.size() - named) + " more" : "");
    return "block %s has not arrived, and %s; %sstart a peer that has it"
        .formatted(Long.toUnsignedString(number), evidence, names.isEmpty() ? "" : logs);
  }

  private List<String> reporters() {
    return peers.stream()
        .filter(peer -> isBelow(number, peer.properties().ledgerHeight()))
        .map(peer -> "peer " + peer.member().preferredEndpoint())
        .sorted()
        .toList();
  }
}
