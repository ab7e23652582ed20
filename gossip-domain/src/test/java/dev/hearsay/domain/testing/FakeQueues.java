// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.testing;

import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Secret;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.time.RateLimiter;
import dev.hearsay.domain.trust.BlockCheck;
import dev.hearsay.domain.trust.BlockVerificationQueue;
import dev.hearsay.domain.trust.Check;
import dev.hearsay.domain.trust.MessageCheck;
import dev.hearsay.domain.trust.MessageSigner;
import dev.hearsay.domain.trust.MessageVerificationQueue;
import dev.hearsay.domain.trust.MessageVerifier;
import dev.hearsay.domain.trust.SigningQueue;
import dev.hearsay.domain.trust.VerificationQueue;
import dev.hearsay.domain.trust.VerificationResult;
import dev.hearsay.domain.trust.VerifiedBlock;
import dev.hearsay.domain.trust.VerifiedMessage;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Queues that hand each request to the test, which answers it when it likes. */
public final class FakeQueues {

  private static final FakeCrypto CRYPTO =
      new FakeCrypto(TestIdentities.peer("nobody", TestIdentities.ORG1));

  private static final MessageVerifier VERIFIER = new MessageVerifier(CRYPTO, new FakeCodec());

  private FakeQueues() {}

  /** Takes what {@link SigningQueue#sign} is called with. */
  @FunctionalInterface
  public interface Signing {
    void sign(
        GossipMessage draft,
        Optional<Secret> secret,
        BiConsumer<SignedMessage, Now> onSigned,
        BiConsumer<String, Now> onFailed);
  }

  public static SigningQueue signatures(Signing test) {
    return new SigningQueue(new MessageSigner(CRYPTO, new FakeCodec()), (lane, job) -> {}) {
      @Override
      public void sign(
          GossipMessage draft,
          Optional<Secret> secret,
          BiConsumer<SignedMessage, Now> onSigned,
          BiConsumer<String, Now> onFailed) {
        test.sign(draft, secret, onSigned, onFailed);
      }
    };
  }

  /** Takes what {@link VerificationQueue#verify} is called with. */
  @FunctionalInterface
  public interface Verification<C extends Check, V> {
    void verify(C check, PkiId from, Now now, BiConsumer<VerificationResult<V>, Now> callback);
  }

  public static BlockVerificationQueue blockVerifications(
      Verification<BlockCheck, VerifiedBlock> test) {
    return new BlockVerificationQueue(
        VERIFIER, (lane, job) -> {}, event -> {}, RateLimiter.perSecond(1, 1, 1), 1) {
      @Override
      public void verify(
          BlockCheck check,
          PkiId from,
          Now now,
          BiConsumer<VerificationResult<VerifiedBlock>, Now> callback) {
        test.verify(check, from, now, callback);
      }
    };
  }

  public static MessageVerificationQueue verifications(
      Verification<MessageCheck, VerifiedMessage> test) {
    return new MessageVerificationQueue(
        VERIFIER, (lane, job) -> {}, event -> {}, RateLimiter.perSecond(1, 1, 1), 1) {
      @Override
      public void verify(
          MessageCheck check,
          PkiId from,
          Now now,
          BiConsumer<VerificationResult<VerifiedMessage>, Now> callback) {
        test.verify(check, from, now, callback);
      }
    };
  }
}
