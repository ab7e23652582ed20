// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.recording;

import dev.hearsay.application.node.NodeEnvironment;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.port.ChannelConfigurations;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.CommListener;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.port.TlsTrust;
import java.util.List;
import java.util.Optional;

/**
 * The adapters of a replayed node. They have no side effects, and they answer each call as the real
 * adapters did during the recording. Offloaded jobs do not run, because their results were recorded
 * as inputs.
 */
final class ReplayEnvironment {

  private List<Long> answers = List.of();
  private int next;

  /** Starts a step, given the answers that were recorded for it. */
  void beginStep(List<Long> recorded) {
    answers = recorded;
    next = 0;
  }

  /**
   * Ends a step.
   *
   * @throws ReplayMismatchException if the node did not use all answers
   */
  void endStep() {
    if (next < answers.size()) {
      throw new ReplayMismatchException(
          "it drew random numbers or wrote %s times instead of %s".formatted(next, answers.size()));
    }
  }

  private long answer() {
    if (next == answers.size()) {
      throw new ReplayMismatchException(
          "it drew random numbers or wrote more often than the " + next + " times recorded");
    }
    return answers.get(next++);
  }

  /** Returns the ports for a node with the given identity. */
  NodePorts ports(ValidatedIdentity self, OrgId org, MessageCodec codec) {
    return new NodePorts(
        new RecordedComm(),
        codec,
        new NoCrypto() {
          @Override
          public ValidatedIdentity self() {
            return self;
          }
        },
        identity -> Optional.of(org),
        new IgnoredConfigurations(),
        TlsTrust.NONE,
        event -> {});
  }

  /** Returns the environment for the node. */
  NodeEnvironment environment() {
    return new NodeEnvironment(
        (lane, job) -> {}, (delay, timer) -> {}, new RecordedRandomness(), output -> {});
  }

  private final class RecordedRandomness implements Randomness {

    @Override
    public long nextLong() {
      return answer();
    }

    @Override
    public int nextInt(int bound) {
      long recorded = answer();
      if (recorded < 0 || recorded >= bound) {
        throw new ReplayMismatchException(
            "it drew a random number below %s, but the recorded number is %s"
                .formatted(bound, recorded));
      }
      return (int) recorded;
    }

    @Override
    public Randomness fork(String label) {
      return this;
    }
  }

  private final class RecordedComm implements Comm {

    @Override
    public void start(CommListener listener) {}

    @Override
    public void dial(LinkId link, Endpoint endpoint) {}

    @Override
    public void request(LinkId link, int messages) {}

    @Override
    public boolean write(LinkId link, Envelope envelope) {
      return answer() == 1;
    }

    @Override
    public int maxMessageBytes() {
      return (int) answer();
    }

    @Override
    public Optional<Resolver> resolver() {
      return Optional.empty(); // A lookup is a job, whose result is a recorded input.
    }

    @Override
    public void finish(LinkId link) {}

    @Override
    public void abort(LinkId link, String reason) {}

    @Override
    public void ping(long token, Endpoint endpoint) {}

    @Override
    public void close() {}
  }

  private static final class IgnoredConfigurations implements ChannelConfigurations {

    @Override
    public void accept(ChannelConfig config) {}

    @Override
    public void forget(ChannelId channel) {}
  }
}
