// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.policy.Policy;
import dev.hearsay.domain.policy.Principal;
import dev.hearsay.domain.policy.Principal.Role;
import dev.hearsay.domain.port.MessageCryptoService.SignedData;
import dev.hearsay.domain.provider.CryptoProvider;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * The network that each test of {@link CryptoContract} starts with: a node of Org1 that has joined
 * a channel with Org2 and an orderer organization.
 */
@ExtendWith(FailFast.class)
abstract class CryptoTestBed {

  static final ChannelId CHANNEL = ChannelId.of("contract");

  /** The name begins with the name of {@link #CHANNEL}, which exposes a comparison of prefixes. */
  static final ChannelId OTHER_CHANNEL = ChannelId.of("contract2");

  static final Bytes MESSAGE = Bytes.utf8("a signed message");
  static final long NUMBER = 7;

  /** A time in the past at which the members' certificates were valid. */
  static final Instant EARLIER = Instant.parse("2022-01-01T00:00:00Z");

  TestAlgorithm algorithm;

  /** The local organization, and its member that runs the adapter. */
  TestMsp local;

  TestMember self;

  /** The other application organization, and one of its peers. */
  TestMsp org;

  TestMember member;

  TestMsp ordererOrg;
  TestMember orderer;
  TestChannel channel;
  TestNode node;

  private Path directory;
  private final List<TestNode> nodes = new ArrayList<>();

  /** The optional features that the current test's valid input needs. */
  private final Set<CryptoFeature> needed = EnumSet.noneOf(CryptoFeature.class);

  /** Returns the provider under test. */
  protected abstract CryptoProvider provider();

  /**
   * Returns the algorithm of the keys and certificates that the contract creates. The default is
   * the provider's {@link CryptoProvider#keyAlgorithm}. Override this method if that algorithm is
   * not one of Fabric's.
   */
  protected TestAlgorithm algorithm() {
    return TestAlgorithm.named(provider().keyAlgorithm());
  }

  /** Returns the features that the adapter deliberately leaves out. The default is none. */
  protected Set<CryptoFeature> unsupportedFeatures() {
    return Set.of();
  }

  @BeforeEach
  void createNetwork(@TempDir Path directory) {
    this.directory = directory;
    needed.clear();
    algorithm = algorithm();
    local = newOrganization("Org1MSP");
    self = local.newMember(Role.PEER);
    org = newOrganization("Org2MSP");
    member = org.newMember(Role.PEER);
    ordererOrg = newOrganization("OrdererMSP");
    orderer = ordererOrg.newMember(Role.ORDERER);
    channel = channelWith(org);
    node = newNode(local, self);
    node.join(channel);
  }

  @AfterEach
  void releaseAdapters() {
    nodes.forEach(TestNode::release);
    nodes.clear();
  }

  // ---- fixtures

  /** All root CAs have the same name, so only their keys tell them apart. */
  TestMsp newOrganization(String mspId) {
    return TestMsp.of(mspId, TestCertificate.root("ca", algorithm.newKey()));
  }

  /** Returns {@link #channel} with another version of {@link #org}. */
  TestChannel channelWith(TestMsp other) {
    return TestChannel.of(CHANNEL, List.of(local, other), List.of(ordererOrg));
  }

  TestNode newNode(TestMsp msp, TestMember self) {
    TestNode created = TestNode.create(provider(), directory, msp, self);
    nodes.add(created);
    return created;
  }

  Bytes transaction(ChannelId channel, String data) {
    return TestBlock.transaction(TestBlock.ENDORSER_TRANSACTION, channel, self, data);
  }

  /** Returns block {@link #NUMBER} of {@link #CHANNEL}, without signatures. */
  TestBlock unsignedBlock() {
    return unsignedBlock(transaction(CHANNEL, "pay 100"));
  }

  TestBlock unsignedBlock(Bytes... transactions) {
    return TestBlock.of(algorithm, NUMBER, List.of(transactions));
  }

  static Policy signedBy(Principal principal) {
    return Policy.OfSigners.one(principal);
  }

  // ---- assertions

  /** Declares that the current test's valid input needs an optional feature. */
  void needs(CryptoFeature feature) {
    needed.add(feature);
  }

  /** Asserts that the adapter accepts an input, unless it lacks a feature that the input needs. */
  void assertAccepted(String input, Answers answers) {
    if (!Collections.disjoint(needed, unsupportedFeatures())) {
      answers.assertAnswered(input);
    } else if (needed.isEmpty()) {
      answers.assertAccepted(input);
    } else {
      answers.assertAccepted(input + ", unless unsupportedFeatures() returns " + needed);
    }
  }

  /** Asserts that the adapter accepts a valid input, and rejects a forgery of that input. */
  void assertRejected(String forgery, Answers valid, Answers forged) {
    assertAccepted("the valid counterpart of " + forgery, valid);
    forged.assertRejected(forgery);
  }

  /** Asks questions under a new configuration. An adapter that refuses it accepts no input. */
  Answers askAfter(TestChannel update, Supplier<Answers> questions) {
    try {
      node.join(update);
    } catch (IllegalArgumentException refused) {
      return Answers.refusal("accept()", refused);
    }
    return questions.get();
  }

  /** Asserts that the adapter rejects a forgery of {@link #member}. */
  void assertNoMember(String forgery, TestMember forged) {
    assertNoMember(forgery, org, member, forged);
  }

  /** Asserts that an MSP admits one identity, but not a forgery of that identity. */
  void assertNoMember(String forgery, TestMsp msp, TestMember valid, TestMember forged) {
    Function<TestMember, Answers> admits = trust(msp, valid.sibling());
    assertRejected(forgery, admits.apply(valid), admits.apply(forged));
  }

  /** Asserts that an identity is no longer admitted after a change to its MSP. */
  void assertNoMember(String forgery, TestMember identity, TestMsp valid, TestMsp changed) {
    assertRejected(forgery, admits(valid, identity), admits(changed, identity));
  }

  /** Asks every method that depends on an MSP whether the MSP admits an identity. */
  Answers admits(TestMsp msp, TestMember identity) {
    return trust(msp, identity.sibling()).apply(identity);
  }

  /**
   * Makes the adapter trust an MSP in both ways: as a node's local MSP, and as a channel's
   * application and orderer organization. An adapter that refuses the MSP admits no identity.
   *
   * @param insider the member that runs the node with the local MSP
   */
  Function<TestMember, Answers> trust(TestMsp msp, TestMember insider) {
    Function<TestMember, Answers> locally = trustLocally(msp, insider);
    Function<TestMember, Answers> inChannel = trustInChannel(msp);
    return identity -> inChannel.apply(identity).and(locally.apply(identity));
  }

  private Function<TestMember, Answers> trustLocally(TestMsp msp, TestMember insider) {
    try {
      TestNode colleague = newNode(msp, insider);
      return identity ->
          colleague
              .validates(identity.identity())
              .and(colleague.verifies(identity.sign(MESSAGE)))
              .in("with the local MSP");
    } catch (RuntimeException refused) {
      return identity -> Answers.refusal("create()", refused);
    }
  }

  Function<TestMember, Answers> trustInChannel(TestMsp msp) {
    try {
      node.join(TestChannel.of(CHANNEL, List.of(local, msp), List.of(msp)));
    } catch (IllegalArgumentException refused) {
      return identity -> Answers.refusal("accept()", refused);
    }
    TestBlock block = unsignedBlock();
    return identity -> {
      SignedData signed = identity.sign(MESSAGE);
      return node.validates(signed.signer())
          .and(node.verifies(signed))
          .and(node.reads(CHANNEL, signed))
          .and(node.counts(CHANNEL, signed))
          .and(node.verifiesSignatures(CHANNEL, block.signedBy(identity)));
    };
  }
}
