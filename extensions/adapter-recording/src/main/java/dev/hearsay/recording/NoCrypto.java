// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.recording;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.port.CertificateDates;
import dev.hearsay.domain.port.LedgerCrypto;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.domain.port.MessageCryptoService.IdentityVerdict;
import java.util.Optional;

/** A crypto service that supports only the methods that a subclass overrides. */
abstract class NoCrypto implements MessageCryptoService {
  @Override
  public ValidatedIdentity self() {
    throw noCrypto();
  }

  @Override
  public Optional<PkiId> pkiIdOf(PeerIdentity identity) {
    throw noCrypto();
  }

  @Override
  public IdentityVerdict validate(PeerIdentity identity) {
    throw noCrypto();
  }

  @Override
  public Bytes sign(Bytes message) {
    throw noCrypto();
  }

  @Override
  public BlockLink linkOf(Bytes block) {
    return BlockLink.UNKNOWN;
  }

  @Override
  public Optional<CertificateDates> certificateDates() {
    return Optional.empty();
  }

  @Override
  public Optional<LedgerCrypto> ledgerCrypto() {
    return Optional.empty();
  }

  @Override
  public boolean verify(ValidatedIdentity author, Bytes signature, Bytes message) {
    throw noCrypto();
  }

  @Override
  public boolean verifyByChannel(
      ChannelId channel, PeerIdentity author, Bytes signature, Bytes message) {
    throw noCrypto();
  }

  @Override
  public BlockVerdict verifyBlock(ChannelId channel, long claimedNumber, Bytes block) {
    throw noCrypto();
  }

  private static IllegalStateException noCrypto() {
    return new IllegalStateException(
        "crypto is unavailable during replay, because jobs do not run");
  }
}
