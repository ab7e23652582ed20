// SPDX-License-Identifier: Apache-2.0
package com.example;

import dev.hearsay.bootstrap.embed.EmbeddedNode;
import dev.hearsay.bootstrap.embed.NodeBuilder;
import dev.hearsay.crypto.generate.CryptoGenerator;
import dev.hearsay.crypto.generate.GeneratorSettings;
import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.crypto.generate.OrganizationPlan;
import dev.hearsay.crypto.signature.SigningFunction;
import dev.hearsay.domain.event.GossipEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Clock;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** The directory of a generated peer, and the private key that has been removed from it. */
record TestPeer(Path directory, PrivateKey key) {

  static TestPeer withoutKeyFile(Path folder) throws IOException, GeneralSecurityException {
    Path keys = folder.resolve("keys");
    List<OrganizationPlan> orgs = List.of(OrganizationPlan.of("Org1MSP", 2));
    new CryptoGenerator(Clock.systemUTC())
        .generate(
            new GeneratorSettings(keys, orgs, List.of(), KeyAlgorithm.P256, List.of("localhost")));
    Path directory = keys.resolve("peerOrganizations/org1/peers/peer0.org1");
    Path file = directory.resolve("msp/keystore/priv_sk");
    byte[] pkcs8 = Base64.getMimeDecoder().decode(Files.readString(file).replaceAll("--.*--", ""));
    Files.delete(file);
    return new TestPeer(
        directory, KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(pkcs8)));
  }

  /** Starts this peer, and returns whether an ordinary node accepts its signed heartbeat. */
  boolean isAcceptedWith(SigningFunction signer) throws InterruptedException {
    CountDownLatch alive = new CountDownLatch(1);
    NodeBuilder builder = EmbeddedNode.member("Org1MSP", directory).signer(signer);
    try (EmbeddedNode node = builder.endpoint("localhost:0").start();
        EmbeddedNode _ =
            EmbeddedNode.member("Org1MSP", directory.resolveSibling("peer1.org1"))
                .endpoint("localhost:0")
                .bootstrap(node.endpoint())
                .metrics(event -> {
                  if (event instanceof GossipEvent.MemberAlive) {
                    alive.countDown();
                  }
                })
                .start()) {
      return alive.await(2, TimeUnit.MINUTES);
    }
  }
}
