// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.it;

import dev.hearsay.crypto.generate.CertificateRequest;
import dev.hearsay.crypto.generate.GeneratedNetwork.Member;
import dev.hearsay.crypto.msp.Role;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.fixtures.SampleNetwork;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

/** The node under test and the peers that connect to it, with valid and invalid keys. */
final class TestPeers {
  private static final Duration FOUR_MINUTES = Duration.ofMinutes(4);

  private final SignatureProvider provider;
  private final SampleNetwork network;
  private final Instant now = Instant.now();

  TestPeers(Path folder, SignatureProvider provider) {
    this.provider = provider;
    this.network = new SampleNetwork(folder, 5, 1);
    BigInteger revoked = SampleNetwork.certificate(network.peer(3)).serial();
    network.revoke("Org1MSP", revoked, node().mspFolder());
  }

  /** The keys of the node under test. */
  Member node() {
    return network.peer(0);
  }

  /** A peer of the same organization that sends valid messages. */
  SigningPeer valid() {
    return org1Member(network.peer(1));
  }

  /** A peer of the same organization that sends invalid messages. */
  SigningPeer misbehaving() {
    return org1Member(network.peer(2));
  }

  /** A peer of the same organization with a revoked certificate. */
  SigningPeer revoked() {
    return org1Member(network.peer(3));
  }

  /** A peer with the keys of the node under test. */
  SigningPeer copyOfNode() {
    return org1Member(node());
  }

  private SigningPeer org1Member(Member member) {
    return SigningPeer.of(member, "Org1MSP", provider, now);
  }

  /** A peer of an organization that the node does not trust. */
  SigningPeer ofOtherOrganization() {
    return SigningPeer.of(network.secondOrgPeer(), "Org2MSP", provider, now);
  }

  /** A peer that claims to belong to Org1, with a certificate of another organization. */
  SigningPeer ofForeignAuthority() {
    return SigningPeer.of(network.secondOrgPeer(), "Org1MSP", provider, now);
  }

  /** A peer of the same organization whose certificate expired a minute ago. */
  SigningPeer expired() {
    Member peer = network.peer(4);
    Instant expiry = now.minus(Duration.ofMinutes(1));
    CertificateRequest request =
        CertificateRequest.member(
            "expired.org1",
            Role.PEER,
            SampleNetwork.certificate(peer).publicKey(),
            now.minus(FOUR_MINUTES),
            expiry);
    SampleNetwork.replaceCertificate(peer, network.authority().issue(request));
    return SigningPeer.of(peer, "Org1MSP", provider, expiry.minusSeconds(1));
  }
}
