// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.ChannelId;
import java.util.Arrays;
import java.util.List;

/**
 * The security checks that depend on an optional method of {@link MessageCryptoService}. If an
 * adapter keeps the default implementation of such a method, the check is missing. The startup log,
 * {@code hearsay doctor} and the contract test all report the result of {@link #missingFrom}.
 *
 * <p>This enum can grow in any release, so a {@code switch} over it needs a {@code default} branch.
 */
public enum SecurityCheck {
  /** The check that administrators have signed each configuration update. */
  ADMIN_SIGNATURES(
      "administrator signatures",
      "signers",
      "configuration updates are accepted without the signatures of administrators"),

  /**
   * The check that a peer that requests private data has the role required by the collection's
   * policy.
   */
  MEMBER_ROLES(
      "member roles",
      "signer",
      "every member counts as a peer, so a client can fetch private data that is meant for peers"),

  /** The check that each block contains the hash of the previous block. */
  HASH_CHAIN(
      "hash chain", "linkOf", "a signed block is accepted even if it does not extend the ledger"),

  /** The check of each older block against the configuration that was in effect for that block. */
  HISTORICAL_CONFIGURATION(
      "historical configuration",
      "verifyPast",
      "after joining with a later configuration, the node verifies older blocks and updates against"
          + " the wrong orderers and administrators"),

  /**
   * The check that uses signed headers from other orderers to detect when an orderer is withholding
   * blocks.
   */
  BLOCK_WITHHOLDING(
      "block withholding", "verifyHeader", "a BFT orderer that withholds blocks is not detected"),

  /** The check of the orderers' signatures on backfilled blocks. */
  BACKFILL_SIGNATURES(
      "backfill signatures",
      "verifierOf",
      "backfilled blocks are served to peers even if their signatures are invalid");

  private final String title;
  private final String method;
  private final String consequence;

  SecurityCheck(String title, String method, String consequence) {
    this.title = title;
    this.method = method;
    this.consequence = consequence;
  }

  /**
   * Returns the checks that an adapter does not provide, in declaration order. Calls each optional
   * method once with a nonexistent channel or block. The adapter may reject these calls with any
   * exception.
   *
   * <p>Not promised: that an implemented method is correct. The contract test verifies that.
   *
   * <p>A check counts as missing if the call reaches a default method, even one of a wrapped
   * adapter or a lambda. Except for {@code signers} and {@code verifierOf}, an override that does
   * nothing is not detected.
   */
  public static List<SecurityCheck> missingFrom(MessageCryptoService crypto) {
    return Arrays.stream(values()).filter(check -> check.isMissingFrom(crypto)).toList();
  }

  /** Returns whether this check is missing from an adapter. See {@link #missingFrom}. */
  public boolean isMissingFrom(MessageCryptoService crypto) {
    return DefaultMethodProbe.reachesDefault(() -> probe(crypto));
  }

  private void probe(MessageCryptoService crypto) {
    ChannelId channel = DefaultMethodProbe.CHANNEL;
    ChannelConfig config = new ChannelConfig(channel, 0, List.of(), List.of());
    switch (this) {
      case ADMIN_SIGNATURES -> {
        // An override that returns empty has the same effect as the default.
        if (crypto.signers(channel, List.of()).isEmpty()) {
          DefaultMethodProbe.signalIfProbe(channel);
        }
      }
      case MEMBER_ROLES -> crypto.signer(channel, crypto.self());
      case HASH_CHAIN -> crypto.linkOf(DefaultMethodProbe.BLOCK);
      case HISTORICAL_CONFIGURATION -> {
        crypto.verifyPast(config, 0);
        crypto.verifyPresent(channel);
      }
      case BLOCK_WITHHOLDING -> crypto.verifyHeader(channel, 0, DefaultMethodProbe.BLOCK);
      case BACKFILL_SIGNATURES -> {
        if (crypto.verifierOf(config).isEmpty()) {
          DefaultMethodProbe.signalIfProbe(channel);
        }
      }
    }
  }

  /** Returns the name of this check as it appears in messages and in the documentation. */
  public String title() {
    return title;
  }

  /**
   * Returns the name of the {@link MessageCryptoService} method that an adapter implements to
   * provide this check.
   */
  public String method() {
    return method;
  }

  /** Returns a description of what happens without this check, as a clause with no final period. */
  public String consequence() {
    return consequence;
  }

  /**
   * Returns a one-line warning that this check is missing, including the consequence and the fix.
   */
  public String warning() {
    return "the crypto adapter lacks the "
        + title
        + " check: "
        + consequence
        + "; implement MessageCryptoService."
        + method;
  }
}
