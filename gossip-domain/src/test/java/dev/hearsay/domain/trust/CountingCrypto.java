// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.trust;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.CertificateDates;
import dev.hearsay.domain.port.LedgerCrypto;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.SigningException;
import dev.hearsay.domain.testing.TestIdentities;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Accepts the signature and the block "good", and counts how often it was asked. */
final class CountingCrypto implements MessageCryptoService {

  static final Bytes GOOD = Bytes.utf8("good");

  int verified;
  int signed;
  int blocksVerified;
  int askedByChannel;
  boolean keyIsBroken;
  @Nullable ValidatedIdentity valid;

  @Override
  public ValidatedIdentity self() {
    return TestIdentities.peer("self", TestIdentities.ORG1);
  }

  @Override
  public Optional<PkiId> pkiIdOf(PeerIdentity identity) {
    return Optional.empty();
  }

  @Override
  public IdentityVerdict validate(PeerIdentity identity) {
    return valid != null && valid.identity().equals(identity)
        ? new IdentityVerdict.Valid(valid)
        : new IdentityVerdict.Refused(Rejection.INVALID_IDENTITY, "never valid");
  }

  @Override
  public Bytes sign(Bytes message) {
    if (keyIsBroken) {
      throw new SigningException("the key is locked", new IllegalStateException("locked"));
    }
    signed++;
    return GOOD;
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
    verified++;
    return signature.equals(GOOD);
  }

  @Override
  public boolean verifyByChannel(
      ChannelId channel, PeerIdentity author, Bytes signature, Bytes message) {
    askedByChannel++;
    return signature.equals(GOOD);
  }

  @Override
  public BlockVerdict verifyBlock(ChannelId channel, long claimedNumber, Bytes block) {
    blocksVerified++;
    return block.equals(GOOD)
        ? new BlockVerdict.Valid()
        : new BlockVerdict.Refused("not the orderers' block");
  }
}
