// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.trust;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.AdapterException;
import dev.hearsay.domain.port.ForwardingCryptoService;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.SecurityAdvisor;
import java.util.Optional;

/**
 * A crypto service that accepts a peer's identity only if the {@link SecurityAdvisor} also knows
 * the peer's organization. Stateless, and called outside the node loop.
 */
@InternalApi
public final class AdvisedCrypto extends ForwardingCryptoService {

  /** An advisor that wants to know when its answer differs from the crypto service's. */
  public interface ObservantAdvisor extends SecurityAdvisor {

    /** Called when the node keeps a peer's validated organization instead of the advised one. */
    void overruled(ValidatedIdentity peer, OrgId advised);
  }

  private final SecurityAdvisor advisor;

  /** Creates a service that asks {@code advisor} about each peer that {@code crypto} accepts. */
  public AdvisedCrypto(MessageCryptoService crypto, SecurityAdvisor advisor) {
    super(crypto);
    this.advisor = advisor;
  }

  @Override
  public IdentityVerdict validate(PeerIdentity identity) {
    return advise(validateWithoutAdvice(identity));
  }

  /** Returns the first half of {@link #validate}, which is the wrapped service's verdict. */
  public IdentityVerdict validateWithoutAdvice(PeerIdentity identity) {
    return super.validate(identity);
  }

  /** Returns the second half of {@link #validate}, which applies the advisor's answer. */
  public IdentityVerdict advise(IdentityVerdict verdict) {
    // The node has asked about its own identity at startup.
    if (!(verdict instanceof IdentityVerdict.Valid(ValidatedIdentity peer))
        || peer.pkiId().equals(self().pkiId())) {
      return verdict;
    }
    Optional<OrgId> advised = advisor.orgOf(peer.identity());
    if (advised.isEmpty()) {
      return new IdentityVerdict.Refused(
          Rejection.INVALID_IDENTITY,
          "the SecurityAdvisor returns no organization for %s of %s"
              .formatted(describe(peer.pkiId()), peer.org()));
    }
    if (!advised.get().equals(peer.org()) && advisor instanceof ObservantAdvisor observant) {
      observant.overruled(peer, advised.get());
    }
    return verdict;
  }

  /** Names a refused peer, because the log names only the peer that relayed its identity. */
  private String describe(PkiId peer) {
    try {
      return nameOf(peer).map(name -> "%s (%s)".formatted(name, peer)).orElseGet(peer::toString);
    } catch (AdapterException failure) {
      return peer.toString(); // The veto stands even if the name is unavailable.
    }
  }
}
