// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.doctor;

import dev.hearsay.application.admin.HttpAddress;
import dev.hearsay.application.admin.HttpSecurity;
import dev.hearsay.application.admin.LedgerInfo;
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
 * The checks that ask each channel's orderers for the next block that the node needs. The orderers
 * are asked concurrently, until one of them sends a block that the node accepts. If the node is
 * running on this machine and never acts as leader, the checks also verify that the node receives
 * that block from another peer.
 */
final class OrdererChecks implements AutoCloseable {
  /** How long to wait for a response after connecting. */
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(5);

  /** How long to wait for the next block from an orderer that has already responded. */
  private static final Duration NEXT_BLOCK = Duration.ofSeconds(1);

  /** How long a new block may take to reach the node if peers have to pull the block. */
  private static final Duration TRANSFER = Duration.ofSeconds(15);

  private static final Duration POLLING = Duration.ofMillis(500);

  private static final Set<DeliveryEnd> WITHOUT_ANSWER =
      EnumSet.of(DeliveryEnd.UNREACHABLE, DeliveryEnd.CONNECTION_LOST, DeliveryEnd.LAGGING);

  private final NodePreview node;
  private final GrpcTransports transports = new GrpcTransports(1);
  private final GrpcOrdererClient client;
  private final AtomicLong deliveries = new AtomicLong();

  /** The pending answers for each delivery, consumed by the requesting thread. */
  private final Map<Long, BlockingQueue<Answer>> answers = new ConcurrentHashMap<>();

  /** For each channel, the orderers whose answers were evaluated. */
  private final Map<ChannelId, Set<String>> contacts = new LinkedHashMap<>();

  /**
   * A response received for a delivery.
   *
   * @param block the block, or empty if no block arrived
   * @param end the failure that ended the delivery, or null if it did not fail
   */
  private record Answer(Bytes block, @Nullable Failure end) {
    static Answer failed(DeliveryEnd cause, String detail) {
      return new Answer(Bytes.EMPTY, new Failure(cause, detail));
    }
  }

  private record Failure(DeliveryEnd cause, String detail) {}

  /**
   * The state that the node reports if it is running on this machine.
   *
   * @param hasFile whether the node is currently using the configuration from the channel's block
   *     file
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

  /**
   * Returns the addresses that were contacted. For each channel, the list includes the orderers up
   * to and including the first one that responded.
   */
  List<String> contacts() {
    return contacts.values().stream().flatMap(Set::stream).distinct().toList();
  }

  /** Runs the checks for all channels and returns the findings. */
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

  /**
   * Returns the node's state, or empty if it is not running on this machine or its admin API
   * requires TLS.
   */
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
                  client.ledger(channel.channel()), isInEffect(channel, client.get("/channels"))))
          : Optional.empty();
    } catch (AdminException notRunning) {
      return Optional.empty();
    }
  }

  private static boolean isInEffect(ChannelFile channel, Map<String, Object> state) {
    return state.get("channels") instanceof List<?> channels
        && channels.stream()
            .anyMatch(one ->
                one instanceof Map<?, ?> found
                    && channel.channel().toString().equals(found.get("name"))
                    && found.get("configuration") instanceof Number sequence
                    && sequence.longValue() == channel.config().sequence());
  }

  /**
   * Returns the address of the node's admin API, or empty if the API is disabled or requires TLS.
   */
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
            .filter(finding -> finding.problem() == Problem.BLOCKS_REJECTED);
    if (rejected.isPresent()) {
      return rejected;
    }
    long end = System.nanoTime() + TRANSFER.toNanos();
    while (running(channel).filter(now -> now.ledger().height() == next).isPresent()) {
      if (System.nanoTime() > end) {
        return Optional.of(
            new Finding(
                Problem.NOBODY_FETCHES_BLOCKS,
                "channel %s: the orderers have block %s, but the node has not received it"
                    .formatted(channel.channel(), Long.toUnsignedString(next))));
      }
      Pacer.pause(POLLING);
    }
    return Optional.empty();
  }

  /** Returns whether the first reachable orderer has the given block. */
  private boolean isOrdered(long number, ChannelFile channel) throws InterruptedException {
    List<Answer> all =
        askUntil(channel, orderer -> ask(orderer, channel, number), answer -> answer.end() == null);
    return !all.isEmpty() && !all.getLast().block().isEmpty();
  }

  /**
   * Returns the answers of a channel's orderers, up to the first answer that satisfies {@code
   * isEnough}.
   */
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

  /** Checks that the node would receive and accept blocks if it were a leader. */
  private Optional<Finding> check(ChannelFile channel, Optional<Running> running)
      throws InterruptedException {
    LedgerInfo end = startingPoint(channel, running);
    List<Optional<Finding>> all =
        askUntil(channel, orderer -> check(orderer, channel, end), Optional::isEmpty);
    List<Finding> problems = all.stream().flatMap(Optional::stream).toList();
    if (problems.size() < all.size()) {
      return Optional.empty();
    }
    String evidence = problems.stream().map(Finding::evidence).collect(Collectors.joining("; "));
    return problems.stream()
        .map(Finding::problem)
        .max(Comparator.naturalOrder())
        .map(last -> new Finding(last, "channel %s: %s".formatted(channel.channel(), evidence)));
  }

  /** Returns the problem with an orderer, or empty if it sends blocks that the node accepts. */
  private Optional<Finding> check(Orderer orderer, ChannelFile channel, LedgerInfo end)
      throws InterruptedException {
    Answer answer = ask(orderer, channel, end.height());
    if (answer.end() instanceof Failure(DeliveryEnd cause, String detail)) {
      return Optional.of(
          new Finding(problemFor(cause, detail), orderer.endpoint() + ": " + detail));
    }
    return rejection(channel, end, answer.block())
        .map(reason ->
            new Finding(
                Problem.BLOCKS_REJECTED,
                "%s: block %s: %s"
                    .formatted(orderer.endpoint(), Long.toUnsignedString(end.height()), reason)));
  }

  private Problem problemFor(DeliveryEnd cause, String detail) {
    if (TlsCertificate.isRefusedAsClient(node.settings().transport().security(), detail)) {
      return Problem.CERTIFICATE_PURPOSE;
    }
    return WITHOUT_ANSWER.contains(cause) ? Problem.ORDERERS_UNREACHABLE : Problem.ORDERERS_REFUSE;
  }

  /**
   * Returns the ledger position at which the check starts. If the running node is using the
   * configuration from the channel's block file, this position is the end of the node's ledger.
   * Otherwise, it is the position immediately after the block in that file.
   */
  private static LedgerInfo startingPoint(ChannelFile channel, Optional<Running> running) {
    BlockHeadline file = channel.headline();
    return running
        .filter(Running::hasFile)
        .map(Running::ledger)
        .orElseGet(() -> new LedgerInfo(file.number() + 1, file.hash(), file.number(), 0));
  }

  /**
   * Returns why the node would reject the next block of its ledger, or empty if it would accept the
   * block.
   *
   * @param header the block's header, or empty if the block does not exist yet
   */
  private Optional<String> rejection(ChannelFile channel, LedgerInfo end, Bytes header) {
    if (header.isEmpty()) {
      return Optional.empty();
    }
    BlockLink link = node.crypto().linkOf(header);
    if (link.isKnown() && !link.previousHash().equals(end.hash())) {
      return Optional.of("it does not extend the node's ledger");
    }
    return node.crypto().verifyHeader(channel.channel(), end.height(), header)
            instanceof BlockVerdict.Refused(String detail)
        ? Optional.of(detail)
        : Optional.empty();
  }

  /**
   * Asks an orderer for a block. The request starts at the preceding block, which every orderer of
   * the channel has.
   *
   * @return a failure, or the requested block, which is empty if it does not exist yet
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
    Duration patience =
        node.settings().delivery().patience().connectTimeout().plus(RESPONSE_TIMEOUT);
    Answer before =
        await(delivery, patience)
            .orElseGet(() ->
                Answer.failed(
                    DeliveryEnd.LAGGING, "no response within " + patience.toSeconds() + " s"));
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
    /** Queues an answer, or drops it if the request has already finished. */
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
