// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.trust;

import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.Secret;
import dev.hearsay.domain.message.SecretEnvelope;
import dev.hearsay.domain.port.AdapterException;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.domain.port.MessageCryptoService.IdentityVerdict;
import dev.hearsay.domain.trust.VerificationResult.Failed;
import dev.hearsay.domain.trust.VerificationResult.Passed;
import java.time.Instant;
import java.util.Optional;

/**
 * A verifier for messages and blocks. For a message, it checks the author, the signature and the
 * secret's signature. For a block, it checks that the channel's policy is satisfied. The verifier
 * is stateless and is called outside the node loop.
 *
 * <p>If the crypto adapter fails, the input is rejected as {@code CRYPTO_ADAPTER_FAILED}, which
 * does not count against the sender. Gossip repeats its messages and pulls missing blocks later.
 */
public final class MessageVerifier {

  private final MessageCryptoService crypto;
  private final MessageCodec codec;

  /** Creates a verifier that uses {@code crypto}. */
  public MessageVerifier(MessageCryptoService crypto, MessageCodec codec) {
    this.crypto = crypto;
    this.codec = codec;
  }

  /**
   * Verifies a message's author, its signature, and its secret if it has one.
   *
   * @param wall the wall-clock time at which the author's certificate must be valid
   * @param secretVerified whether the same secret has already been verified
   */
  public VerificationResult<VerifiedMessage> verify(
      MessageCheck request, Instant wall, boolean secretVerified) {
    try {
      return verifyMessage(request, wall, secretVerified);
    } catch (AdapterException failure) {
      return new Failed<>(Rejection.CRYPTO_ADAPTER_FAILED, failure.getMessage());
    }
  }

  private VerificationResult<VerifiedMessage> verifyMessage(
      MessageCheck request, Instant wall, boolean secretVerified) {
    return switch (request.signer()) {
      case MessageCheck.Signer.Known known ->
          verifyBy(known.identity(), request, wall, secretVerified);
      case MessageCheck.Signer.Reader reader ->
          verifyBy(reader.identity(), request, wall, secretVerified);
      case MessageCheck.Signer.Carried carried ->
          switch (crypto.validate(carried.identity())) {
            case IdentityVerdict.Valid valid ->
                verifyBy(valid.identity(), request, wall, secretVerified);
            case IdentityVerdict.Refused refused ->
                new Failed<>(refused.reason(), refused.detail());
          };
    };
  }

  /** Verifies the hashes, number, channel and signatures of a block. */
  public VerificationResult<VerifiedBlock> verify(BlockCheck check) {
    try {
      return switch (crypto.verifyBlock(check.channel(), check.number(), check.block())) {
        case BlockVerdict.Valid valid ->
            new Passed<>(
                new VerifiedBlock(check.withoutPrivateData(codec), crypto.linkOf(check.block())));
        case BlockVerdict.Refused(String detail) ->
            new Failed<>(isEarly(check) ? Rejection.EARLY_BLOCK : Rejection.BAD_BLOCK, detail);
      };
    } catch (AdapterException failure) {
      return new Failed<>(Rejection.CRYPTO_ADAPTER_FAILED, failure.getMessage());
    }
  }

  /**
   * Returns whether a rejected block might be valid under a configuration that the ledger does not
   * have yet.
   */
  private boolean isEarly(BlockCheck check) {
    return check.ledgerHeight() != 0
        && BlockNumbers.isBelow(
            check.ledgerHeight(),
            crypto.verifiableFrom(check.channel(), check.number(), check.block()));
  }

  /**
   * Verifies a message against a channel's Readers policy. Evaluating the policy checks both the
   * identity and the signature.
   */
  private VerificationResult<VerifiedMessage> verifyReader(
      MessageCheck.Signer.Reader reader, MessageCheck request) {
    ValidatedIdentity author = reader.identity();
    Envelope envelope = request.message().envelope();
    return crypto.verifyByChannel(
            reader.channel(), author.identity(), envelope.signature(), envelope.payload())
        ? new Passed<>(new VerifiedMessage(request.message(), author, null))
        : new Failed<>(
            Rejection.READERS_RULE_NOT_MET, SignatureFailure.ofReader(author, envelope, crypto));
  }

  private VerificationResult<VerifiedMessage> verifyBy(
      ValidatedIdentity author, MessageCheck request, Instant wall, boolean secretVerified) {
    Envelope envelope = request.message().envelope();
    if (!author.pkiId().equals(request.claimed())) {
      return new Failed<>(
          Rejection.PKI_ID_MISMATCH,
          "claims " + request.claimed() + ", but its identity is " + author.pkiId());
    }
    if (author.isExpiredAt(wall)) {
      return new Failed<>(
          Rejection.EXPIRED_IDENTITY, "the certificate expired at " + author.expiresAt());
    }
    if (envelope.payload().isEmpty()) {
      return new Failed<>(Rejection.EMPTY_PAYLOAD, "");
    }
    if (envelope.signature().isEmpty()) {
      return new Failed<>(Rejection.MISSING_SIGNATURE, "");
    }
    if (request.signer() instanceof MessageCheck.Signer.Reader reader) {
      return verifyReader(reader, request);
    }
    if (!crypto.verify(author, envelope.signature(), envelope.payload())) {
      IdentityVerdict.Refused cause = SignatureFailure.of(author, crypto);
      return new Failed<>(cause.reason(), cause.detail());
    }
    Optional<SecretEnvelope> secret = envelope.secret();
    return secret.isPresent()
        ? withSecret(author, request, secret.get(), secretVerified)
        : new Passed<>(new VerifiedMessage(request.message(), author, null));
  }

  private VerificationResult<VerifiedMessage> withSecret(
      ValidatedIdentity author,
      MessageCheck request,
      SecretEnvelope secret,
      boolean secretVerified) {
    if (!secretVerified && !isSigned(author, secret)) {
      return new Failed<>(Rejection.BAD_SECRET_SIGNATURE, SignatureFailure.OF_SECRET);
    }
    // A secret that is correctly signed but unreadable is treated as empty. The message itself is
    // still valid.
    Secret value =
        switch (codec.decodeSecret(secret.payload())) {
          case Decoded.Value<Secret>(Secret readable) -> readable;
          case Decoded.Failed<Secret> unreadable -> new Secret(Endpoint.NONE);
        };
    return new Passed<>(new VerifiedMessage(request.message(), author, value));
  }

  private boolean isSigned(ValidatedIdentity author, SecretEnvelope secret) {
    return !secret.payload().isEmpty()
        && !secret.signature().isEmpty()
        && crypto.verify(author, secret.signature(), secret.payload());
  }
}
