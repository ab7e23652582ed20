// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.crypto;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.Sha256;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Issues and revokes the identities of one simulation, and computes all signatures: a signature is
 * a SHA-256 hash over a secret of its author and the message.
 *
 * <p>Thread-safe. Nothing is random: authorities of the same name issue the same identities, which
 * make the same signatures. Memory grows with every identity, and by a header with every block.
 */
public final class KeylessAuthority {

  static final int SIGNATURE_LENGTH = 32;

  private static final int HASH_LENGTH = 32;
  private static final Bytes NO_HASH = Bytes.wrap(new byte[HASH_LENGTH]);
  private static final Bytes PREVIOUS = Bytes.utf8("previous ");

  /** The signer of the blocks that are valid under every configuration. */
  static final PeerIdentity ORDERERS = new PeerIdentity(Bytes.utf8("orderers"));

  private final Bytes secret;
  private final Map<PeerIdentity, Bytes> secrets = new ConcurrentHashMap<>();
  private final Map<PeerIdentity, KeylessIdentity> issued = new ConcurrentHashMap<>();
  private final Set<PeerIdentity> revoked = Collections.newSetFromMap(new ConcurrentHashMap<>());
  private final Set<PeerIdentity> administrators =
      Collections.newSetFromMap(new ConcurrentHashMap<>());

  /** Who signed each header. A signature covers the data, so it cannot prove a header alone. */
  private final Map<Bytes, PeerIdentity> headers = new ConcurrentHashMap<>();

  private final Map<OrgId, Integer> cas = new ConcurrentHashMap<>();

  /** An authority whose secrets follow from {@code name}. */
  public KeylessAuthority(String name) {
    this.secret = sha256(Bytes.utf8("authority"), Bytes.utf8(name));
  }

  // ---- identities

  /**
   * Issues an identity by the present CA of its organization. The same arguments give the same
   * identity again, as long as the CA is the same.
   *
   * @param org the organization
   * @param name tells identities of one organization apart
   * @param notAfter when it expires; {@link Instant#MAX} for never
   * @throws IllegalArgumentException if a name has a line break
   */
  public ValidatedIdentity newIdentity(OrgId org, String name, Instant notAfter) {
    KeylessIdentity identity = KeylessIdentity.of(org, name, caOf(org), notAfter);
    issued.put(identity.validated().identity(), identity);
    return identity.validated();
  }

  /** Issues the identity of an organization's administrator. All other identities are peers. */
  public ValidatedIdentity newAdministrator(OrgId org) {
    ValidatedIdentity administrator = newIdentity(org, "administrator", Instant.MAX);
    administrators.add(administrator.identity());
    return administrator;
  }

  boolean isAdministrator(PeerIdentity identity) {
    return administrators.contains(identity);
  }

  /** Revokes an identity: from now on every node rejects it. */
  public void revoke(PeerIdentity identity) {
    revoked.add(identity);
  }

  /**
   * Replaces the CA of an organization. Nodes trust identities of the former one until they accept
   * a channel configuration with the new {@link #mspOf}.
   */
  public void changeCa(OrgId org) {
    cas.merge(org, KeylessIdentity.FIRST_CA + 1, (former, ignored) -> former + 1);
  }

  /** The MSP of an organization for channel configurations: it trusts only the present CA. */
  public Bytes mspOf(OrgId org) {
    return new KeylessMsp(caOf(org)).serialized();
  }

  private int caOf(OrgId org) {
    return cas.getOrDefault(org, KeylessIdentity.FIRST_CA);
  }

  /** Reads an identity, issued or not; empty if it has another format. */
  Optional<KeylessIdentity> read(PeerIdentity identity) {
    return Optional.ofNullable(issued.get(identity)).or(() -> KeylessIdentity.parse(identity));
  }

  boolean hasIssued(PeerIdentity identity) {
    return issued.containsKey(identity);
  }

  boolean hasRevoked(PeerIdentity identity) {
    return revoked.contains(identity);
  }

  // ---- signatures and blocks

  Bytes signature(PeerIdentity author, Bytes message) {
    Bytes key = secrets.computeIfAbsent(author, identity -> sha256(secret, identity.serialized()));
    return sha256(key, message);
  }

  /** A block as the orderers of {@code channel} sign it. */
  public Bytes newBlock(ChannelId channel, long number, Bytes data) {
    return signBlock(ORDERERS, channel, number, data);
  }

  private Bytes signBlock(PeerIdentity signer, ChannelId channel, long number, Bytes data) {
    Bytes body = concat(blockHeader(channel, number), data);
    Bytes block = concat(signature(signer, body), body);
    headers.put(headerOf(block).compact(), signer);
    return block;
  }

  /**
   * A block that contains the hash of the previous one. Others have no hashes, so nobody checks
   * whether they continue each other.
   *
   * @param previous the previous block, with or without hashes; empty if there is none
   */
  public Bytes newBlock(ChannelId channel, long number, Bytes previous, Bytes data) {
    return newBlock(channel, number, concat(concat(PREVIOUS, hashOf(previous)), data));
  }

  /**
   * A block that {@link KeylessBlockFormat} reads. It is valid only under a configuration that lets
   * its orderer organization sign blocks.
   *
   * @param previous the previous block; empty if there is none
   * @param lastConfiguration the number of the last configuration block, which may be this one
   * @param data a {@link KeylessTransaction}, or any other bytes
   */
  public Bytes newOrderedBlock(
      ChannelId channel,
      long number,
      Bytes previous,
      OrgId orderer,
      long lastConfiguration,
      Bytes data) {
    Bytes link = concat(PREVIOUS, hashOf(previous));
    Bytes origin = KeylessBlock.originLine(orderer, lastConfiguration);
    return signBlock(orderersOf(orderer), channel, number, concat(concat(link, origin), data));
  }

  /** The signer of an organization's blocks. */
  static PeerIdentity orderersOf(OrgId org) {
    return new PeerIdentity(Bytes.utf8("orderers of " + org.mspId()));
  }

  /** The hashes of a block; unknown if it was made without the previous one. */
  public static BlockLink linkOf(Bytes block) {
    int position = endOfNumber(block);
    int hash = position + PREVIOUS.length();
    return block.length() >= hash + HASH_LENGTH
            && block.slice(position, PREVIOUS.length()).equals(PREVIOUS)
        ? new BlockLink(hashOf(block), block.slice(hash, HASH_LENGTH))
        : BlockLink.UNKNOWN;
  }

  private static int endOfNumber(Bytes block) {
    int newLines = 0;
    int position = Math.min(SIGNATURE_LENGTH, block.length());
    while (newLines < 2 && position < block.length()) {
      newLines += block.at(position) == '\n' ? 1 : 0;
      position++;
    }
    return position;
  }

  /** A block without its transactions. Its hashes are known if those of the block are. */
  public static Bytes headerOf(Bytes block) {
    int hashes = linkOf(block).isKnown() ? PREVIOUS.length() + HASH_LENGTH : 0;
    return block.slice(0, endOfNumber(block) + hashes);
  }

  /** The signature, which depends on the whole block. */
  private static Bytes hashOf(Bytes block) {
    return block.length() < HASH_LENGTH ? NO_HASH : block.slice(0, HASH_LENGTH);
  }

  /** Whether {@code signer} signed {@code block} as the block of that channel and number. */
  boolean isBlock(PeerIdentity signer, ChannelId channel, long number, Bytes block) {
    if (!startsAs(channel, number, block)) {
      return false;
    }
    Bytes body = block.slice(SIGNATURE_LENGTH, block.length() - SIGNATURE_LENGTH);
    return block.slice(0, SIGNATURE_LENGTH).equals(signature(signer, body));
  }

  /** Like {@link #isBlock}, for the header of a block that this instance has signed. */
  boolean isHeader(PeerIdentity signer, ChannelId channel, long number, Bytes header) {
    return startsAs(channel, number, header) && signer.equals(headers.get(header));
  }

  private static boolean startsAs(ChannelId channel, long number, Bytes block) {
    Bytes header = blockHeader(channel, number);
    return block.length() >= SIGNATURE_LENGTH + header.length()
        && block.slice(SIGNATURE_LENGTH, header.length()).equals(header);
  }

  private static Bytes blockHeader(ChannelId channel, long number) {
    return concat(channel.name(), Bytes.utf8("\nblock " + Long.toUnsignedString(number) + "\n"));
  }

  private static Bytes concat(Bytes first, Bytes second) {
    byte[] both = new byte[first.length() + second.length()];
    first.asByteBuffer().get(both, 0, first.length());
    second.asByteBuffer().get(both, first.length(), second.length());
    return Bytes.wrap(both);
  }

  static Bytes sha256(Bytes prefix, Bytes message) {
    MessageDigest digest = Sha256.digest();
    digest.update(prefix.asByteBuffer());
    digest.update(message.asByteBuffer());
    return Bytes.wrap(digest.digest());
  }
}
