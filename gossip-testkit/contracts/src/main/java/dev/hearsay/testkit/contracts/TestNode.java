// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static dev.hearsay.testkit.contracts.TestBlock.HEADER;
import static dev.hearsay.testkit.contracts.TestBlock.METADATA;

import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.ConnectionInfo;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.policy.Principal;
import dev.hearsay.domain.policy.Signers;
import dev.hearsay.domain.port.BlockVerifier;
import dev.hearsay.domain.port.LedgerCrypto;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.domain.port.MessageCryptoService.IdentityVerdict;
import dev.hearsay.domain.port.MessageCryptoService.SignedData;
import dev.hearsay.domain.port.SecurityAdvisor;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.domain.provider.CryptoProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The crypto adapter of one node. Each question goes to all the methods that a node could use to
 * answer it. Inputs are passed as slices of larger arrays, as they are in a node.
 */
final class TestNode {

  private final CryptoProvider provider;
  private final CryptoAdapter adapter;
  private final MessageCryptoService crypto;
  private final Map<ChannelId, ChannelConfig> channels = new HashMap<>();

  /** The identities that were valid at some point. A node keeps them and passes them to verify. */
  private final Map<PeerIdentity, ValidatedIdentity> validated = new HashMap<>();

  private long sequence = 100;

  private TestNode(CryptoProvider provider, CryptoAdapter adapter) {
    this.provider = provider;
    this.adapter = adapter;
    this.crypto = adapter.service();
  }

  /** Writes a node's files to a new directory in {@code parent}, and creates its adapter. */
  static TestNode create(CryptoProvider provider, Path parent, TestMsp msp, TestMember self) {
    try {
      Path directory = Files.createTempDirectory(parent, "node");
      TestConfig config = new TestConfig(msp.org(), directory, 0, null, 100 << 20);
      msp.write(config.mspFolder(), self, config.keystore());
      return new TestNode(provider, provider.create(config));
    } catch (IOException e) {
      throw new AssertionError("the contract cannot write to " + parent, e);
    }
  }

  /** Releases the adapter. As in a node, a failure is only logged. */
  void release() {
    try {
      provider.release(adapter);
    } catch (Exception | LinkageError | AssertionError failure) {
      System.getLogger(CryptoContract.class.getName())
          .log(System.Logger.Level.WARNING, "release() failed: {0}", failure.toString());
    }
  }

  MessageCryptoService crypto() {
    return crypto;
  }

  SecurityAdvisor advisor() {
    return adapter.advisor();
  }

  /** Joins a channel, or updates its configuration. */
  void join(TestChannel channel) {
    ChannelConfig config = channel.config(++sequence);
    adapter.channels().accept(config);
    channels.put(channel.id(), config);
  }

  void forget(ChannelId channel) {
    adapter.channels().forget(channel);
    channels.remove(channel);
  }

  // ---- identities and messages

  /** Asks whether an identity is valid. */
  Answers validates(PeerIdentity identity) {
    return new Answers()
        .askIdentityVerdict(
            "validate()",
            () -> {
              IdentityVerdict verdict = crypto.validate(asSlice(identity));
              if (verdict instanceof IdentityVerdict.Valid valid) {
                validated.put(identity, valid.identity());
              }
              return verdict;
            });
  }

  /** Asks whether a message is authentic. Its author need not be valid anymore. */
  Answers verifies(SignedData signed) {
    validates(signed.signer());
    ValidatedIdentity author = validated.get(signed.signer());
    return new Answers()
        .ask(
            author == null ? "validate() before verify()" : "verify()",
            () ->
                author != null
                    && crypto.verify(
                        author, Buffers.view(signed.signature()), Buffers.view(signed.data())));
  }

  /** Asks whether a message was signed by a reader of a channel. */
  Answers reads(ChannelId channel, SignedData signed) {
    Bytes signature = Buffers.view(signed.signature());
    Bytes message = Buffers.view(signed.data());
    validates(signed.signer());
    ValidatedIdentity author = validated.get(signed.signer());
    return new Answers()
        .ask(
            "verifyByChannel()",
            () -> crypto.verifyByChannel(channel, asSlice(signed.signer()), signature, message))
        .ask(
            author == null ? "validate() before isReader()" : "isReader()",
            () -> author != null && isReader(channel, author, signature, message));
  }

  private boolean isReader(
      ChannelId channel, ValidatedIdentity author, Bytes signature, Bytes handshake) {
    LinkId link = LinkId.inbound(1);
    return crypto.isReader(
        channel, new ConnectionInfo(link, author, Envelope.signed(handshake, signature), "peer"));
  }

  /** Asks whether a signature counts toward a channel's policies. */
  Answers counts(ChannelId channel, SignedData signed) {
    return new Answers().ask("signers()", () -> signers(channel, signed).count() > 0);
  }

  /** Asks whether a member of a channel matches a principal. */
  Answers matches(ChannelId channel, TestMember member, Principal.OfMember principal) {
    Predicate<Signers> fits = signers -> signers.count() == 1 && signers.fits(0, principal);
    return new Answers()
        .ask("signers()", () -> fits.test(signers(channel, member.sign(Bytes.utf8("an update")))))
        .ask(
            "signer()",
            () ->
                crypto.validate(member.identity()) instanceof IdentityVerdict.Valid valid
                    && fits.test(LedgerCrypto.of(crypto).signer(channel, valid.identity())));
  }

  Signers signers(ChannelId channel, SignedData... signatures) {
    return LedgerCrypto.of(crypto)
        .signers(channel, List.of(signatures))
        .orElseThrow(() -> new AssertionError("signers() returns empty"));
  }

  private static PeerIdentity asSlice(PeerIdentity identity) {
    return new PeerIdentity(Buffers.view(identity.serialized()));
  }

  // ---- blocks

  /** Asks the methods that verify a block's signatures. */
  Answers verifiesSignatures(ChannelId channel, TestBlock block) {
    return verifiesBlock(channel, block.number(), block.encode())
        .and(verifiesHeader(channel, block.number(), block.encode(HEADER, METADATA)));
  }

  /** Asks the methods that verify a block's content. */
  Answers verifiesContent(ChannelId channel, long number, Bytes block) {
    return verifiesBlock(channel, number, block)
        .askVerdict(
            "verifyContent()",
            () -> LedgerCrypto.of(crypto).verifyContent(channel, number, Buffers.view(block)));
  }

  Answers verifiesHeader(ChannelId channel, long number, Bytes header) {
    return new Answers()
        .askVerdict(
            "verifyHeader()",
            () -> LedgerCrypto.of(crypto).verifyHeader(channel, number, Buffers.view(header)));
  }

  /** Asks the methods that verify everything about a block. */
  Answers verifiesBlock(ChannelId channel, long number, Bytes encoded) {
    Bytes block = Buffers.view(encoded);
    Answers answers =
        new Answers().askVerdict("verifyBlock()", () -> crypto.verifyBlock(channel, number, block));
    ChannelConfig config = channels.get(channel);
    return config == null
        ? answers
        : answers
            .askVerdict(
                "verifierOf().verifyBlock()",
                () -> verifierOf(config).verifyBlock(channel, number, block))
            .askVerdict(
                "verifyBlock() after verifyPast()", () -> verifyInPast(config, number, block));
  }

  BlockVerifier verifierOf(ChannelConfig config) {
    return LedgerCrypto.of(crypto)
        .verifierOf(config)
        .orElseThrow(() -> new AssertionError("verifierOf() returns empty"));
  }

  private BlockVerdict verifyInPast(ChannelConfig config, long number, Bytes block) {
    LedgerCrypto.of(crypto).verifyPast(config, number);
    try {
      return crypto.verifyBlock(config.channel(), number, block);
    } finally {
      LedgerCrypto.of(crypto).verifyPresent(config.channel());
    }
  }
}
