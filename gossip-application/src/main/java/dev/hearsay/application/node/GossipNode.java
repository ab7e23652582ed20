// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.discovery.SelfDescription;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.ResourceUsage;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.port.BlockReader;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A gossip node. It takes one input at a time and dispatches each input to the responsible
 * component.
 *
 * <p>The node's state is owned by the caller of {@link #start} and {@link #step}. These two methods
 * must not be called concurrently. Only {@link #view()} may be called from other threads. A step
 * never blocks: slow work is submitted as an offloaded job, and the result comes back as an input.
 *
 * <p>Inputs are ignored once a {@link Command.Stop} has stopped the node.
 */
public final class GossipNode implements DrivenNode {

  private static final Duration IDENTITY_RETRY_DELAY = Duration.ofSeconds(5);

  private final NodeComponents components;
  private final CommandHandler commands;
  private final Stop stop;
  private Function<ChannelId, BlockReader> ledgers = channel -> number -> Optional.empty();
  private final NodePorts ports;
  private final NodeEnvironment environment;
  private volatile NodeView view;
  private Now now;

  /**
   * Creates a node without starting it.
   *
   * @param self the description of this node, which must include an internal endpoint
   * @param created the creation time, whose wall-clock value becomes the node's incarnation
   */
  public GossipNode(
      NodeSettings settings,
      SelfDescription self,
      NodePorts ports,
      NodeEnvironment environment,
      Now created) {
    this.ports = ports;
    this.environment = environment;
    this.now = created;
    this.components =
        new NodeComponents(
            settings,
            self,
            ports,
            environment,
            channel -> ledgers.apply(channel),
            created,
            () -> now);
    this.commands = components.commands;
    this.stop = components.stop;
    this.view = snapshot();
  }

  /** Publishes this node's identity and starts all periodic work. */
  @Override
  public void start(Now moment) {
    now = moment;
    publishIdentity();
    components.identities.start(now);
    components.certStore.start(now);
    components.discovery.start(now);
    components.channels.start(now);
    view = snapshot();
  }

  /** Signs the identity message that other peers pull from this node. */
  private void publishIdentity() {
    ValidatedIdentity self = ports.crypto().self();
    components.signatures.sign(
        GossipMessage.of(
            new Content.PeerIdentityMessage(self.pkiId(), self.identity(), Bytes.EMPTY)),
        Optional.empty(),
        components.certStore::putOwn,
        this::publishIdentityLater);
  }

  /**
   * Handles one input. The view reflects the result after {@link #show}, or immediately if the step
   * produces a reply for the application.
   */
  @Override
  public void step(Input input, Now moment) {
    if (stop.hasStopped()) {
      return;
    }
    now = moment;
    if (stop.areComponentsRunning()) {
      dispatch(input);
    } else {
      stop.receive(input, now);
    }
    if (stop.areComponentsRunning()) {
      components.verifications.deliverReady(now);
      components.blockVerifications.deliverReady(now);
      components.leave.advance(now);
      components.topicReceiver.advance(now);
      components.topicSender.advance(now);
    }
    components.publish.advance();
    stop.advance(now);
    if (stop.hasStopped() || !components.outputs.isEmpty()) {
      show();
    }
    components.outputs.flush();
  }

  private void dispatch(Input input) {
    switch (input) {
      case Input.Received(var link, var message, int bytes) ->
          components.connections.received(link, message, bytes, now);
      case Input.MessageVerified(var completed) ->
          components.verifications.complete(completed, now);
      case Input.TimerDue timer -> timer(timer);
      case Input.LinkUp(var link, var info) -> components.connections.linkUp(link, info, now);
      case Input.Receiving(var link, int bytes) ->
          components.connections.receiving(link, bytes, now);
      case Input.Writable(var link) -> {
        stop.sentData(now);
        components.connections.writable(link, now);
        components.transferResponder.startReads(now);
      }
      case Input.LinkDown(var link, var cause, String detail) -> {
        components.connections.linkDown(link, cause, detail, now);
        components.transferResponder.startReads(now);
      }
      case Input.Pinged(long token, boolean answered, String detail) ->
          components.connections.pinged(token, answered, detail, now);
      case Input.ConnectionJobDone(var result) -> components.connections.jobDone(result, now);
      case Input.BlockVerified(var completed) ->
          components.blockVerifications.complete(completed, now);
      case Input.BlocksRead(var completed) -> {
        if (components.negativeAnswers.withholds(completed)) {
          components.transferResponder.discard(completed, now);
        } else {
          components.transferResponder.complete(completed, now);
        }
      }
      case Input.Resolved(var name, var addresses) ->
          components.discovery.resolved(name, addresses, now);
      case Input.CompressionDone(var completed) -> components.compression.complete(completed, now);
      case Input.MessageSigned(var completed) -> components.signatures.complete(completed, now);
      case Input.Revalidated result -> components.revalidate.completed(result, now);
      case Input.ConfigAccepted(long ticket, var config) ->
          components.join.accepted(ticket, config, now);
      case Input.ConfigRefused refused -> components.join.refused(refused, now);
      case Input.TrustEnded(var channel) -> components.leave.trustEnded(channel, now);
      case Input.Commanded(long ticket, Command command) -> commands.handle(ticket, command, now);
    }
  }

  private void timer(Input.TimerDue due) {
    switch (due) {
      case Input.ConnectionDue(var timer) -> components.connections.timer(timer, now);
      case Input.DiscoveryDue(var timer) -> components.discovery.timer(timer, now);
      case Input.IdentityDue(var timer) -> components.identities.timer(timer, now);
      case Input.IdentityPullDue(var timer) -> components.certStore.timer(timer, now);
      case Input.ChannelDue(var timer) -> components.channels.timer(timer, now);
      case Input.IntroductionDue again -> publishIdentity();
      case Input.SubscriberDue(long subscription) ->
          components.subscribers.due(subscription, components.channels::awaitedBlock);
      case Input.PushDue(var buffer) -> components.push.due(buffer, now);
      case Input.TopicsDue _ -> components.topicSender.tick(now);
      case Input.StopDue _ -> stop.stopNow(now);
    }
  }

  /**
   * Schedules a retry after signing has failed. In the meantime, handshakes and heartbeats still
   * carry this node's identity.
   */
  private void publishIdentityLater(String detail, Now failed) {
    ports.metrics().on(new GossipEvent.SigningFailed("own identity: " + detail));
    environment.timers().schedule(IDENTITY_RETRY_DELAY, new Input.IntroductionDue());
  }

  @Override
  public void readBlocksFrom(Function<ChannelId, BlockReader> source) {
    ledgers = source;
  }

  @Override
  public NodeView view() {
    return view;
  }

  /**
   * Updates the view. Each component returns the same list instances until its state changes, so
   * the existing view can often be reused.
   */
  @Override
  public void show() {
    NodeView next = snapshot();
    if (!next.hasSameParts(view)) {
      view = next;
    }
  }

  /** Returns whether the node has stopped, without the cost of updating the view. */
  @InternalApi
  public boolean hasStopped() {
    return stop.hasStopped();
  }

  @Override
  public boolean isHeightAwaited() {
    return !components.transferResponder.digests().isEmpty();
  }

  private NodeView snapshot() {
    return new NodeView(
        components.discovery.self(),
        components.ownOrg,
        components.discovery.alive(),
        components.discovery.dead(),
        components.identities.all(),
        components.channels.views(),
        components.connections.links(),
        stop.hasStopped());
  }

  /**
   * Returns the usage of all bounded queues and tables. Must not be called concurrently with {@link
   * #step}.
   */
  public List<ResourceUsage> usages() {
    List<ResourceUsage> usages = new ArrayList<>(components.connections.usages());
    usages.addAll(components.discovery.usages(now));
    usages.addAll(components.identities.usages());
    usages.addAll(components.push.usages());
    usages.addAll(components.channels.usages(now));
    usages.addAll(components.subscribers.usages());
    usages.add(components.verifications.usage());
    usages.add(components.blockVerifications.usage());
    usages.add(components.transferResponder.usage());
    return usages;
  }
}
