// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.recording;

import dev.hearsay.application.node.ChannelMessage;
import dev.hearsay.application.node.Input;
import dev.hearsay.application.node.NodeEnvironment;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.application.node.NodeView;
import dev.hearsay.application.node.Output;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.id.Sha256;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.ReceivedMessage;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.ForwardingComm;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.port.Offload;
import dev.hearsay.domain.port.Randomness;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Records the effects of a node's steps and the answers from its ports. The observer works the same
 * way during recording and replay, so the two runs can be compared.
 *
 * <p>Effects are transport calls, timers, offloaded jobs, events and replies to the application.
 * The parameters of each effect are rendered as text. A byte string is represented by its length
 * and hash code, and a job is represented by its offload lane. This class is confined to the thread
 * that runs the node.
 */
final class StepObserver {

  private final RecordCodec<NodeView> views;
  private final MessageDigest effects = Sha256.digest();
  private byte[] fingerprint = new byte[0];
  private List<Long> answers = new ArrayList<>();
  private boolean active = true;

  /** Creates an observer for a node that uses {@code codec}. */
  StepObserver(MessageCodec codec) {
    this.views = new RecordCodec<>(NodeView.class, TypeAdapters.of(codec));
  }

  /** Wraps the ports so that they are observed. */
  NodePorts ports(NodePorts ports) {
    return ports
        .wrap(Comm.class, ObservedComm::new)
        .withMetrics(event -> {
          effect("event", event);
          ports.metrics().on(event);
        });
  }

  /** Wraps the environment so that it is observed. */
  NodeEnvironment environment(NodeEnvironment environment) {
    return new NodeEnvironment(
        new ObservedOffload(environment.offload()),
        (delay, timer) -> {
          effect("timer", delay, timer);
          environment.timers().schedule(delay, timer);
        },
        randomness(environment.randomness()),
        output -> {
          effect(output);
          environment.replies().accept(output);
        });
  }

  /**
   * Wraps a source of randomness so that it is observed. The numbers from all its forks go into one
   * list.
   */
  Randomness randomness(Randomness randomness) {
    return new ObservedRandomness(randomness);
  }

  /** Ends a step and starts the next. */
  StepResult endStep(String thrown) {
    fingerprint = effects.digest();
    effects.update(fingerprint);
    StepResult result = new StepResult(answers, ByteBuffer.wrap(fingerprint).getLong(), thrown);
    answers = new ArrayList<>();
    return result;
  }

  /** Returns a SHA-256 hash of the node's state and the effects of all completed steps. */
  Bytes stateHash(NodeView view) {
    MessageDigest digest = Sha256.digest();
    digest.update(fingerprint);
    return Bytes.wrap(digest.digest(views.encode(view)));
  }

  /** Stops observing, so that the node continues at full speed. */
  void stop() {
    active = false;
    answers = List.of();
  }

  private void effect(Object... parts) {
    if (active) {
      for (Object part : parts) {
        effects.update(part.toString().getBytes(StandardCharsets.UTF_8));
        effects.update((byte) 0);
      }
    }
  }

  private void effect(String name, Object target, Envelope envelope) {
    if (active) {
      effect(name, target, contentOf(envelope.payload()), contentOf(envelope.signature()));
      envelope
          .secret()
          .ifPresent(secret -> effect(contentOf(secret.payload()), contentOf(secret.signature())));
    }
  }

  private void effect(Output output) {
    switch (output) {
      case Output.Delivered(long subscription, ChannelMessage message) ->
          effect("delivered", subscription + " " + message.channel(), message.signed().envelope());
      case Output.PassedThrough(long subscription, ReceivedMessage message) ->
          effect(
              "passed through",
              subscription + " " + message.from().link(),
              message.signed().envelope());
      default -> effect("output", output);
    }
  }

  private static String contentOf(Bytes bytes) {
    return bytes.length() + " " + bytes.hashCode();
  }

  private long answered(long answer) {
    if (active) {
      answers.add(answer);
    }
    return answer;
  }

  /**
   * Preserves the distinction between short and ordinary jobs, so that recording does not change
   * which thread runs them.
   */
  private final class ObservedOffload implements Offload<Input> {
    private final Offload<Input> offload;

    ObservedOffload(Offload<Input> offload) {
      this.offload = offload;
    }

    @Override
    public void submit(Object lane, Supplier<? extends Input> job) {
      effect("job", lane);
      offload.submit(lane, job);
    }

    @Override
    public void submitShort(Object lane, Supplier<? extends Input> job) {
      effect("job", lane);
      offload.submitShort(lane, job);
    }
  }

  /** Records the node's calls. The node itself does not start or close the transport. */
  private final class ObservedComm extends ForwardingComm {
    ObservedComm(Comm comm) {
      super(comm);
    }

    @Override
    public void dial(LinkId link, Endpoint endpoint) {
      effect("dial", link, endpoint, endpoint.pinnedAddress());
      super.dial(link, endpoint);
    }

    @Override
    public void request(LinkId link, int messages) {
      effect("request", link, messages);
      super.request(link, messages);
    }

    @Override
    public boolean write(LinkId link, Envelope envelope) {
      effect("write", link, envelope);
      return answered(super.write(link, envelope) ? 1 : 0) == 1;
    }

    @Override
    public int maxMessageBytes() {
      return (int) answered(super.maxMessageBytes());
    }

    @Override
    public void finish(LinkId link) {
      effect("finish", link);
      super.finish(link);
    }

    @Override
    public void abort(LinkId link, String reason) {
      effect("abort", link, reason);
      super.abort(link, reason);
    }

    @Override
    public void ping(long token, Endpoint endpoint) {
      effect("ping", token, endpoint);
      super.ping(token, endpoint);
    }
  }

  private final class ObservedRandomness implements Randomness {
    private final Randomness randomness;

    ObservedRandomness(Randomness randomness) {
      this.randomness = randomness;
    }

    @Override
    public long nextLong() {
      return answered(randomness.nextLong());
    }

    @Override
    public int nextInt(int bound) {
      return (int) answered(randomness.nextInt(bound));
    }

    @Override
    public Randomness fork(String label) {
      return new ObservedRandomness(randomness.fork(label));
    }
  }
}
