// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.doctor;

import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.cli.client.AdminClient;
import dev.hearsay.cli.client.AdminException;
import dev.hearsay.cli.client.JsonObject;
import dev.hearsay.cli.node.NodePreview;
import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.LedgerCrypto;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.domain.port.OrdererClient.Content;
import dev.hearsay.domain.port.OrdererClient.DeliverRequest;
import dev.hearsay.domain.port.OrdererListener;
import dev.hearsay.domain.port.TlsFailure;
import dev.hearsay.peer.admin.HttpAddress;
import dev.hearsay.peer.admin.HttpSecurity;
import dev.hearsay.peer.admin.LedgerInfo;
import dev.hearsay.peer.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.wire.config.ConfigBlocks;
import java.time.Duration;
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
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The checks that ask each channel's orderers for the next block that the node needs. The orderers
 * are asked concurrently, until one of them sends a block that the node accepts. If the node is
 * running on this machine and never acts as leader, the checks also verify that the node receives
 * that block from another peer.
 *
 * <p>Headers suffice for these checks, but orderers limit header streams and block streams
 * separately. If the node may need a block stream, the checks therefore ask for one too.
 */
final class OrdererChecks {
  /** How long to wait for a response after connecting. */
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(5);

  /** How long to wait for the next block from an orderer that has already responded. */
  private static final Duration NEXT_BLOCK = Duration.ofSeconds(1);

  /** How long a new block may take to reach the node if peers have to pull the block. */
  private static final Duration TRANSFER = Duration.ofSeconds(15);

  /** Each client is used for a single delivery. */
  private static final long DELIVERY = 1;

  /** An orderer refuses this block as soon as it has admitted the stream, and sends no data. */
  private static final long NONEXISTENT_BLOCK = Long.MAX_VALUE;

  private static final String NO_BLOCK_STREAM =
      ": SERVICE_UNAVAILABLE: it sends headers but no blocks, so it has probably reached its limit"
          + " on block streams (General.Limits.Concurrency.DeliverService)";

  private static final Duration POLLING = Duration.ofMillis(500);

  private static final Set<DeliveryEnd> WITHOUT_ANSWER =
      EnumSet.of(DeliveryEnd.UNREACHABLE, DeliveryEnd.CONNECTION_LOST, DeliveryEnd.LAGGING);

  private final NodePreview node;

  /** For each channel, the orderers whose answers were evaluated. */
  private final Map<ChannelId, Set<String>> contacts = new LinkedHashMap<>();

  /** An orderer's response. */
  private sealed interface Answer {}

  /** The header of a block, or no bytes if the block does not exist yet. */
  private record Block(Bytes header) implements Answer {}

  /** The end of a delivery, with its cause if the client reported a TLS failure. */
  private record Failure(DeliveryEnd cause, String detail, @Nullable TlsFailure tls)
      implements Answer {}

  /**
   * The state that the node reports if it is running on this machine.
   *
   * @param hasFile whether the node is currently using the configuration from the channel's block
   *     file
   * @param hasOrderer whether the node holds a block stream, which may be the orderer's last one
   */
  private record Running(LedgerInfo ledger, boolean hasFile, boolean hasOrderer) {}

  OrdererChecks(NodePreview node) {
    this.node = node;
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

  private Optional<Finding> find(JoinBlock channel) throws InterruptedException {
    Optional<Running> running = running(channel);
    if (node.settings().delivery().leadership() != Leadership.NONE) {
      return check(channel, running, running.filter(Running::hasOrderer).isEmpty());
    }
    return running.isPresent() ? checkFollower(channel, running.get()) : Optional.empty();
  }

  /**
   * Returns the node's state, or empty if it is not running on this machine or its admin API
   * requires TLS.
   */
  private Optional<Running> running(JoinBlock channel) throws InterruptedException {
    Optional<Endpoint> admin = admin().filter(Endpoint::isDialable);
    if (admin.isEmpty()) {
      return Optional.empty();
    }
    try (AdminClient client = new AdminClient(admin.get())) {
      String self = node.crypto().self().pkiId().value().toHex();
      return self.equals(client.get("/node").get("id"))
          ? Optional.of(stateOf(channel, client))
          : Optional.empty();
    } catch (AdminException notRunning) {
      return Optional.empty();
    }
  }

  private static Running stateOf(JoinBlock channel, AdminClient client)
      throws InterruptedException {
    JsonObject state =
        new JsonObject(client.get("/channels"))
            .objects("channels").stream()
                .filter(found -> found.text("name").equals(channel.channel().toString()))
                .findFirst()
                .orElse(new JsonObject(Map.of()));
    return new Running(
        client.ledger(channel.channel()),
        state.text("configuration").equals(Long.toString(channel.config().sequence())),
        !state.text("orderer").isEmpty());
  }

  /**
   * Returns the address of the node's admin API, or empty if the API is disabled or requires TLS.
   */
  private Optional<Endpoint> admin() {
    if (!(node.settings().admin().security() instanceof HttpSecurity.Plaintext)) {
      return Optional.empty();
    }
    return switch (node.settings().admin().address()) {
      case HttpAddress.Off _ -> Optional.empty();
      case HttpAddress.On on -> Optional.of(Endpoint.of(on.listen().host(), on.listen().port()));
      case HttpAddress.Default usual ->
          Optional.of(Endpoint.of(usual.listen().host(), usual.listen().port()));
    };
  }

  private Optional<Finding> checkFollower(JoinBlock channel, Running running)
      throws InterruptedException {
    long next = running.ledger().height();
    if (!isOrdered(next, channel)) {
      return Optional.empty();
    }
    Optional<Finding> rejected =
        check(channel, Optional.of(running), /* needsStream= */ false)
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
      Thread.sleep(POLLING);
    }
    return Optional.empty();
  }

  /** Returns whether the first reachable orderer has the given block. */
  private boolean isOrdered(long number, JoinBlock channel) throws InterruptedException {
    List<Answer> all =
        askUntil(channel, orderer -> ask(orderer, channel, number), Block.class::isInstance);
    return !all.isEmpty() && all.getLast() instanceof Block(Bytes header) && !header.isEmpty();
  }

  /**
   * Returns the answers of a channel's orderers, up to the first answer that satisfies {@code
   * isEnough}.
   */
  private <R> List<R> askUntil(
      JoinBlock channel, ConcurrentChecks.Question<Orderer, R> question, Predicate<R> isEnough)
      throws InterruptedException {
    List<Orderer> orderers = orderersOf(channel);
    List<R> all = ConcurrentChecks.askUntil(orderers, question, isEnough);
    Set<String> contacted = Objects.requireNonNull(contacts.get(channel.channel()));
    orderers.subList(0, all.size()).forEach(orderer -> contacted.add(orderer.endpoint().text()));
    return all;
  }

  private List<Orderer> orderersOf(JoinBlock channel) {
    return ConfigBlocks.orderingService(channel.block())
        .map(node.settings().delivery()::overridden)
        .orElseThrow()
        .orderers();
  }

  /**
   * Checks that the node would receive and accept blocks if it were a leader.
   *
   * @param needsStream whether an orderer must also have a free block stream
   */
  private Optional<Finding> check(JoinBlock channel, Optional<Running> running, boolean needsStream)
      throws InterruptedException {
    if (orderersOf(channel).isEmpty()) {
      return Optional.of(
          new Finding(
              Problem.ORDERERS_UNREACHABLE,
              "channel %s: its configuration has no orderer's address".formatted(channel.channel()),
              "Add the orderers' addresses to the channel configuration, or set"
                  + " `peer.gossip.orgLeader` and `peer.gossip.useLeaderElection` to `false`."));
    }
    LedgerInfo end = startingPoint(channel, running);
    List<Optional<Finding>> all =
        askUntil(channel, orderer -> check(orderer, channel, end, needsStream), Optional::isEmpty);
    List<Finding> problems = all.stream().flatMap(Optional::stream).toList();
    if (problems.size() < all.size()) {
      return Optional.empty();
    }
    String evidence = problems.stream().map(Finding::evidence).collect(Collectors.joining("; "));
    return problems.stream()
        .map(Finding::problem)
        .max(Comparator.naturalOrder())
        .map(last ->
            new Finding(
                last,
                "channel %s: %s".formatted(channel.channel(), evidence),
                remediesFor(last, problems)));
  }

  private static String remediesFor(Problem problem, List<Finding> findings) {
    return findings.stream()
        .filter(finding -> finding.problem() == problem)
        .map(Finding::remedy)
        .distinct()
        .collect(Collectors.joining(" "));
  }

  /** Returns the problem with an orderer, or empty if it sends blocks that the node accepts. */
  private Optional<Finding> check(
      Orderer orderer, JoinBlock channel, LedgerInfo end, boolean needsStream)
      throws InterruptedException {
    return switch (ask(orderer, channel, end.height())) {
      case Failure failure when !isReached(failure) ->
          Optional.of(
              Finding.unconnected(problemFor(failure), orderer.endpoint(), failure.detail()));
      case Failure failure ->
          Optional.of(
              new Finding(problemFor(failure), orderer.endpoint() + ": " + failure.detail()));
      case Block _ when needsStream && refusesBlockStream(orderer, channel) ->
          Optional.of(new Finding(Problem.ORDERERS_REFUSE, orderer.endpoint() + NO_BLOCK_STREAM));
      case Block(Bytes header) ->
          rejection(channel, end, header)
              .map(reason ->
                  new Finding(
                      Problem.BLOCKS_REJECTED,
                      "%s: block %s: %s"
                          .formatted(
                              orderer.endpoint(), Long.toUnsignedString(end.height()), reason)));
    };
  }

  private boolean refusesBlockStream(Orderer orderer, JoinBlock channel)
      throws InterruptedException {
    return ask(orderer, DeliverRequest.from(channel.channel(), NONEXISTENT_BLOCK, Content.BLOCKS))
            instanceof Failure failure
        && failure.cause() == DeliveryEnd.SERVICE_UNAVAILABLE;
  }

  private Problem problemFor(Failure failure) {
    if (TlsCertificate.isRefusedAsClient(node.settings().tls(), failure.tls())) {
      return Problem.CERTIFICATE_PURPOSE;
    }
    return WITHOUT_ANSWER.contains(failure.cause())
        ? Problem.ORDERERS_UNREACHABLE
        : Problem.ORDERERS_REFUSE;
  }

  /**
   * Returns the ledger position at which the check starts. If the running node is using the
   * configuration from the channel's block file, this position is the end of the node's ledger.
   * Otherwise, it is the position immediately after the block in that file.
   */
  private LedgerInfo startingPoint(JoinBlock channel, Optional<Running> running) {
    if (running.filter(Running::hasFile).isPresent()) {
      return running.get().ledger();
    }
    long number = node.numberOf(channel);
    return new LedgerInfo(number + 1, node.crypto().linkOf(channel.block()).hash(), number, 0);
  }

  /**
   * Returns why the node would reject the next block of its ledger, or empty if it would accept the
   * block.
   *
   * @param header the block's header, or empty if the block does not exist yet
   */
  private Optional<String> rejection(JoinBlock channel, LedgerInfo end, Bytes header) {
    if (header.isEmpty()) {
      return Optional.empty();
    }
    if (!node.crypto().linkOf(header).follows(end.height(), end.hash())) {
      return Optional.of("it does not extend the node's ledger");
    }
    return LedgerCrypto.of(node.crypto()).verifyHeader(channel.channel(), end.height(), header)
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
  private Answer ask(Orderer orderer, JoinBlock channel, long number) throws InterruptedException {
    return ask(orderer, DeliverRequest.from(channel.channel(), number - 1, Content.HEADERS));
  }

  /** Returns a failure, or the request's second block. */
  private Answer ask(Orderer orderer, DeliverRequest request) throws InterruptedException {
    List<Answer> answers =
        ConcurrentChecks.askEveryAddress(
            orderer.endpoint(),
            address -> askOnce(new Orderer(address, orderer.tlsRoots()), request),
            OrdererChecks::isReached);
    return isReached(answers.getLast()) ? answers.getLast() : answers.getFirst();
  }

  private static boolean isReached(Answer answer) {
    return !(answer instanceof Failure failure && failure.cause() == DeliveryEnd.UNREACHABLE);
  }

  private Answer askOnce(Orderer orderer, DeliverRequest request) throws InterruptedException {
    Answers answers = new Answers();
    try (OrdererClient client = node.adapters().newOrdererClient()) {
      client.start(answers);
      client.deliver(DELIVERY, orderer, request);
      client.request(DELIVERY, 2);
      Duration timeout =
          node.settings().delivery().timeouts().connectTimeout().plus(RESPONSE_TIMEOUT);
      return switch (answers.next(timeout)) {
        case null ->
            new Failure(
                DeliveryEnd.LAGGING, "no response within " + timeout.toSeconds() + " s", null);
        case Failure failure -> failure;
        case Block preceding ->
            answers.next(NEXT_BLOCK) instanceof Block block ? block : new Block(Bytes.EMPTY);
      };
    }
  }

  /** The pending answers of one delivery. */
  private static final class Answers implements OrdererListener {
    private final BlockingQueue<Answer> queue = new LinkedBlockingQueue<>();
    private volatile @Nullable TlsFailure tls;

    /** Returns the next answer, or null on timeout. */
    @Nullable Answer next(Duration timeout) throws InterruptedException {
      return queue.poll(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public void received(long delivery, Bytes block) {
      queue.add(new Block(block));
    }

    @Override
    public void tlsFailed(long delivery, TlsFailure cause) {
      tls = cause;
    }

    @Override
    public void ended(long delivery, DeliveryEnd cause, String detail) {
      queue.add(new Failure(cause, detail, tls));
    }

    @Override
    public void receiving(long delivery, int bytes) {}

    @Override
    public void probed(long delivery, ProbeResult finding) {}
  }
}
