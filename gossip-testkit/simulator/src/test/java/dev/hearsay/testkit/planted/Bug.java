// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.planted;

import static dev.hearsay.testkit.planted.Change.comparing;
import static dev.hearsay.testkit.planted.Change.constant;
import static dev.hearsay.testkit.planted.Change.first;
import static dev.hearsay.testkit.planted.Change.toAnswer;
import static dev.hearsay.testkit.planted.Change.toNothing;
import static dev.hearsay.testkit.planted.Change.withCall;
import static dev.hearsay.testkit.planted.Change.withoutAdding;
import static dev.hearsay.testkit.planted.Change.withoutCall;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_boolean;
import static java.lang.constant.ConstantDescs.CD_long;
import static java.lang.constant.ConstantDescs.INIT_NAME;
import static java.lang.constant.ConstantDescs.MTD_void;

import dev.hearsay.testkit.commit.FollowedInvariants;
import dev.hearsay.testkit.commit.MixedNetwork;
import dev.hearsay.testkit.commit.MixedScenario;
import dev.hearsay.testkit.fault.FaultKind;
import dev.hearsay.testkit.invariant.CommitInvariants;
import dev.hearsay.testkit.invariant.FailoverInvariant;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.Opcode;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** A bug in one method of the production code, and the invariant that must report it. */
enum Bug {
  /** Alive messages are pushed to other organizations with their secrets. */
  SECRET_PUSHED_TO_OTHER_ORGS(
      "domain.connection.EnvelopeFilter",
      "apply",
      withCall("isForeign", constant(false)),
      "no internal endpoint leaves its organization"),

  /** Membership responses have secrets for other organizations. */
  SECRET_SENT_IN_RESPONSE(
      "domain.connection.EnvelopeFilter",
      "encode",
      withCall("isForeign", constant(false)),
      "no internal endpoint leaves its organization"),

  /** After its verification, a message is not compared with the membership again. */
  FRESHNESS_NOT_CHECKED_AGAIN(
      "domain.discovery.MemberLifecycle",
      "applyUpdate",
      withCall("freshness", constant("domain.discovery.MemberLifecycle$Freshness", "NEW")),
      "no alive message is relayed twice"),

  /** A message replaces one with the same timestamp. */
  EQUAL_TIMESTAMP_ACCEPTED(
      "domain.id.PeerTime",
      "isAfter",
      comparing(Opcode.IFLT, Opcode.IFLE),
      "no alive message is relayed twice"),

  /** Membership responses are accepted with any nonce. */
  NONCE_NOT_MATCHED(
      "domain.discovery.MembershipSync",
      "accept",
      toAnswer(true),
      "responses are accepted once, and only to requests",
      16),

  /** All alive messages of a node have the same sequence number. */
  SEQUENCE_NOT_INCREASED(
      "domain.discovery.HeartbeatPublisher",
      "sign",
      withoutAdding(),
      "heartbeat timestamps increase"),

  /** Delivered blocks are not remembered. */
  BLOCK_DELIVERED_TWICE(
      "domain.block.state.DeliveredBlocks",
      "isPast",
      toAnswer(false),
      "each block is delivered at most once"),

  /** Signatures of alive messages and StateInfos are not verified. */
  SIGNATURE_NOT_VERIFIED(
      "domain.trust.MessageVerifier",
      "verifyBy",
      withCall("verify", constant(true)),
      "only verified messages are forwarded"),

  /** StateInfos are accepted from authors that may not read the channel. */
  READERS_RULE_SKIPPED(
      "domain.trust.MessageVerifier",
      "verifyReader",
      withCall("verifyByChannel", constant(true)),
      "only verified messages are forwarded",
      9),

  /** Blocks are pushed to members of all organizations. */
  BLOCK_PUSHED_TO_OTHER_ORGS(
      "domain.routing.ChannelRouting",
      "ownParticipants*",
      withCall("isOwnOrg", constant(true)),
      "no message leaves its channel"),

  /** Blocks are pulled from members of all organizations. */
  BLOCK_PULLED_FROM_OTHER_ORGS(
      "domain.channel.ChannelPeers",
      "listed",
      withCall("isOwn", constant(true)),
      "no message leaves its channel"),

  /** StateInfos are pushed to peers that are not in the channel. */
  STATE_INFO_PUSHED_OUTSIDE_CHANNEL(
      "domain.routing.ChannelRouting",
      "isInChannel",
      toAnswer(true),
      "no message leaves its channel"),

  /** A member is declared dead after a moment of silence. */
  EXPIRED_TOO_EARLY(
      "domain.discovery.MembershipTable",
      "silentFor*",
      withCall("compareTo", constant(true)),
      "no node is declared dead in a healthy network"),

  /** Dead members are never dialled. */
  NO_RECONNECTION("domain.discovery.Reconnector", "probe", toNothing(), "membership converges", 33),

  /** Changes of the StateInfo are not published. */
  STATE_INFO_NOT_PUBLISHED(
      "domain.channel.LocalStateInfo",
      "isDirty",
      toAnswer(false),
      "every expected block is delivered",
      4),

  /** New ledger heights are ignored. */
  HEIGHT_NOT_PUBLISHED("domain.channel.LocalStateInfo", "update", toAnswer(false), "heights agree"),

  /** Blocks are not verified. */
  BLOCK_NOT_VERIFIED(
      "domain.trust.MessageVerifier",
      "verify",
      withCall("verifyBlock", Bug::valid),
      "only verified blocks are delivered",
      9),

  /** A block that fails its verification counts as delivered, so that a valid copy is rejected. */
  INVALID_BLOCK_COUNTS_AS_DELIVERED(
      "domain.block.accept.ChannelBlocks",
      "failed",
      first(Bug::countAsDelivered),
      "every expected block is delivered",
      22),

  /** A node goes on after it was stopped. */
  TIMERS_AFTER_STOP(
      "application.node.Stop", "stopNow", toNothing(), "nothing runs after a node stops", 5),

  /** Send queues have no bound. */
  LANE_WITHOUT_BOUND(
      "domain.connection.SendQueues",
      "fits",
      toAnswer(true),
      "every queue and table is within its bound",
      4),

  /** Stored blocks never expire. */
  STORE_NEVER_EXPIRES(
      "domain.msgstore.BlockWindow",
      "expire",
      toNothing(),
      "every queue and table is within its bound",
      18),

  /** Rejected blocks are not counted. */
  DROP_NOT_COUNTED(
      "domain.block.BlockReports", "rejected", toNothing(), "every drop is counted with a reason"),

  /** After a full disk, the block that did not fit is appended even if earlier ones were lost. */
  GAP_AFTER_FULL_DISK(
      "peer.commit.LedgerWriter",
      "recover",
      withCall("height", Bug::heightOfFailedAppend),
      CommitInvariants.NO_SKIP,
      2),

  /** A restarted node continues after its join block instead of its ledger. */
  LEDGER_IGNORED_AT_RESTART(
      "peer.commit.Committer", "continueFromLedger", toNothing(), CommitInvariants.GAPLESS_PREFIX),

  /** The node is not told about a new configuration. */
  CONFIGURATION_NOT_APPLIED(
      "application.judge.ConfigurationTracker",
      "apply",
      toAnswer(Bug::noChange),
      CommitInvariants.RIGHT_CONFIGURATION),

  /**
   * A restarted node keeps the configuration of its join block, although its ledger has a newer
   * one.
   */
  STORED_CONFIGURATION_IGNORED(
      "application.judge.ConfigurationTracker",
      "isNewer",
      toAnswer(false),
      CommitInvariants.RIGHT_CONFIGURATION),

  /** Updates need no signatures of administrators. */
  ADMINISTRATORS_NOT_CHECKED(
      "domain.configupdate.ConfigReplay",
      "isFulfilled",
      toAnswer(true),
      CommitInvariants.PROVEN_CONFIGURATION),

  /** Anybody may create a configuration transaction. */
  CREATOR_NOT_CHECKED(
      "domain.configupdate.ConfigUpdateValidator",
      "validate",
      withCall("count", CodeBuilder::iconst_1),
      CommitInvariants.PROVEN_CONFIGURATION),

  /** Blocks are never forced. */
  BLOCKS_NOT_FORCED(
      "peer.commit.LedgerTarget", "force", toNothing(), CommitInvariants.DURABLE_HEIGHT),

  /** A channel stays suspended after its disk has been freed. */
  NOT_RESUMED_AFTER_FULL_DISK(
      "peer.channel.ChannelLifecycle", "resume", toNothing(), CommitInvariants.COMPLETE_LEDGER),

  /** A ledger skips to its join block without waiting for an answer from any source. */
  SILENCE_TAKEN_AS_DENIAL(
      "peer.history.CatchUp", "isGapPermanent", toAnswer(true), CommitInvariants.NO_SKIP, 3),
  /** Backfilled blocks are served before their signatures have been checked. */
  UNVERIFIED_HISTORY_SERVED(
      "peer.history.VerifiedBlocks",
      "read",
      withCall("isBelow", constant(false)),
      CommitInvariants.VALID_HISTORY,
      9),
  /** The hash of a join block is not compared with the ledger. */
  JOIN_BLOCK_NOT_COMPARED(
      "peer.commit.StoredChain",
      "requireSameChain",
      toNothing(),
      CommitInvariants.MATCHING_JOIN_BLOCK,
      4),
  /** The blocks that a failed write has lost reach the consumer again. */
  CONSUMER_REWOUND_AFTER_FULL_DISK(
      "peer.commit.LedgerWriter",
      "recover",
      first(Bug::rewindConsumer),
      CommitInvariants.CONSUMED_IN_ORDER),
  /** An orderer may send 256 blocks ahead, whatever their size. */
  BLOCKS_COUNTED_INSTEAD_OF_BYTES(
      "peer.delivery.SharedOrdererClient$View",
      "request",
      first(code -> code.loadConstant(256).istore(code.parameterSlot(1))),
      CommitInvariants.WITHIN_BUDGET,
      2),
  /** A leader publishes blocks, but never makes them durable. */
  PUBLISHED_BLOCKS_NOT_FORCED(
      "application.follower.Follower",
      "makeDurable",
      toNothing(),
      CommitInvariants.PUBLISHED_IS_STORED),
  /** A leader connects to an orderer, but requests no blocks. */
  NO_BLOCKS_REQUESTED(
      "domain.peer.delivery.BlockStream",
      "requestNext",
      toNothing(),
      CommitInvariants.KEEPS_GROWING),

  /** Followers wait for an election, however long the leader's blocks fail to arrive. */
  NO_STANDBY(
      "domain.peer.election.Standby", "start", toNothing(), FailoverInvariant.BLOCKS_FLOW, 26),

  // ---- bugs that need a network with followed channels

  /** A block that has passed before an update is not verified again, so a removed orderer wins. */
  STALE_VERDICT_KEPT(
      "application.judge.BlockJudge",
      "requireReverification",
      toNothing(),
      CommitInvariants.GAPLESS_PREFIX),

  /** A followed channel stores its updates without applying them, and so serves a revoked peer. */
  FOLLOWED_UPDATE_NOT_APPLIED(
      "application.store.StoreConfigurations",
      "prepare",
      withCall("apply", Bug::noChange),
      CommitInvariants.RIGHT_CONFIGURATION),

  /** After a restart, a followed channel has its join block's configuration again. */
  STORED_UPDATES_FORGOTTEN(
      "application.store.StoreConfigurations",
      "resume",
      withCall("isBelow", constant(false)),
      CommitInvariants.RIGHT_CONFIGURATION),

  /** A writer does not validate an update before it passes the block to its channel. */
  REFUSED_UPDATE_PUBLISHED(
      "application.store.StoreConfigurations",
      "refusalOf",
      toAnswer(Bug::empty),
      MixedScenario.PUBLISHES_VALID),

  /** A writer publishes a block that is too large for its peers. */
  OVERSIZED_BLOCK_PUBLISHED(
      "application.service.StorePublisher",
      "verify",
      withCall("length", CodeBuilder::iconst_0),
      CommitInvariants.GAPLESS_PREFIX),

  /** After an update, a peer gets blocks before it has been verified again. */
  PEER_VERDICT_NOT_AWAITED(
      "domain.channel.ChannelOutbox",
      "mustWait",
      withCall("isAwaited", constant(false)),
      MixedNetwork.NO_LEAK),

  /** A node passes on the blocks above an update that it has yet to judge. */
  UNJUDGED_UPDATE_PASSED(
      "domain.block.state.DeliveredBlocks",
      "namesConfiguration",
      toNothing(),
      MixedNetwork.NO_LEAK),

  /** A channel does not learn that its join block cannot verify the block that it waits for. */
  REJECTION_NOT_NAMED(
      "domain.block.state.BlockGate",
      "latestRejectionOf",
      toAnswer(Bug::empty),
      MixedScenario.TRUE_CAUSE),

  /** The old blocks that a node cannot verify are awaited, although it does not want them. */
  UNVERIFIABLE_HISTORY_AWAITED(
      "domain.block.state.BlockGate",
      "firstUseful",
      withCall("contains", constant(false)),
      MixedNetwork.NO_STALL),

  /** The consumer never gets past the hole below a join block that was appended to the store. */
  HOLE_NOT_SKIPPED(
      "application.service.ConsumerFeed",
      "endOfHole",
      withCall("isBelow", constant(false)),
      MixedNetwork.NO_STALL),

  /** A gap below the consumer's first block is awaited for minutes. */
  UNWANTED_GAP_AWAITED(
      "domain.block.fetch.LostBlockDetector",
      "lostBelow",
      withCall("unwantedBelow", CodeBuilder::lconst_0),
      MixedScenario.PROMPT_START),

  /** A consumer gets the validity flags that a peer has sent. */
  FLAGS_PASSED_ON(
      "application.service.ConsumerFeed",
      "pass",
      withoutCall("withoutValidityFlags"),
      FollowedInvariants.NO_FLAGS);

  private static final int SEEDS = 5;

  private final String owner;
  private final String method;

  @SuppressWarnings("ImmutableEnumChecker") // a function without state
  private final Change change;

  private final String rule;
  private final long from;

  Bug(String owner, String method, Change change, String rule) {
    this(owner, method, change, rule, 1);
  }

  /**
   * A bug.
   *
   * @param owner the class, below {@code dev.hearsay}
   * @param from the first seed to try, since some bugs have no effect in most scenarios
   */
  Bug(String owner, String method, Change change, String rule, long from) {
    this.from = from;
    this.owner = owner;
    this.method = method;
    this.change = change;
    this.rule = rule;
  }

  /** Puts the verdict on the stack that a block is valid. */
  private static void valid(CodeBuilder code) {
    ClassDesc valid = nameOf("domain.port.MessageCryptoService$BlockVerdict$Valid");
    code.new_(valid).dup().invokespecial(valid, INIT_NAME, MTD_void);
  }

  /** Adds the number of the block in the first argument to the delivered ones. */
  private static void countAsDelivered(CodeBuilder code) {
    Label done = code.newLabel();
    callDeliveredBlocks(code, "isPast", CD_boolean).ifne(done);
    callDeliveredBlocks(code, "add", CD_long).pop2().labelBinding(done);
  }

  /** Passes the number of the block in the first argument to a method of the delivered numbers. */
  private static CodeBuilder callDeliveredBlocks(
      CodeBuilder code, String method, ClassDesc result) {
    ClassDesc numbers = nameOf("domain.block.state.DeliveredBlocks");
    ClassDesc copy = nameOf("domain.block.state.PendingBlocks$Copy");
    return code.aload(code.receiverSlot())
        .getfield(nameOf("domain.block.accept.ChannelBlocks"), "delivered", numbers)
        .aload(code.parameterSlot(0))
        .invokevirtual(copy, "number", MethodTypeDesc.of(CD_long))
        .invokevirtual(numbers, method, MethodTypeDesc.of(result, CD_long));
  }

  /** Puts the ledger height on the stack at which the writer has failed to append. */
  private static void heightOfFailedAppend(CodeBuilder code) {
    code.aload(code.receiverSlot())
        .getfield(nameOf("peer.commit.LedgerWriter"), "unstoredAt", CD_long);
  }

  /** Makes the writer forget which blocks the listeners have seen. */
  private static void rewindConsumer(CodeBuilder code) {
    code.aload(code.receiverSlot())
        .lconst_0()
        .putfield(nameOf("peer.commit.LedgerWriter"), "nextCommitting", CD_long);
  }

  /** Puts a completed stage on the stack, as if the node had applied a change. */
  private static void noChange(CodeBuilder code) {
    code.aconst_null()
        .invokestatic(
            ClassDesc.of("java.util.concurrent.CompletableFuture"),
            "completedStage",
            MethodTypeDesc.of(ClassDesc.of("java.util.concurrent.CompletionStage"), CD_Object));
  }

  /** Puts an empty optional on the stack. */
  private static void empty(CodeBuilder code) {
    ClassDesc optional = ClassDesc.of("java.util.Optional");
    code.invokestatic(optional, "empty", MethodTypeDesc.of(optional));
  }

  /** Whether the bug needs a {@link MixedScenario}. */
  boolean needsFollowedChannels() {
    return compareTo(STALE_VERDICT_KEPT) >= 0;
  }

  /** Whether the bug is in the commit path, which only scenarios with commits run. */
  boolean needsCommits() {
    return Stream.of(
            "peer.channel.",
            "peer.commit.",
            "peer.delivery.",
            "peer.history.",
            "application.fetch.",
            "application.follower.",
            "application.judge.",
            "domain.configupdate.",
            "domain.peer.delivery.",
            "domain.peer.election.")
        .anyMatch(owner::startsWith);
  }

  /** The faults to inject if random ones rarely expose the bug; otherwise, empty. */
  List<FaultKind> triggers() {
    return switch (this) {
      case GAP_AFTER_FULL_DISK, NOT_RESUMED_AFTER_FULL_DISK, CONSUMER_REWOUND_AFTER_FULL_DISK ->
          List.of(FaultKind.FULL_DISK);
      case UNVERIFIED_HISTORY_SERVED -> List.of(FaultKind.LOST_DISK, FaultKind.LYING_HISTORY);
      case NO_STANDBY -> List.of(FaultKind.FAILED_LEADER);
      default -> List.of();
    };
  }

  /** The class of a name below {@code dev.hearsay}. */
  static ClassDesc nameOf(String type) {
    return ClassDesc.of("dev.hearsay." + type);
  }

  /** The name of the class with the bug. */
  String owner() {
    return "dev.hearsay." + owner;
  }

  /** The seeds to run until one has a violation. */
  long[] seeds() {
    return LongStream.range(from, from + SEEDS).toArray();
  }

  /** The name of the invariant that must report the bug. */
  String rule() {
    return rule;
  }

  /**
   * Plants the bug into the code of its class.
   *
   * @throws IllegalStateException if the method does not exist, or has nothing to change
   */
  byte[] plant(byte[] code) {
    AtomicInteger places = new AtomicInteger();
    MethodTransform planting =
        (builder, element) -> {
          if (element instanceof CodeModel original) {
            builder.withCode(changed -> places.addAndGet(change.apply(original, changed)));
          } else {
            builder.with(element);
          }
        };
    ClassFile files = ClassFile.of();
    byte[] planted =
        files.transformClass(
            files.parse(code), ClassTransform.transformingMethods(this::isChanged, planting));
    if (places.get() == 0) {
      throw new IllegalStateException("no place for " + this + " in " + owner + "." + method);
    }
    return planted;
  }

  /** Whether the bug is in this method, or with a star also in a lambda of it. */
  private boolean isChanged(MethodModel candidate) {
    String name = candidate.methodName().stringValue();
    String bare = method.replace("*", "");
    return name.equals(bare) || (method.endsWith("*") && name.startsWith("lambda$" + bare + "$"));
  }
}
