// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.ConnectionInfo;
import dev.hearsay.domain.policy.Signers;
import dev.hearsay.domain.port.AdapterException;
import dev.hearsay.domain.port.BlockVerifier;
import dev.hearsay.domain.port.ForwardingCryptoService;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.domain.port.MessageCryptoService.IdentityVerdict;
import dev.hearsay.domain.port.MessageCryptoService.SignedData;
import dev.hearsay.domain.port.SigningException;
import dev.hearsay.domain.port.SigningService;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A crypto adapter that throws only the exceptions that its port declares, or an {@link
 * AdapterException}. The verifiers of messages, blocks and handshakes turn that exception into a
 * rejection, and state machines that fetch blocks start over. Anywhere else, it stops the node.
 * Thread-safe.
 */
@InternalApi
public final class GuardedCrypto extends ForwardingCryptoService {

  private final MessageCryptoService adapter;
  private final ValidatedIdentity self;

  /** Wraps an adapter, and reads its identity, which never changes. */
  public GuardedCrypto(MessageCryptoService adapter) {
    super(adapter);
    this.adapter = adapter;
    this.self = AdapterException.call(adapter, "self", adapter::self);
  }

  private <T> T call(String method, Supplier<T> call) {
    return AdapterException.call(adapter, method, call);
  }

  @Override
  public ValidatedIdentity self() {
    return self;
  }

  @Override
  public Bytes sign(Bytes message) {
    return signWith(adapter, message);
  }

  /** Signs a message, and reports every failure as a {@link SigningException}. */
  public static Bytes signWith(SigningService adapter, Bytes message) {
    try {
      return AdapterException.call(adapter, "sign", () -> adapter.sign(message));
    } catch (AdapterException failure) {
      throw failure.getCause() instanceof SigningException declared
          ? declared
          : new SigningException(failure.getMessage(), failure);
    }
  }

  @Override
  public Optional<PkiId> pkiIdOf(PeerIdentity identity) {
    return call("pkiIdOf", () -> adapter.pkiIdOf(identity));
  }

  @Override
  public IdentityVerdict validate(PeerIdentity identity) {
    return call("validate", () -> adapter.validate(identity));
  }

  @Override
  public boolean verify(ValidatedIdentity author, Bytes signature, Bytes message) {
    return call("verify", () -> adapter.verify(author, signature, message));
  }

  @Override
  public Optional<String> nameOf(PkiId peer) {
    return call("nameOf", () -> adapter.nameOf(peer));
  }

  @Override
  public boolean verifyByChannel(
      ChannelId channel, PeerIdentity author, Bytes signature, Bytes message) {
    return call(
        "verifyByChannel", () -> adapter.verifyByChannel(channel, author, signature, message));
  }

  @Override
  public boolean isReader(ChannelId channel, ConnectionInfo peer) {
    return call("isReader", () -> adapter.isReader(channel, peer));
  }

  @Override
  public Signers signer(ChannelId channel, ValidatedIdentity member) {
    return call("signer", () -> super.signer(channel, member));
  }

  @Override
  public Optional<Signers> signers(ChannelId channel, List<SignedData> signatures) {
    return call("signers", () -> super.signers(channel, signatures));
  }

  @Override
  public Optional<Signers> signersUnder(ChannelConfig config, List<SignedData> signatures) {
    return call("signersUnder", () -> super.signersUnder(config, signatures));
  }

  @Override
  public BlockVerdict verifyBlock(ChannelId channel, long claimedNumber, Bytes block) {
    return call("verifyBlock", () -> adapter.verifyBlock(channel, claimedNumber, block));
  }

  @Override
  public BlockVerdict verifyHeader(ChannelId channel, long claimedNumber, Bytes header) {
    return call("verifyHeader", () -> super.verifyHeader(channel, claimedNumber, header));
  }

  @Override
  public BlockVerdict verifyContent(ChannelId channel, long claimedNumber, Bytes block) {
    return call("verifyContent", () -> super.verifyContent(channel, claimedNumber, block));
  }

  @Override
  public long verifiableFrom(ChannelId channel, long claimedNumber, Bytes block) {
    return call("verifiableFrom", () -> adapter.verifiableFrom(channel, claimedNumber, block));
  }

  @Override
  public BlockLink linkOf(Bytes block) {
    return call("linkOf", () -> adapter.linkOf(block));
  }

  @Override
  public void verifyPast(ChannelConfig earlier, long last) {
    AdapterException.runRefusable(adapter, "verifyPast", () -> super.verifyPast(earlier, last));
  }

  @Override
  public void verifyPresent(ChannelId channel) {
    AdapterException.run(adapter, "verifyPresent", () -> super.verifyPresent(channel));
  }

  @Override
  public Optional<BlockVerifier> verifierOf(ChannelConfig config) {
    try {
      return call("verifierOf", () -> super.verifierOf(config));
    } catch (AdapterException failure) {
      throw failure.unlessRefusal();
    }
  }
}
