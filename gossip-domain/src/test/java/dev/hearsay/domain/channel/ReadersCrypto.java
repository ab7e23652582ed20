// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.port.CertificateDates;
import dev.hearsay.domain.port.LedgerCrypto;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.testing.FakeCrypto;
import dev.hearsay.domain.testing.TestIdentities;
import java.util.Optional;
import java.util.Set;

/** {@link FakeCrypto} with a readers rule: every peer may read that is not excluded. */
final class ReadersCrypto implements MessageCryptoService {

  private final FakeCrypto delegate;
  private final Set<PkiId> excludedReaders;
  int readerChecks;

  ReadersCrypto(ValidatedIdentity self, Set<PkiId> excludedReaders) {
    this.delegate =
        new FakeCrypto(self, TestIdentities.ORG1, TestIdentities.ORG2, TestIdentities.ORG3);
    this.excludedReaders = excludedReaders;
  }

  @Override
  public boolean verifyByChannel(
      ChannelId channel, PeerIdentity author, Bytes signature, Bytes message) {
    readerChecks++;
    ValidatedIdentity reader =
        delegate.validate(author) instanceof IdentityVerdict.Valid valid
            ? valid.identity()
            : self();
    return !excludedReaders.contains(reader.pkiId()) && delegate.verify(reader, signature, message);
  }

  @Override
  public ValidatedIdentity self() {
    return delegate.self();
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
  public Bytes sign(Bytes message) {
    return delegate.sign(message);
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
    return delegate.verify(author, signature, message);
  }

  @Override
  public BlockVerdict verifyBlock(ChannelId channel, long claimedNumber, Bytes block) {
    return delegate.verifyBlock(channel, claimedNumber, block);
  }
}
