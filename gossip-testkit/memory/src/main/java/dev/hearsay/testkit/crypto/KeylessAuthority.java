// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.crypto;

import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.Sha256;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.domain.provider.CryptoAdapter;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Issues and revokes the identities in one simulation, and computes all signatures. A signature is
 * a SHA-256 hash of the author's secret and the message.
 *
 * <p>This class is thread-safe and deterministic: authorities with the same name issue the same
 * identities, which produce the same signatures. Memory use grows over time, because the authority
 * retains every identity and the header of every block.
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

  /**
   * The signer of each block header. The signer is recorded here because a signature also covers
   * the block's data and therefore cannot be verified from the header alone.
   */
  private final Map<Bytes, PeerIdentity> headers = new ConcurrentHashMap<>();

  /**
   * The ordered blocks by hash. Comparing a copy with its original is much cheaper than hashing it.
   */
  private final Map<Bytes, Bytes> originals = new ConcurrentHashMap<>();

  private final Map<OrgId, Integer> cas = new ConcurrentHashMap<>();

  /** Creates an authority whose secrets are derived from {@code name}. */
  public KeylessAuthority(String name) {
    this.secret = sha256(Bytes.utf8("authority"), Bytes.utf8(name));
  }

  // ---- identities

  /**
   * Issues an identity from the organization's current CA. The same arguments produce the same
   * identity as long as the CA has not changed.
   *
   * @param org the organization
   * @param name distinguishes identities within an organization
   * @param notAfter the expiration time, or {@link Instant#MAX} for an identity that never expires
   * @throws IllegalArgumentException if a name contains a line break
   */
  public ValidatedIdentity newIdentity(OrgId org, String name, Instant notAfter) {
    KeylessIdentity identity = KeylessIdentity.of(org, name, caOf(org), notAfter);
    issued.put(identity.validated().identity(), identity);
    return identity.validated();
  }

  /**
   * Creates the crypto adapter of a node whose identity never expires. The node trusts its own
   * organization, and the organizations in the channels that it joins.
   *
   * @param name distinguishes nodes within an organization
   */
  public CryptoAdapter newCrypto(OrgId org, String name) {
    return CryptoAdapter.of(new KeylessCrypto(this, newIdentity(org, name, Instant.MAX), Set.of()));
  }

  /**
   * Returns the configuration of a channel that accepts the blocks of {@link #newBlock}. The
   * channel has no anchor peers, so introduce nodes of different organizations with {@code
   * GossipService.connect} and a {@code Seed.Anchor}.
   */
  public ChannelConfig newChannel(ChannelId channel, OrgId... members) {
    List<Organization> orderers = List.of(organization(new OrgId("OrdererMSP")));
    return new ChannelConfig(
        channel, /* sequence= */ 1, Stream.of(members).map(this::organization).toList(), orderers);
  }

  private Organization organization(OrgId org) {
    return new Organization(org, mspOf(org), List.of(), List.of());
  }

  /**
   * Issues an identity for an organization's administrator. All other identities belong to peers.
   */
  public ValidatedIdentity newAdministrator(OrgId org) {
    ValidatedIdentity administrator = newIdentity(org, "administrator", Instant.MAX);
    administrators.add(administrator.identity());
    return administrator;
  }

  boolean isAdministrator(PeerIdentity identity) {
    return administrators.contains(identity);
  }

  /** Revokes an identity, so that every node rejects it from now on. */
  public void revoke(PeerIdentity identity) {
    revoked.add(identity);
  }

  /**
   * Replaces an organization's CA. Nodes keep trusting identities from the previous CA until they
   * accept a channel configuration that contains the new MSP returned by {@link #mspOf}.
   */
  public void changeCa(OrgId org) {
    cas.merge(org, KeylessIdentity.FIRST_CA + 1, (former, _) -> former + 1);
  }

  /**
   * Returns an organization's MSP for use in channel configurations. The MSP trusts only the
   * organization's current CA.
   */
  public Bytes mspOf(OrgId org) {
    return new KeylessMsp(caOf(org)).serialized();
  }

  private int caOf(OrgId org) {
    return cas.getOrDefault(org, KeylessIdentity.FIRST_CA);
  }

  /**
   * Parses an identity, whether or not this authority issued it. Returns empty if the identity is
   * not in the keyless format.
   */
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

  /** Creates a block signed by the orderers of {@code channel}. */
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
   * Creates a block that contains the hash of the previous block. Blocks created without a previous
   * block have no hashes, so nodes do not check that they form a chain.
   *
   * @param previous the previous block, with or without hashes, or empty if there is none
   */
  public Bytes newBlock(ChannelId channel, long number, Bytes previous, Bytes data) {
    return newBlock(channel, number, concat(PREVIOUS, hashOf(previous), data));
  }

  /**
   * Creates a block that {@link KeylessBlockFormat} can read. The block is valid only under a
   * configuration that allows the given orderer organization to sign blocks.
   *
   * @param previous the previous block, or empty if there is none
   * @param lastConfiguration the number of the last configuration block, which may be this block
   * @param data a {@link KeylessTransaction} or arbitrary bytes
   */
  public Bytes newOrderedBlock(
      ChannelId channel,
      long number,
      Bytes previous,
      OrgId orderer,
      long lastConfiguration,
      Bytes data) {
    Bytes link = concat(PREVIOUS, hashOf(previous));
    Bytes origin = KeylessBlock.metadataAndOrigin(orderer, lastConfiguration);
    PeerIdentity signer = orderersOf(orderer);
    Bytes block =
        withSignature(signer, signBlock(signer, channel, number, concat(link, origin, data)));
    originals.put(hashOf(block), block);
    return block;
  }

  private Bytes withSignature(PeerIdentity signer, Bytes orderedBlock) {
    return KeylessBlock.withMetadata(orderedBlock, signature(signer, hashOf(orderedBlock)).toHex());
  }

  /** Returns the identity that signs an organization's blocks. */
  static PeerIdentity orderersOf(OrgId org) {
    return new PeerIdentity(Bytes.utf8("orderers of " + org.mspId()));
  }

  /**
   * Returns a block's hashes. They are unknown if the block was created without a previous block.
   */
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

  /**
   * Returns a block without its transactions. The header keeps the block's hashes, if it has any.
   */
  public static Bytes headerOf(Bytes block) {
    int hashes = linkOf(block).isKnown() ? PREVIOUS.length() + HASH_LENGTH : 0;
    return block.slice(0, endOfNumber(block) + hashes);
  }

  /** Returns the data that was passed to {@link #newBlock}. */
  public static Bytes dataOf(Bytes block) {
    int start = headerOf(block).length();
    return block.slice(start, block.length() - start);
  }

  /** Returns the block's hash, which is a signature of everything except the metadata. */
  private static Bytes hashOf(Bytes block) {
    return block.length() < HASH_LENGTH ? NO_HASH : block.slice(0, HASH_LENGTH);
  }

  /** Returns whether {@code signer} signed {@code block} for the given channel and block number. */
  boolean isBlock(PeerIdentity signer, ChannelId channel, long number, Bytes block) {
    if (block.equals(originals.get(hashOf(block)))) {
      return isHeader(signer, channel, number, headerOf(block));
    }
    return matchesHash(signer, channel, number, block)
        && (signer.equals(ORDERERS) || block.equals(withSignature(signer, block)));
  }

  private boolean matchesHash(PeerIdentity signer, ChannelId channel, long number, Bytes block) {
    if (!startsAs(channel, number, block)) {
      return false;
    }
    Bytes hashed = signer.equals(ORDERERS) ? block : KeylessBlock.withMetadata(block, "");
    Bytes body = hashed.slice(SIGNATURE_LENGTH, hashed.length() - SIGNATURE_LENGTH);
    return hashOf(block).equals(signature(signer, body));
  }

  /** Returns whether a block is as this instance created it, apart from its metadata. */
  boolean isIntact(ChannelId channel, long number, Bytes block) {
    PeerIdentity signer = headers.get(headerOf(block));
    return signer != null && matchesHash(signer, channel, number, block);
  }

  /**
   * Performs the same check as {@link #isBlock}, given only the header of a block that this
   * instance signed.
   */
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

  private static Bytes concat(Bytes... pieces) {
    return Bytes.concat(List.of(pieces));
  }

  static Bytes sha256(Bytes prefix, Bytes message) {
    MessageDigest digest = Sha256.digest();
    digest.update(prefix.asByteBuffer());
    digest.update(message.asByteBuffer());
    return Bytes.wrap(digest.digest());
  }
}
