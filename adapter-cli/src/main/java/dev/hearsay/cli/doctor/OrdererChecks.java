// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.doctor;

import dev.hearsay.application.base.Pacer;
import dev.hearsay.application.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.application.service.HeapLimits;
import dev.hearsay.cli.client.AdminClient;
import dev.hearsay.cli.client.AdminException;
import dev.hearsay.cli.node.NodePreview;
import dev.hearsay.crypto.block.BlockHeadline;
import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.DeliveryEnd;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.domain.port.OrdererClient.Content;
import dev.hearsay.domain.port.OrdererClient.DeliverRequest;
import dev.hearsay.domain.port.OrdererListener;
import dev.hearsay.grpc.GrpcLimits;
import dev.hearsay.grpc.GrpcOrdererClient;
import dev.hearsay.grpc.GrpcTransports;
import dev.hearsay.http.admin.LedgerInfo;
import dev.hearsay.http.operations.HttpAddress;
import dev.hearsay.http.operations.HttpSecurity;
import dev.hearsay.ledger.ChannelFile;
import dev.hearsay.wire.config.ConfigBlocks;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Asks the orderers of each channel for the next block that the node needs, side by side until the
 * first of them that does not fail sends what the node accepts. For a node that runs here and never
 * leads, somebody else should bring it that block.
 */
final class OrdererChecks implements AutoCloseable {
  /** For the answer after connecting. */
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  /** For a further block of an orderer that has answered. */
  private static final Duration NEXT_BLOCK = Duration.ofSeconds(1);

  /** For the way of a new block through peers that pull it. */
  private static final Duration TRANSFER = Duration.ofSeconds(15);

  private static final Duration POLLING = Duration.ofMillis(500);

  private static final Set<DeliveryEnd> WITHOUT_ANSWER =
      EnumSet.of(DeliveryEnd.UNREACHABLE, DeliveryEnd.CONNECTION_LOST, DeliveryEnd.LAGGING);

  private final NodePreview node;
  private final GrpcTransports transports = new GrpcTransports(1);
  private final GrpcOrdererClient client;
  private final AtomicLong deliveries = new AtomicLong();

  /** What has come for each delivery, for the thread that asks. */
  private final Map<Long, BlockingQueue<Answer>> answers = new ConcurrentHashMap<>();

  /** The orderers of each channel whose answers count. */
  private final Map<ChannelId, Set<String>> contacts = new LinkedHashMap<>();

  /**
   * What came for a delivery.
   *
   * @param block empty if none came
   * @param end null if it was a block
   */
  private record Answer(Bytes block, @Nullable Failure end) {
    static Answer failed(DeliveryEnd cause, String detail) {
      return new Answer(Bytes.EMPTY, new Failure(cause, detail));
    }
  }

  private record Failure(DeliveryEnd cause, String detail) {}

  /**
   * What the node says if it runs here.
   *
   * @param hasFile whether the configuration in the file of the channel is in force there
   */
  private record Running(LedgerInfo ledger, boolean hasFile) {}

  OrdererChecks(NodePreview node, InstantSource clock) {
    this.node = node;
    this.client =
        new GrpcOrdererClient(
            node.settings().ordererTransport(),
            transports,
            node.crypto().self().identity(),
            node.crypto()::sign,
            clock,
            GrpcLimits.DEFAULTS.capReceive(HeapLimits.ofThisProcess()::largestMessage).sizes());
    client.start(new Queue());
  }

  /** The addresses that were contacted, in each channel up to the first orderer that answers. */
  List<String> contacts() {
    return contacts.values().stream().flatMap(Set::stream).distinct().toList();
  }

  /** Asks all of them, and returns what was found. */
  List<Finding> find() throws InterruptedException {
    node.channels().forEach(channel -> contacts.put(channel.channel(), new LinkedHashSet<>()));
    return ConcurrentChecks.ask(node.channels(), this::find).stream()
        .flatMap(Optional::stream)
        .toList();
  }

  private Optional<Finding> find(ChannelFile channel) throws InterruptedException {
    Optional<Running> running = running(channel);
    if (node.settings().delivery().leadership() != Leadership.NONE) {
      return check(channel, running);
    }
    return running.isPresent() ? checkFollower(channel, running.get()) : Optional.empty();
  }

  /** Empty if the node does not run here, or answers only certain clients. */
  private Optional<Running> running(ChannelFile channel) throws InterruptedException {
    Optional<Endpoint> admin = admin().filter(Endpoint::isDialable);
    if (admin.isEmpty()) {
      return Optional.empty();
    }
    try (AdminClient client = new AdminClient(admin.get())) {
      String self = node.crypto().self().pkiId().value().toHex();
      return self.equals(client.get("/node").get("id"))
          ? Optional.of(
              new Running(
                  client.ledger(channel.channel()), isInForce(channel, client.get("/channels"))))
          : Optional.empty();
    } catch (AdminException notRunning) {
      return Optional.empty();
    }
  }

  private static boolean isInForce(ChannelFile channel, Map<String, Object> state) {
    return state.get("channels") instanceof List<?> channels
        && channels.stream()
            .anyMatch(one ->
                one instanceof Map<?, ?> found
                    && channel.channel().toString().equals(found.get("name"))
                    && found.get("configuration") instanceof Number sequence
                    && sequence.longValue() == channel.config().sequence());
  }

  /** Where the node answers if it runs; empty if it does not, or only to certain clients. */
  private Optional<Endpoint> admin() {
    if (!(node.settings().admin().security() instanceof HttpSecurity.Plaintext)) {
      return Optional.empty();
    }
    return switch (node.settings().admin().address()) {
      case HttpAddress.Off ignored -> Optional.empty();
      case HttpAddress.On on -> Optional.of(Endpoint.of(on.listen().host(), on.listen().port()));
      case HttpAddress.Default usual ->
          Optional.of(Endpoint.of(usual.listen().host(), usual.listen().port()));
    };
  }

  private Optional<Finding> checkFollower(ChannelFile channel, Running running)
      throws InterruptedException {
    long next = running.ledger().height();
    if (!isOrdered(next, channel)) {
      return Optional.empty();
    }
    Optional<Finding> rejected =
        check(channel, Optional.of(running))
            .filter(finding -> finding.mistake() == Problem.BLOCKS_REJECTED);
    if (rejected.isPresent()) {
      return rejected;
    }
    long end = System.nanoTime() + TRANSFER.toNanos();
    while (running(channel).filter(now -> now.ledger().height() == next).isPresent()) {
      if (System.nanoTime() > end) {
        return Optional.of(
            new Finding(
                Problem.NOBODY_FETCHES_BLOCKS,
                "channel %s: the orderers have block %s, and the node does not get it"
                    .formatted(channel.channel(), Long.toUnsignedString(next))));
      }
      Pacer.pause(POLLING);
    }
    return Optional.empty();
  }

  /** Whether the first orderer that can be reached has a block. */
  private boolean isOrdered(long number, ChannelFile channel) throws InterruptedException {
    List<Answer> all =
        askUntil(channel, orderer -> ask(orderer, channel, number), answer -> answer.end() == null);
    return !all.isEmpty() && !all.getLast().block().isEmpty();
  }

  /** The answers of a channel's orderers, up to the first one that is enough. */
  private <R> List<R> askUntil(
      ChannelFile channel, ConcurrentChecks.Question<Orderer, R> question, Predicate<R> isEnough)
      throws InterruptedException {
    List<Orderer> orderers = orderersOf(channel);
    List<R> all = ConcurrentChecks.askUntil(orderers, question, isEnough);
    Set<String> contacted = Objects.requireNonNull(contacts.get(channel.channel()));
    orderers.subList(0, all.size()).forEach(orderer -> contacted.add(orderer.endpoint().text()));
    return all;
  }

  private List<Orderer> orderersOf(ChannelFile channel) {
    return ConfigBlocks.orderingService(channel.block())
        .map(node.settings().delivery()::overridden)
        .orElseThrow()
        .orderers();
  }

  /** Whether a node that leads gets blocks, and accepts them. */
  private Optional<Finding> check(ChannelFile channel, Optional<Running> running)
      throws InterruptedException {
    LedgerInfo end = judgedByFile(channel, running);
    List<Optional<Finding>> all =
        askUntil(channel, orderer -> check(orderer, channel, end), Optional::isEmpty);
    List<Finding> problems = all.stream().flatMap(Optional::stream).toList();
    if (problems.size() < all.size()) {
      return Optional.empty();
    }
    String evidence = problems.stream().map(Finding::evidence).collect(Collectors.joining("; "));
    return problems.stream()
        .map(Finding::mistake)
        .max(Comparator.naturalOrder())
        .map(last -> new Finding(last, "channel %s: %s".formatted(channel.channel(), evidence)));
  }

  /** What is wrong with an orderer; empty if it sends blocks that the node accepts. */
  private Optional<Finding> check(Orderer orderer, ChannelFile channel, LedgerInfo end)
      throws InterruptedException {
    Answer answer = ask(orderer, channel, end.height());
    if (answer.end() instanceof Failure(DeliveryEnd cause, String detail)) {
      return Optional.of(new Finding(mistake(cause, detail), orderer.endpoint() + ": " + detail));
    }
    return rejection(channel, end, answer.block())
        .map(reason ->
            new Finding(
                Problem.BLOCKS_REJECTED,
                "%s: block %s: %s"
                    .formatted(orderer.endpoint(), Long.toUnsignedString(end.height()), reason)));
  }

  private Problem mistake(DeliveryEnd cause, String detail) {
    if (TlsCertificate.isRefusedAsClient(node.settings().transport().security(), detail)) {
      return Problem.CERTIFICATE_PURPOSE;
    }
    return WITHOUT_ANSWER.contains(cause) ? Problem.ORDERERS_UNREACHABLE : Problem.ORDERERS_REFUSE;
  }

  /**
   * The end of the node's ledger if the configuration in the file of a channel judges its next
   * block. Otherwise the end of a ledger that has come to the block in the file.
   */
  private static LedgerInfo judgedByFile(ChannelFile channel, Optional<Running> running) {
    BlockHeadline file = channel.headline();
    return running
        .filter(Running::hasFile)
        .map(Running::ledger)
        .orElseGet(() -> new LedgerInfo(file.number() + 1, file.hash(), file.number(), 0));
  }

  /**
   * Why the node rejects the next block of its ledger; empty if it accepts it.
   *
   * @param header empty if there is no such block yet
   */
  private Optional<String> rejection(ChannelFile channel, LedgerInfo end, Bytes header) {
    if (header.isEmpty()) {
      return Optional.empty();
    }
    BlockLink link = node.crypto().linkOf(header);
    if (link.isKnown() && !link.previousHash().equals(end.hash())) {
      return Optional.of("it does not continue the node's ledger");
    }
    return node.crypto().verifyHeader(channel.channel(), end.height(), header)
            instanceof BlockVerdict.Refused(String detail)
        ? Optional.of(detail)
        : Optional.empty();
  }

  /**
   * Asks an orderer for a block, beginning with the one before it, which each orderer of the
   * channel has.
   *
   * @return a failure, or what the orderer has of the block: nothing if it does not exist yet
   */
  private Answer ask(Orderer orderer, ChannelFile channel, long number)
      throws InterruptedException {
    long delivery = deliveries.incrementAndGet();
    answers.put(delivery, new LinkedBlockingQueue<>());
    try {
      return ask(
          delivery, orderer, new DeliverRequest(channel.channel(), number - 1, Content.HEADERS));
    } finally {
      client.cancel(delivery);
      answers.remove(delivery);
    }
  }

  private Answer ask(long delivery, Orderer orderer, DeliverRequest request)
      throws InterruptedException {
    client.deliver(delivery, orderer, request);
    client.request(delivery, 2);
    Duration patience = node.settings().delivery().patience().connectTimeout().plus(PATIENCE);
    Answer before =
        await(delivery, patience)
            .orElseGet(() ->
                Answer.failed(
                    DeliveryEnd.LAGGING, "no answer within " + patience.toSeconds() + " s"));
    return before.end() == null
        ? await(delivery, NEXT_BLOCK)
            .filter(next -> next.end() == null)
            .orElseGet(() -> new Answer(Bytes.EMPTY, null))
        : before;
  }

  private Optional<Answer> await(long delivery, Duration patience) throws InterruptedException {
    return Optional.ofNullable(
        Objects.requireNonNull(answers.get(delivery))
            .poll(patience.toMillis(), TimeUnit.MILLISECONDS));
  }

  @Override
  public void close() {
    client.close();
    transports.close();
  }

  private final class Queue implements OrdererListener {
    /** Drops what comes for a delivery after the answer. */
    private void add(long delivery, Answer answer) {
      BlockingQueue<Answer> waiting = answers.get(delivery);
      if (waiting != null) {
        waiting.add(answer);
      }
    }

    @Override
    public void received(long delivery, Bytes block) {
      add(delivery, new Answer(block, null));
    }

    @Override
    public void ended(long delivery, DeliveryEnd cause, String detail) {
      add(delivery, Answer.failed(cause, detail));
    }
  }
}
