// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.identity;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.connection.NodeServices;
import dev.hearsay.domain.connection.Reachable;
import dev.hearsay.domain.connection.Rejections;
import dev.hearsay.domain.discovery.DisclosurePolicy;
import dev.hearsay.domain.discovery.MembershipView;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.ConnectionInfo;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.ReceivedMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.pull.PullEngine;
import dev.hearsay.domain.pull.PullItem;
import dev.hearsay.domain.pull.PullMediator;
import dev.hearsay.domain.pull.PullTimer;
import dev.hearsay.domain.pull.PullTopic;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.trust.MessageCheck;
import dev.hearsay.domain.trust.MessageCheck.Signer;
import dev.hearsay.domain.trust.MessageVerificationQueue;
import dev.hearsay.domain.trust.VerificationResult;
import dev.hearsay.domain.trust.VerifiedMessage;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The component that exchanges peer identities using the pull protocol (identities §9).
 *
 * <p>Each peer signs one message that contains its identity, and all other peers forward that
 * message's original bytes. A node offers its own message and the messages it has pulled, for as
 * long as it knows their authors as members. Identities learned from handshakes or heartbeats are
 * stored only in the {@link IdentityMapper}, because they arrive without a signed identity message
 * that could be forwarded.
 *
 * <p>Each message in a pull response is checked individually, so an invalid message does not affect
 * the others. Expired identities are rejected. This class is confined to the node loop.
 */
@InternalApi
public final class CertStore {

  private final CertStoreSettings settings;
  private final NodeServices<PullTimer> services;
  private final Rejections rejections;
  private final MessageVerificationQueue verifications;
  private final MembershipView members;
  private final IdentityMapper mapper;
  private final IdentityMessages messages;
  private final IdentityOffers offers;
  private final PullEngine engine;
  private final IdentityProviders providers;

  /**
   * Creates an empty store.
   *
   * @param services the node's services, which deliver timers back to {@link #timer}
   * @param verifications the queue that verifies identity messages
   * @param members the members of the network
   * @param mapper the mapper that stores the identities
   */
  public CertStore(
      CertStoreSettings settings,
      NodeServices<PullTimer> services,
      MessageVerificationQueue verifications,
      MembershipView members,
      IdentityMapper mapper) {
    this.settings = settings;
    this.services = services;
    this.rejections = services.rejections();
    this.verifications = verifications;
    this.members = members;
    this.mapper = mapper;
    this.messages = new IdentityMessages(settings);
    DisclosurePolicy policy = new DisclosurePolicy(mapper.self().org());
    this.offers = new IdentityOffers(messages, members, policy);
    this.providers = new IdentityProviders(settings.pull().pullInterval());
    this.engine = new PullEngine(PullTopic.IDENTITIES, settings.pull(), new Mediator(), services);
  }

  /** Starts pulling. Requests from peers are answered even before this method is called. */
  public void start(Now now) {
    engine.start();
  }

  /** Stops the store. All later inputs are ignored. */
  public void stop() {
    engine.stop();
  }

  /**
   * Starts offering this node's own identity (identities §9.1).
   *
   * @param identityMessage the signed message that contains the identity
   * @throws IllegalArgumentException if the message contains a different identity
   */
  public void putOwn(SignedMessage identityMessage, Now now) {
    ValidatedIdentity self = mapper.self();
    if (!(identityMessage.content() instanceof Content.PeerIdentityMessage message)
        || !message.pkiId().equals(self.pkiId())) {
      throw new IllegalArgumentException(
          "not the identity message of " + self.pkiId() + ": " + identityMessage.content());
    }
    messages.remove(self.pkiId());
    messages.keep(new IdentityMessages.Item(identityMessage.envelope(), self), now);
  }

  /** Handles an identity pull message. The message's tag must be legal. */
  public void receive(ReceivedMessage message, Now now) {
    engine.receive(message, now);
  }

  /**
   * Handles the result of a verification (identities §9.4).
   *
   * @param claimed the peer whose identity the message claims to contain
   * @param from the peer that sent the message
   */
  void verified(PkiId claimed, PkiId from, VerificationResult<VerifiedMessage> result, Now now) {
    boolean kept =
        switch (result) {
          case VerificationResult.Passed(VerifiedMessage message) -> keep(message, from, now);
          case VerificationResult.Failed(Rejection reason, String detail) -> {
            noteExpiry(reason, claimed, now);
            rejections.add(
                reason,
                from,
                "identity message of " + claimed + (detail.isEmpty() ? "" : ", " + detail));
            yield false;
          }
        };
    if (kept) {
      engine.accepted(claimed.value(), now);
    } else {
      engine.rejected(claimed.value(), now);
    }
  }

  /** Handles a timer that has fired. */
  public void timer(PullTimer timer, Now now) {
    providers.removeOld(now);
    engine.timer(timer, now);
  }

  /** Stops offering a peer's identity. The next pull round may fetch the identity again. */
  public void remove(PkiId peer) {
    messages.remove(peer);
  }

  /**
   * Requests an early pull round to fetch a peer's identity. Called after a message from that peer
   * was rejected because the identity is unknown. The round starts soon, unless recent rounds have
   * failed to find the identity.
   */
  public void requestSoon(PkiId peer, Now now) {
    if (isWanted(peer, now)) {
      engine.startRoundSoon(now);
    }
  }

  /**
   * Works like {@link #requestSoon}, but the pull round gives preference to the peer that forwarded
   * the rejected message. That peer is allowed to disclose the identity of the message's author. A
   * randomly chosen peer might not be allowed to, because it may belong to a third organization.
   */
  public void requestFrom(PkiId provider, PkiId peer, Now now) {
    if (isWanted(peer, now)) {
      providers.add(provider, now);
      engine.startRoundSoon(now);
    }
  }

  /**
   * Returns the peers whose identity messages are stored, including this node, in arrival order.
   */
  public List<PkiId> offered() {
    return messages.identities().stream().map(ValidatedIdentity::pkiId).toList();
  }

  private boolean isWanted(PkiId peer, Now now) {
    return peer.isWellFormed() && !messages.contains(peer) && !messages.isKnownExpired(peer, now);
  }

  private boolean keep(VerifiedMessage message, PkiId from, Now now) {
    ValidatedIdentity author = message.author();
    if (messages.contains(author.pkiId())) {
      return true;
    }
    if (!mapper.put(author, now)) {
      if (author.isExpiredAt(now.wall())) {
        messages.markExpired(author.pkiId(), now);
      }
      return false;
    }
    boolean kept = messages.keep(new IdentityMessages.Item(message.envelope(), author), now);
    if (!kept) {
      rejections.add(Rejection.MEMBERSHIP_FULL, from, "no room for another identity message");
    }
    return kept;
  }

  /**
   * Records that an identity has expired, provided that it matches the claimed PKI-ID, so that the
   * identity is not requested again for a while.
   */
  private void noteExpiry(Rejection reason, PkiId claimed, Now now) {
    if (reason == Rejection.EXPIRED_IDENTITY) {
      messages.markExpired(claimed, now);
    }
  }

  /** The mediator between the pull engine and the identities. */
  private final class Mediator implements PullMediator {

    @Override
    public List<Reachable> peers() {
      return List.copyOf(members.roster());
    }

    @Override
    public List<Reachable> preferredPeers() {
      return providers.isEmpty()
          ? List.of()
          : peers().stream().filter(member -> providers.has(member.pkiId())).toList();
    }

    /**
     * Stops treating a peer as a preferred source once it has listed all the identities that it can
     * offer.
     */
    @Override
    public void onDigest(ConnectionInfo owner, List<Bytes> names, Now now) {
      providers.remove(owner.peer().pkiId());
    }

    @Override
    public boolean wants(Bytes digest, ConnectionInfo owner, Now now) {
      if (digest.length() != PkiId.LENGTH) {
        rejections.add(
            Rejection.BAD_PKI_ID_LENGTH, owner.peer().pkiId(), digest.length() + " bytes");
        return false;
      }
      return isWanted(new PkiId(digest), now);
    }

    @Override
    public Optional<PullItem> open(Envelope envelope, ConnectionInfo from, Now now) {
      if (messages.containsBytes(envelope)) {
        return Optional.empty();
      }
      if (envelope.weight() > settings.maxItemBytes()) {
        rejections.add(
            Rejection.OVERSIZED_MESSAGE,
            from.peer().pkiId(),
            "the identity message has "
                + envelope.weight()
                + " bytes; the limit is "
                + settings.maxItemBytes());
        return Optional.empty();
      }
      return switch (services.codec().decode(envelope)) {
        case Decoded.Value<SignedMessage>(SignedMessage message) -> asItem(message, from);
        case Decoded.Failed<SignedMessage> failed -> {
          rejections.add(Rejection.of(failed.reason()), from.peer().pkiId(), failed.explanation());
          yield Optional.empty();
        }
      };
    }

    private Optional<PullItem> asItem(SignedMessage message, ConnectionInfo from) {
      if (message.content() instanceof Content.PeerIdentityMessage identity) {
        return Optional.of(new PullItem(identity.pkiId().value(), message));
      }
      rejections.add(Rejection.UNEXPECTED_ELEMENT, from.peer().pkiId(), "not an identity");
      return Optional.empty();
    }

    @Override
    public void deliver(PullItem item, ConnectionInfo from, Now now) {
      if (item.message().content() instanceof Content.PeerIdentityMessage message) {
        verifications.verify(
            new MessageCheck(item.message(), message.pkiId(), signerOf(message)),
            from.peer().pkiId(),
            now,
            (result, later) -> verified(message.pkiId(), from.peer().pkiId(), result, later));
      }
    }

    /**
     * Returns the signer to verify the message against. A known identity is not validated again.
     */
    private Signer signerOf(Content.PeerIdentityMessage message) {
      return mapper
          .peek(message.pkiId())
          .filter(known -> known.identity().equals(message.identity()))
          .<Signer>map(Signer.Known::new)
          .orElseGet(() -> new Signer.Carried(message.identity()));
    }

    /**
     * Returns the fingerprint of the identities that this node offers to a peer. The fingerprint is
     * sent in the message that starts a pull. A peer with the same fingerprint has nothing new to
     * offer.
     */
    @Override
    public Bytes hint(PkiId peer, Now now) {
      return mapper
          .peek(peer)
          .map(known -> offers.to(known.org(), now).fingerprint())
          .orElse(Bytes.EMPTY);
    }

    @Override
    public List<Bytes> offer(ConnectionInfo requester, Bytes hint, Now now) {
      IdentityOffers.Offer offer = offers.to(requester.peer().org(), now);
      return hint.equals(offer.fingerprint()) ? List.of() : offer.names();
    }

    @Override
    public Predicate<Bytes> disclosedTo(ConnectionInfo requester, Now now) {
      OrgId org = requester.peer().org();
      return name ->
          messages
              .get(new PkiId(name))
              .filter(item -> offers.isFor(org, item.identity(), now))
              .isPresent();
    }

    @Override
    public Optional<Envelope> item(Bytes digest) {
      return messages.get(new PkiId(digest)).map(IdentityMessages.Item::envelope);
    }
  }
}
