// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.base.AdapterException;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.ConnectionInfo;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.ForwardingCryptoService;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.domain.port.MessageCryptoService.IdentityVerdict;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A crypto adapter whose verifications reject their input if they fail. Gossip repeats its messages
 * and pulls missing blocks, so the node recovers when the adapter does. The other methods have no
 * safe result, and throw as in {@link GuardedCrypto}. Thread-safe.
 */
final class FailClosedCrypto extends ForwardingCryptoService {
  private static final String REJECTS = "the node rejects what it cannot verify";

  /** A peer may see this text, so it omits the adapter's message. */
  private static final String DETAIL = "the local crypto adapter failed";

  private static final IdentityVerdict UNVERIFIED_IDENTITY =
      new IdentityVerdict.Refused(Rejection.OVERLOADED, DETAIL);
  private static final BlockVerdict UNVERIFIED_BLOCK = new BlockVerdict.Refused(DETAIL);

  private final AdapterFailures failures;

  FailClosedCrypto(MessageCryptoService adapter, AdapterFailures failures) {
    super(new GuardedCrypto(adapter));
    this.failures = failures;
  }

  @Override
  public IdentityVerdict validate(PeerIdentity identity) {
    return orElse("validate", () -> super.validate(identity), UNVERIFIED_IDENTITY, REJECTS);
  }

  @Override
  public boolean verify(ValidatedIdentity author, Bytes signature, Bytes message) {
    return orElse("verify", () -> super.verify(author, signature, message), false, REJECTS);
  }

  @Override
  public boolean verifyByChannel(
      ChannelId channel, PeerIdentity author, Bytes signature, Bytes message) {
    return orElse(
        "verifyByChannel",
        () -> super.verifyByChannel(channel, author, signature, message),
        false,
        REJECTS);
  }

  @Override
  public boolean isReader(ChannelId channel, ConnectionInfo peer) {
    return orElse("isReader", () -> super.isReader(channel, peer), false, REJECTS);
  }

  @Override
  public BlockVerdict verifyBlock(ChannelId channel, long claimedNumber, Bytes block) {
    return orElse(
        "verifyBlock",
        () -> super.verifyBlock(channel, claimedNumber, block),
        UNVERIFIED_BLOCK,
        REJECTS);
  }

  @Override
  public long verifiableFrom(ChannelId channel, long claimedNumber, Bytes block) {
    return orElse(
        "verifiableFrom",
        () -> super.verifiableFrom(channel, claimedNumber, block),
        0L,
        "an early block counts as invalid");
  }

  @Override
  public Optional<String> nameOf(PkiId peer) {
    return orElse(
        "nameOf", () -> super.nameOf(peer), Optional.empty(), "the log omits a peer's name");
  }

  private <T> T orElse(String method, Supplier<T> call, T fallback, String consequence) {
    try {
      return call.get();
    } catch (AdapterException failure) {
      failures.report(method, failure, consequence);
      return fallback;
    }
  }
}
