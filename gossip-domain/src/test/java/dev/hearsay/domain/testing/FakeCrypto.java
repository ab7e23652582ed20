// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.testing;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.CertificateDates;
import dev.hearsay.domain.port.LedgerCrypto;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.SigningException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Crypto without keys. It reads the identities of {@link TestIdentities}; a signature is a text
 * with the name of the author and the message; a valid block begins with its number and channel.
 * Everybody may read every channel.
 *
 * <p>A block may need a configuration that must be {@link #reach reached} before.
 */
public final class FakeCrypto implements MessageCryptoService {

  private static final String UNDER = " under ";

  private final ValidatedIdentity self;
  private final List<OrgId> trusted;
  private int validations;
  private boolean keyIsLocked;
  private long ledgerHeight;

  /** Signs as {@code self}, and accepts identities of the {@code trusted} organizations. */
  public FakeCrypto(ValidatedIdentity self, OrgId... trusted) {
    this.self = self;
    this.trusted = List.of(trusted);
  }

  /** The signature of {@code author} over {@code message}. */
  public static Bytes signature(PkiId author, Bytes message) {
    return Bytes.utf8("signed by " + author.value().toUtf8().trim() + ": " + message.toUtf8());
  }

  /** A valid block; it stays valid whatever is appended. */
  public static Bytes block(ChannelId channel, long number) {
    return Bytes.utf8("block " + Long.toUnsignedString(number) + " of " + channel + ".");
  }

  /** A block that is valid once the ledger has the block with a configuration. */
  public static Bytes blockUnder(long configuration, ChannelId channel, long number) {
    return Bytes.utf8(block(channel, number).toUtf8() + UNDER + configuration);
  }

  /** The configurations below this height are known. */
  public void reach(long height) {
    ledgerHeight = height;
  }

  /** How many identities were validated so far. */
  public int validations() {
    return validations;
  }

  /** While the key is locked, signing fails. */
  public void lockKey(boolean locked) {
    keyIsLocked = locked;
  }

  @Override
  public ValidatedIdentity self() {
    return self;
  }

  @Override
  public Optional<PkiId> pkiIdOf(PeerIdentity identity) {
    return read(identity).map(ValidatedIdentity::pkiId);
  }

  @Override
  public IdentityVerdict validate(PeerIdentity identity) {
    validations++;
    Optional<ValidatedIdentity> read = read(identity);
    if (read.isEmpty()) {
      return new IdentityVerdict.Refused(Rejection.INVALID_IDENTITY, "malformed");
    }
    return trusted.contains(read.get().org())
        ? new IdentityVerdict.Valid(read.get())
        : new IdentityVerdict.Refused(
            Rejection.FOREIGN_IDENTITY, "not trusted: " + read.get().org());
  }

  @Override
  public Bytes sign(Bytes message) {
    if (keyIsLocked) {
      throw new SigningException("the key is locked", new IllegalStateException("locked"));
    }
    return signature(self.pkiId(), message);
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
    return signature.equals(signature(author.pkiId(), message));
  }

  @Override
  public boolean verifyByChannel(
      ChannelId channel, PeerIdentity author, Bytes signature, Bytes message) {
    return read(author).filter(reader -> verify(reader, signature, message)).isPresent();
  }

  @Override
  public BlockVerdict verifyBlock(ChannelId channel, long claimedNumber, Bytes block) {
    if (!block.toUtf8().startsWith(block(channel, claimedNumber).toUtf8())) {
      return new BlockVerdict.Refused("another block than claimed");
    }
    return verifiableFrom(channel, claimedNumber, block) <= ledgerHeight
        ? new BlockVerdict.Valid()
        : new BlockVerdict.Refused("its configuration is not known");
  }

  @Override
  public long verifiableFrom(ChannelId channel, long claimedNumber, Bytes block) {
    String text = block.toUtf8();
    int position = text.indexOf(UNDER);
    return position < 0 ? 0 : Long.parseLong(text.substring(position + UNDER.length())) + 1;
  }

  /**
   * A block with hashes: each is the name of a chain and the number.
   *
   * @param chain the chain to which it belongs
   * @param previous the chain to which the block before it belongs
   */
  public static Bytes linkedBlock(ChannelId channel, long number, String chain, String previous) {
    return blockWith(channel, number, chain + number, previous + (number - 1));
  }

  /** A block with these hashes. */
  public static Bytes blockWith(ChannelId channel, long number, String hash, String previousHash) {
    return Bytes.utf8(block(channel, number).toUtf8() + "|" + hash + "|" + previousHash);
  }

  @Override
  public BlockLink linkOf(Bytes block) {
    String[] parts = block.toUtf8().split("\\|", -1);
    return parts.length == 3
        ? new BlockLink(Bytes.utf8(parts[1]), Bytes.utf8(parts[2]))
        : BlockLink.UNKNOWN;
  }

  private static Optional<ValidatedIdentity> read(PeerIdentity identity) {
    String[] parts = identity.serialized().toUtf8().split("\\|", -1);
    return parts.length == 3
        ? Optional.of(TestIdentities.peer(parts[1], new OrgId(parts[0]), Instant.parse(parts[2])))
        : Optional.empty();
  }
}
