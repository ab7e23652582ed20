// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.ConnectionInfo;
import dev.hearsay.domain.policy.Signers;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.domain.port.MessageCryptoService.IdentityVerdict;
import dev.hearsay.domain.port.MessageCryptoService.SignedData;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A base class for wrappers that forwards every call to another crypto service. A subclass
 * overrides only the methods that it changes, and stays correct when a later release adds a method.
 * {@link SecurityAdvisor} and {@link ChannelConfigurations} are ports of their own, so keep passing
 * the wrapped adapter's objects for those ports.
 *
 * <p>Each method is forwarded on its own, so overriding one method does not affect the others. To
 * reject more peers, override both {@link #verifyByChannel} and {@link #isReader}. To reject more
 * blocks, override {@link #verifyBlock}, and for backfilled blocks, {@link #verifierOf}.
 */
public abstract class ForwardingCryptoService implements StrictCryptoService {

  private final MessageCryptoService delegate;

  /** Creates a service that forwards to {@code delegate}. */
  protected ForwardingCryptoService(MessageCryptoService delegate) {
    this.delegate = Objects.requireNonNull(delegate, "delegate");
  }

  /** Returns the service that this one wraps. */
  protected final MessageCryptoService delegate() {
    return delegate;
  }

  @Override
  public ValidatedIdentity self() {
    return delegate.self();
  }

  @Override
  public Bytes sign(Bytes message) {
    return delegate.sign(message);
  }

  @Override
  public Optional<CertificateDates> certificateDates() {
    return delegate.certificateDates();
  }

  /**
   * Returns this wrapper if the delegate has the port, so that a subclass intercepts those calls
   * too.
   */
  @Override
  public Optional<LedgerCrypto> ledgerCrypto() {
    return delegate.ledgerCrypto().map(port -> this);
  }

  @Override
  public Optional<PkiId> pkiIdOf(PeerIdentity identity) {
    return delegate.pkiIdOf(identity);
  }

  @Override
  public IdentityVerdict validate(PeerIdentity identity) {
    return delegate.validate(identity);
  }

  @Override
  public boolean verify(ValidatedIdentity author, Bytes signature, Bytes message) {
    return delegate.verify(author, signature, message);
  }

  @Override
  public Optional<String> nameOf(PkiId peer) {
    return delegate.nameOf(peer);
  }

  @Override
  public boolean verifyByChannel(
      ChannelId channel, PeerIdentity author, Bytes signature, Bytes message) {
    return delegate.verifyByChannel(channel, author, signature, message);
  }

  @Override
  public boolean isReader(ChannelId channel, ConnectionInfo peer) {
    return delegate.isReader(channel, peer);
  }

  @Override
  public Signers signer(ChannelId channel, ValidatedIdentity member) {
    return LedgerCrypto.of(delegate).signer(channel, member);
  }

  @Override
  public Optional<Signers> signers(ChannelId channel, List<SignedData> signatures) {
    return LedgerCrypto.of(delegate).signers(channel, signatures);
  }

  @Override
  public BlockVerdict verifyBlock(ChannelId channel, long claimedNumber, Bytes block) {
    return delegate.verifyBlock(channel, claimedNumber, block);
  }

  @Override
  public BlockVerdict verifyHeader(ChannelId channel, long claimedNumber, Bytes header) {
    return LedgerCrypto.of(delegate).verifyHeader(channel, claimedNumber, header);
  }

  @Override
  public BlockVerdict verifyContent(ChannelId channel, long claimedNumber, Bytes block) {
    return LedgerCrypto.of(delegate).verifyContent(channel, claimedNumber, block);
  }

  @Override
  public long verifiableFrom(ChannelId channel, long claimedNumber, Bytes block) {
    return delegate.verifiableFrom(channel, claimedNumber, block);
  }

  @Override
  public BlockLink linkOf(Bytes block) {
    return delegate.linkOf(block);
  }

  @Override
  public void verifyPast(ChannelConfig earlier, long last) {
    LedgerCrypto.of(delegate).verifyPast(earlier, last);
  }

  @Override
  public void verifyPresent(ChannelId channel) {
    LedgerCrypto.of(delegate).verifyPresent(channel);
  }

  @Override
  public Optional<Signers> signersUnder(ChannelConfig config, List<SignedData> signatures) {
    return LedgerCrypto.of(delegate).signersUnder(config, signatures);
  }

  @Override
  public Optional<BlockVerifier> verifierOf(ChannelConfig config) {
    return LedgerCrypto.of(delegate).verifierOf(config);
  }
}
