// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.examples.keylist;

import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.policy.Peers;
import dev.hearsay.domain.policy.Signers;
import dev.hearsay.domain.port.CertificateDates;
import dev.hearsay.domain.port.ChannelConfigurations;
import dev.hearsay.domain.port.LedgerCrypto;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.SecurityAdvisor;
import dev.hearsay.domain.port.SigningException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A crypto adapter for the gossip service that trusts lists of Ed25519 keys. Thread-safe.
 *
 * <p>An identity is one line with an organization, a Base64 public key in X.509 format, and an
 * expiration time, separated by spaces. An organization's MSP is the list of its identities, so
 * removing a line revokes a member. A block is an orderer's signature followed by the data.
 *
 * <p>Not promised: a hash chain, or policies that need roles or several signatures. An orderer's
 * key signs blocks until it is removed, even if it has expired. A lookup scans the lists, which
 * suits up to a few hundred members.
 */
public final class KeyListCrypto
    implements MessageCryptoService, SecurityAdvisor, ChannelConfigurations {
  private static final int SIGNATURE_BYTES = 64;
  private static final String MESSAGE = "message";

  private record Member(ValidatedIdentity id, PublicKey key) {}

  private record Channel(List<Member> readers, List<Member> orderers) {}

  private static final Channel UNKNOWN = new Channel(List.of(), List.of());

  private final Map<ChannelId, Channel> channels = new ConcurrentHashMap<>();
  private final ValidatedIdentity self;
  private final PrivateKey key;
  private final List<Member> local;

  /**
   * Creates the adapter of one node.
   *
   * @param identity the node's identity, whose private key is {@code key}
   * @param localList the identities of its organization, which it trusts without a channel
   * @throws IllegalArgumentException if a line is malformed, or names another organization
   */
  public KeyListCrypto(String identity, PrivateKey key, String localList) {
    this.self = parse(identity, new OrgId(identity.split(" ", 2)[0])).id();
    this.key = key;
    this.local = localList.lines().map(line -> parse(line, self.org())).toList();
    if (!signed(parse(identity, self.org()), sign(Bytes.EMPTY), MESSAGE, Bytes.EMPTY)) {
      throw new IllegalArgumentException("the private key does not belong to " + identity);
    }
  }

  private static Member parse(String line, OrgId org) {
    String[] fields = line.split(" ", -1);
    if (fields.length != 3 || !fields[0].equals(org.mspId())) {
      throw new IllegalArgumentException("expected '" + org + " KEY EXPIRY', but got: " + line);
    }
    try {
      Bytes bytes = Bytes.utf8(line);
      var pki = new PkiId(Bytes.wrap(MessageDigest.getInstance("SHA-256").digest(bytes.toArray())));
      var encoded = new X509EncodedKeySpec(Base64.getDecoder().decode(fields[1]));
      var id = new ValidatedIdentity(pki, new PeerIdentity(bytes), org, Instant.parse(fields[2]));
      return new Member(id, KeyFactory.getInstance("Ed25519").generatePublic(encoded));
    } catch (GeneralSecurityException | DateTimeException e) {
      throw new IllegalArgumentException("malformed key or expiration time in: " + line, e);
    }
  }

  // ---- Channels

  @Override
  public void accept(ChannelConfig config) {
    List<Member> readers = admitted(config.applicationOrgs(), config.rules()::mayRead);
    List<Member> orderers = admitted(config.ordererOrgs(), config.rules()::mayOrder);
    channels.put(config.channel(), new Channel(readers, orderers));
  }

  private static List<Member> admitted(List<Organization> orgs, Predicate<Signers> policy) {
    return orgs.stream()
        .flatMap(org -> org.msp().toUtf8().lines().map(line -> parse(line, org.org())))
        .filter(member -> policy.test(Peers.one(member.id().org(), member.id().identity())))
        .toList();
  }

  @Override
  public void forget(ChannelId channel) {
    channels.remove(channel);
  }

  // ---- Identities

  private Stream<Member> trusted() {
    Stream<Member> readers = channels.values().stream().flatMap(it -> it.readers().stream());
    return Stream.concat(local.stream(), readers);
  }

  private Optional<ValidatedIdentity> find(PeerIdentity identity) {
    return trusted().map(Member::id).filter(id -> id.identity().equals(identity)).findFirst();
  }

  @Override
  public ValidatedIdentity self() {
    return self;
  }

  @Override
  public IdentityVerdict validate(PeerIdentity identity) {
    return find(identity)
        .<IdentityVerdict>map(IdentityVerdict.Valid::new)
        .orElse(new IdentityVerdict.Refused(Rejection.FOREIGN_IDENTITY, "its key is not listed"));
  }

  @Override
  public Optional<PkiId> pkiIdOf(PeerIdentity identity) {
    return find(identity).map(ValidatedIdentity::pkiId);
  }

  @Override
  public Optional<OrgId> orgOf(PeerIdentity identity) {
    String line = identity.serialized().toUtf8();
    return trusted().map(it -> it.id().org()).filter(org -> line.startsWith(org + " ")).findFirst();
  }

  // ---- Messages

  @Override
  public Bytes sign(Bytes message) {
    return signature(MESSAGE, message);
  }

  @Override
  public boolean verify(ValidatedIdentity author, Bytes signature, Bytes data) {
    return trusted().anyMatch(it -> it.id().equals(author) && signed(it, signature, MESSAGE, data));
  }

  @Override
  public boolean verifyByChannel(ChannelId id, PeerIdentity author, Bytes signature, Bytes data) {
    return channels.getOrDefault(id, UNKNOWN).readers().stream()
        .anyMatch(it -> it.id().identity().equals(author) && signed(it, signature, MESSAGE, data));
  }

  // ---- Blocks

  /** Returns a block, which is valid if an orderer organization of the channel lists this key. */
  public Bytes newBlock(ChannelId channel, long number, Bytes data) {
    return Bytes.concat(List.of(signature("block " + channel + " " + number, data), data));
  }

  /** Returns the data of a block. */
  public static Bytes dataOf(Bytes block) {
    return block.slice(SIGNATURE_BYTES, block.length() - SIGNATURE_BYTES);
  }

  @Override
  public BlockVerdict verifyBlock(ChannelId channel, long number, Bytes block) {
    String purpose = "block " + channel + " " + number;
    return block.length() >= SIGNATURE_BYTES
            && channels.getOrDefault(channel, UNKNOWN).orderers().stream()
                .anyMatch(it -> signed(it, block.slice(0, SIGNATURE_BYTES), purpose, dataOf(block)))
        ? new BlockVerdict.Valid()
        : new BlockVerdict.Refused("no orderer of the channel has signed it");
  }

  // ---- Signatures. Each one covers its purpose, so a signed message cannot pass as a block.

  private Bytes signature(String purpose, Bytes data) {
    try {
      Signature signer = Signature.getInstance("Ed25519");
      signer.initSign(key);
      signer.update(Bytes.concat(List.of(Bytes.utf8(purpose + "\n"), data)).asByteBuffer());
      return Bytes.wrap(signer.sign());
    } catch (GeneralSecurityException e) {
      throw new SigningException("the private key is not an Ed25519 key", e);
    }
  }

  private static boolean signed(Member author, Bytes signature, String purpose, Bytes data) {
    try {
      Signature verifier = Signature.getInstance("Ed25519");
      verifier.initVerify(author.key());
      verifier.update(Bytes.concat(List.of(Bytes.utf8(purpose + "\n"), data)).asByteBuffer());
      return verifier.verify(signature.toArray());
    } catch (GeneralSecurityException malformed) {
      return false;
    }
  }

  // ---- This adapter has no hash chain, certificates or ledger checks.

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
}
