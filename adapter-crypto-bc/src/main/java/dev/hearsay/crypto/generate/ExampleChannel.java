// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.generate;

import static dev.hearsay.crypto.generate.KeyAlgorithm.P256;

import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.crypto.block.ConfigUpdateMaker;
import dev.hearsay.crypto.generate.GeneratedNetwork.Member;
import dev.hearsay.crypto.msp.ChannelOrganizations;
import dev.hearsay.crypto.msp.MspConfigCodec;
import dev.hearsay.crypto.msp.MspPart;
import dev.hearsay.crypto.msp.SigningIdentity;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.crypto.x509.Certificate;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.config.ChannelLevel;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.wire.SerializedBlocks;
import dev.hearsay.wire.common.Envelope;
import dev.hearsay.wire.config.ConfigBlocks;
import dev.hearsay.wire.config.ConfigUpdates;
import dev.hearsay.wire.config.GenesisBlocks;
import dev.hearsay.wire.config.NewChannel;
import dev.hearsay.wire.config.OrdererSettings;
import dev.hearsay.wire.der.PemFile;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A channel of an {@link ExampleNetwork}, with its genesis block and its administrators. Each
 * change returns an update that the administrators have signed. The channel's writer puts the
 * update into its next block:
 *
 * <pre>{@code
 * log.publish(log.height(), orderer.configuring(channel.revoke("Org1MSP", 1)).serialized());
 * }</pre>
 *
 * <p>Each update builds on the previous one, so publish all of them, in order. A change that throws
 * has no effect. Not thread-safe.
 */
public final class ExampleChannel {
  private final SecureRandom random = new SecureRandom();
  private final ChannelId name;
  private final GeneratedNetwork keys;
  private final Ordering ordering;
  private final Bytes genesis;

  /** The orderer organization, whose last node is the current orderer. */
  private GeneratedNetwork.Organization orderers;

  private NewChannel current;

  /** A block with the latest configuration. It is not part of any writer's chain. */
  private Bytes latest;

  /**
   * How a channel's blocks are created.
   *
   * @param submit receives each update request, and throws if an orderer does not accept it
   */
  @InternalApi
  public record Ordering(
      Endpoint endpoint,
      OrdererSettings settings,
      SignatureProvider signatures,
      Consumer<Bytes> submit) {}

  /** Creates a channel, whose orderer is the only node of the first orderer organization. */
  @InternalApi
  public ExampleChannel(
      ChannelId name, GeneratedNetwork keys, List<Organization> members, Ordering ordering) {
    this.name = name;
    this.keys = keys;
    this.ordering = ordering;
    this.orderers = keys.ordererOrganizations().getFirst();
    this.current = describe(members, orderers.inChannel(List.of()), orderers);
    Bytes nonce = Bytes.utf8(UUID.randomUUID().toString());
    var hash = ordering.signatures().hash();
    this.genesis = GenesisBlocks.write(current, ordering.settings(), Instant.now(), nonce, hash);
    this.latest = genesis;
  }

  /** Returns the genesis block. An embedded node reads it from a file. */
  public Bytes genesisBlock() {
    return genesis;
  }

  /**
   * Returns the configuration in the genesis block, to pass to {@code GossipService.follow}. The
   * node then validates and applies the updates itself.
   */
  public ChannelConfig config() {
    return ConfigBlocks.read(genesis).orElseThrow();
  }

  /**
   * Returns a new source of blocks that has the current orderer's key. It starts at block 1, unless
   * you call {@link BlockMaker#after(Bytes)}.
   */
  public BlockMaker orderer() {
    return new BlockMaker(name, signer(orderers, orderers.nodes().getLast()), random)
        .after(genesis);
  }

  /**
   * Returns the current orderer's directory, for a writer that calls {@link BlockMaker#open(String,
   * Path, Path)} with the MSP ID {@code OrdererMSP}.
   */
  public Path ordererDirectory() {
    return orderers.nodes().getLast().directory();
  }

  // ---- Changes

  /**
   * Returns the update that adds one of the network's organizations, without any earlier
   * revocations. Its peers join with the block that contains this update, whose configuration
   * {@link ConfigBlocks#read} returns.
   *
   * @param anchorPeers the {@code host:port} addresses of the organization's anchor peers
   * @throws IllegalArgumentException if the network has no such organization, or the channel
   *     already has it
   */
  public Bytes add(String mspId, String... anchorPeers) {
    List<Endpoint> anchors = Stream.of(anchorPeers).map(Endpoint::parse).toList();
    return update(members -> members.add(keys.peerOrganization(mspId).inChannel(anchors)));
  }

  /**
   * Returns the update that removes an organization.
   *
   * @throws IllegalArgumentException if the channel has no such organization, or no other one
   */
  public Bytes remove(String mspId) {
    return update(members -> members.remove(member(mspId)));
  }

  /**
   * Returns the update that revokes a peer's certificate.
   *
   * @param index the peer's number within its organization, as in {@link ExampleNetwork#peer}
   * @throws IllegalArgumentException if the channel has no such organization, or the organization
   *     has no such peer
   */
  public Bytes revoke(String mspId, int index) {
    Organization before = member(mspId);
    Organization after = revoking(before, keys.peerOrganization(mspId), keys.peer(mspId, index));
    return update(members -> members.set(members.indexOf(before), after));
  }

  /**
   * Issues new keys and certificates to the orderer, and returns the update that revokes its old
   * certificate. The old key signs the block with this update, and peers reject any later block
   * that it signs. Continue with {@code channel.orderer().after(block)}.
   */
  public Bytes replaceOrderer() {
    var plan = OrganizationPlan.of(orderers.plan().mspId(), orderers.nodes().size() + 1);
    var settings = new GeneratorSettings(keys.folder(), List.of(), List.of(plan), P256, List.of());
    var generator = new CryptoGenerator(Clock.systemUTC());
    var _ = generator.extend(settings, P256.algorithm(), NodeHosts.NONE, _ -> Optional.empty());
    var extended = generator.open(settings, P256.algorithm()).ordererOrganizations().getFirst();

    Organization before = current.orderers().getFirst().organization();
    Organization revoked = revoking(before, orderers, orderers.nodes().getLast());
    Bytes update = updateTo(describe(current.members(), revoked, extended));
    orderers = extended;
    return update;
  }

  /** Returns whether an organization is in the channel after the last update. */
  @InternalApi
  public boolean hasMember(String mspId) {
    return current.members().stream().anyMatch(member -> member.org().mspId().equals(mspId));
  }

  private Organization member(String mspId) {
    return current.members().stream()
        .filter(member -> member.org().mspId().equals(mspId))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException(mspId + " is not in channel " + name));
  }

  private static Organization revoking(
      Organization member, GeneratedNetwork.Organization issuer, Member node) {
    Certificate certificate =
        Certificate.parsePem(PemFile.read(CryptoGenerator.enrollmentFile(node))).orElseThrow();
    CertificateAuthority authority = issuer.authorities().identities();
    Bytes crl = authority.revocationList(List.of(certificate.serial()), certificate.notBefore());
    var msp = MspConfigCodec.decode(member.org().mspId(), member.msp()).orElseThrow();
    Bytes encoded = MspConfigCodec.encode(msp.withRevocations(new MspPart(node.name(), crl)));
    return new Organization(member.org(), encoded, member.anchors(), member.tlsCertificates());
  }

  private NewChannel describe(
      List<Organization> members, Organization ordererOrg, GeneratedNetwork.Organization files) {
    Bytes certificate = PemFile.read(files.nodes().getLast().tlsFolder().resolve("server.crt"));
    var nodes = List.of(new NewChannel.Orderer(ordering.endpoint(), certificate));
    ChannelLevel level = ChannelOrganizations.requiredLevel(files.mspFolder());
    return new NewChannel(
        name, level, members, List.of(new NewChannel.Ordering(ordererOrg, nodes)));
  }

  private Bytes update(Consumer<List<Organization>> change) {
    List<Organization> members = new ArrayList<>(current.members());
    change.accept(members);
    return updateTo(new NewChannel(name, current.level(), members, current.orderers()));
  }

  /** Has all current administrators sign the difference from the current configuration. */
  private Bytes updateTo(NewChannel next) {
    var members = current.members().stream().map(each -> keys.peerOrganization(each.org().mspId()));
    var admins = Stream.concat(members, Stream.of(orderers)).map(org -> signer(org, org.admin()));
    var root = GenesisBlocks.channelGroup(next, ordering.settings(), ordering.signatures().hash());
    Envelope request =
        new ConfigUpdateMaker(admins.toList(), random).update(latest, _ -> root.toBuilder());
    ordering.submit().accept(Bytes.wrap(request.toByteArray()));
    current = next;
    latest = orderer().configuring(ConfigUpdates.apply(latest, request)).serialized();
    return SerializedBlocks.transactionsOrNone(latest).getFirst();
  }

  private SigningIdentity signer(GeneratedNetwork.Organization organization, Member member) {
    return SigningIdentity.open(
        member.mspFolder(), organization.plan().mspId(), ordering.signatures(), Instant.now());
  }
}
