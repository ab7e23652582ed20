// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.howto;

import dev.hearsay.application.node.AckReport;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.IncomingMessage;
import dev.hearsay.application.service.MessageFilter;
import dev.hearsay.application.service.SendCriteria;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content.PrivateDataMessage;
import dev.hearsay.domain.message.Content.PrivatePayload;
import dev.hearsay.domain.message.GossipMessage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** A class that applications have copied to send events and questions as private data. */
final class Bus {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** Runs the callbacks of {@link #ask}, so that a slow one delays no other answer or timeout. */
  private static final Executor CALLBACKS =
      Executors.newCachedThreadPool(Thread.ofPlatform().name("bus-callback").daemon().factory());

  private record Question(PkiId peer, String id) {}

  private final GossipService node;
  private final String application;
  private final Map<Question, CompletableFuture<Bytes>> questions = new ConcurrentHashMap<>();

  /** Publishes the application's name as the node's metadata, once the handlers are in place. */
  public Bus(
      GossipService node,
      String application,
      Consumer<Bytes> onEvent,
      UnaryOperator<Bytes> onQuestion) {
    this.node = node;
    this.application = application;
    on("event", (in, event) -> onEvent.accept(event.rwset()));
    on(
        "question",
        (in, question) ->
            in.respond(message("answer", question.txId(), onQuestion.apply(question.rwset()))));
    on("answer", this::answered);
    node.updateMetadata(Bytes.utf8(application));
  }

  /** Returns the other instances that are listed right now. */
  public List<NetworkMember> instances() {
    return node.peers().stream().filter(this::isInstance).toList();
  }

  /** Sends an event to the other instances, and reports how many of them have handled it. */
  public CompletionStage<AckReport> broadcast(Bytes event) {
    var toAll = SendCriteria.of(TIMEOUT, 0, Integer.MAX_VALUE).matching(this::isInstance);
    return node.sendByCriteria(message("event", "", event), toAll);
  }

  /** Asks one instance. The stage fails if the instance dies, throws or takes too long. */
  public CompletionStage<Bytes> ask(NetworkMember instance, Bytes text) {
    var question = new Question(instance.pkiId(), UUID.randomUUID().toString());
    var answer = new CompletableFuture<Bytes>();
    questions.put(question, answer);
    var result =
        answer
            .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
            .whenCompleteAsync((value, failure) -> questions.remove(question), CALLBACKS);
    var toOne =
        SendCriteria.of(TIMEOUT, 1, 1)
            .matching(peer -> peer.pkiId().equals(question.peer()) && isInstance(peer));
    return node.sendByCriteria(message("question", question.id(), text), toOne)
        .thenCompose(_ -> result);
  }

  private void answered(IncomingMessage in, PrivatePayload answer) {
    var waiting = questions.get(new Question(in.from().peer().pkiId(), answer.txId()));
    if (waiting != null) {
      waiting.complete(answer.rwset());
    }
  }

  /** Any member can declare any metadata, but its certificate proves its organization. */
  private boolean isInstance(NetworkMember peer) {
    return peer.metadata().equals(Bytes.utf8(application)) && node.isInMyOrg(peer.pkiId());
  }

  /** The message has no channel, because a Fabric peer would otherwise store it as private data. */
  private GossipMessage message(String kind, String id, Bytes data) {
    var payload = new PrivatePayload(kind, application, id, data, 0, Bytes.EMPTY);
    return GossipMessage.of(new PrivateDataMessage(payload));
  }

  private void on(String kind, BiConsumer<IncomingMessage, PrivatePayload> handler) {
    var filter =
        MessageFilter.<IncomingMessage>everything()
            .saying(PrivateDataMessage.class)
            .where(in -> node.isInMyOrg(in.from().peer().pkiId()))
            .where(in -> payload(in).namespace().equals(application))
            .where(in -> payload(in).collection().equals(kind));
    node.acceptPassThrough(filter)
        .consume(in -> {
          String error = "the " + kind + " handler failed";
          try {
            handler.accept(in, payload(in));
            error = "";
          } finally {
            if (!kind.equals("answer")) {
              in.acknowledge(error);
            }
          }
        });
  }

  private static PrivatePayload payload(IncomingMessage in) {
    return ((PrivateDataMessage) in.content()).payload();
  }
}
