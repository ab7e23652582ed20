// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.recording;

import dev.hearsay.application.node.GossipNode;
import dev.hearsay.application.node.Input;
import dev.hearsay.application.node.NodeView;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.routing.PushSettings;
import dev.hearsay.domain.routing.StrategyProvider;
import dev.hearsay.domain.time.Now;
import dev.hearsay.recording.ReplayReport.Ending;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Replays a recording. A replay creates the same node, feeds it the same inputs with the same
 * timestamps, and compares its effects and state with the recorded ones. It runs on the calling
 * thread, so a debugger can stop at any step.
 */
public final class Replay {

  /** Pass this as the input limit to replay the entire recording. */
  public static final long ALL = Long.MAX_VALUE;

  private final ReplayEnvironment environment = new ReplayEnvironment();
  private final StepObserver observer;
  private final GossipNode node;
  private final Now made;
  private final Map<String, Long> inputsByName = new TreeMap<>();
  private long inputs;
  private long checkpoints;
  private Now last;
  private @Nullable NodeView viewBeforeStop;

  /** A description of the current step, used when reporting a difference. */
  private String place = "its creation";

  /**
   * Replays a file.
   *
   * @param codec the codec that the recorded node used
   * @param inputs the maximum number of inputs to replay
   * @throws NoRecordingException if the file is not a recording or contains no valid node, or if
   *     this version of Hearsay creates the node differently
   */
  public static ReplayReport of(Path file, MessageCodec codec, long inputs) {
    return of(
        file,
        codec,
        inputs,
        name -> {
          throw new NoRecordingException(
              "%s: the recorded node used the strategy '%s', which is not built in; pass its provider"
                  .formatted(file, name));
        });
  }

  /**
   * Replays a file like {@link #of(Path, MessageCodec, long)}, for a node that may have used a
   * custom block push strategy.
   *
   * @param strategies looks up a custom strategy by name
   */
  public static ReplayReport of(
      Path file, MessageCodec codec, long inputs, Function<String, StrategyProvider> strategies) {
    try (RecordingFile recording = RecordingFile.open(file, codec)) {
      Entry.Made first =
          recording
              .next()
              .filter(Entry.Made.class::isInstance)
              .map(Entry.Made.class::cast)
              .orElseThrow(
                  () -> new NoRecordingException(file + " is a recording that contains no node"));
      Replay replay = make(file, first, codec, strategies);
      try {
        return replay.report(replay.follow(recording, inputs));
      } catch (IllegalArgumentException stateTooLarge) {
        throw impossibleNode(file, stateTooLarge);
      }
    }
  }

  private static Replay make(
      Path file,
      Entry.Made first,
      MessageCodec codec,
      Function<String, StrategyProvider> strategies) {
    StrategyProvider strategy =
        PushSettings.strategies().contains(first.strategy())
            ? first.settings().push().withStrategy(first.strategy()).strategyProvider()
            : strategies.apply(first.strategy());
    try {
      return new Replay(first, strategy, codec);
    } catch (ReplayMismatchException mismatch) {
      throw new NoRecordingException(
          file + " was recorded by another version of Hearsay: " + mismatch.getMessage(), mismatch);
    } catch (RuntimeException unusableSettings) {
      throw impossibleNode(file, unusableSettings);
    }
  }

  private static NoRecordingException impossibleNode(Path file, RuntimeException cause) {
    return new NoRecordingException(
        file + " is damaged: it describes a node that cannot exist: " + cause.getMessage(), cause);
  }

  private Replay(Entry.Made first, StrategyProvider strategy, MessageCodec codec) {
    this.made = first.now();
    this.last = first.now();
    this.observer = new StepObserver(codec);
    environment.beginStep(first.result().answers());
    this.node =
        new GossipNode(
            first.settings(),
            first.self(),
            observer.ports(
                environment
                    .ports(first.self().identity(), first.org(), codec)
                    .withStrategy(strategy)),
            observer.environment(environment.environment()),
            first.now());
    compare(first.result(), "");
  }

  private Ending follow(RecordingFile recording, long maxInputs) {
    try {
      for (Optional<Entry> next = recording.next(); next.isPresent(); next = recording.next()) {
        switch (next.get()) {
          case Entry.Started(Now now, StepResult result) -> {
            place = "its start";
            repeat(() -> node.start(now), now, result);
          }
          case Entry.Stepped _ when inputs >= maxInputs -> {
            return new Ending.Asked();
          }
          case Entry.Stepped(Input input, Now now, StepResult result) -> step(input, now, result);
          case Entry.Checkpoint(long count, Bytes stateHash) -> compareState(count, stateHash);
          case Entry.Ended(Entry.EndReason reason, long count, Bytes stateHash, String detail) -> {
            if (!stateHash.isEmpty()) {
              compareState(count, stateHash);
            }
            return new Ending.Complete(reason, detail);
          }
          case Entry.Made _ -> throw new ReplayMismatchException("another recording begins here");
        }
      }
      return recording.ending();
    } catch (ReplayMismatchException mismatch) {
      return new Ending.Different(place, String.valueOf(mismatch.getMessage()));
    }
  }

  private void step(Input input, Now now, StepResult recorded) {
    String name = nameOf(input);
    place = "input %s, %s".formatted(inputs + 1, name);
    if (RecordedNode.isLast(input)) {
      viewBeforeStop = node.view();
    }
    repeat(
        () -> {
          node.step(input, now);
          node.show();
        },
        now,
        recorded);
    inputs++;
    inputsByName.merge(name, 1L, Long::sum);
  }

  /** Commands and some job results are named after their own types. */
  private static String nameOf(Input input) {
    Object named =
        switch (input) {
          case Input.Commanded(long _, Input.Command command) -> command;
          case Input.ConnectionJobDone(var result) -> result;
          case Input.MessageSigned(var completed) -> completed;
          default -> input;
        };
    return named.getClass().getSimpleName();
  }

  private void repeat(Runnable step, Now now, StepResult recorded) {
    last = now;
    environment.beginStep(recorded.answers());
    compare(recorded, thrownBy(step, recorded));
  }

  /**
   * Runs a step and returns the class name of the exception that it throws, or an empty string if
   * it does not throw. If the recorded step threw an exception but the replayed step continues past
   * that point, the replayed step runs out of recorded answers from its ports. That case is treated
   * as if the step had not thrown.
   */
  private static String thrownBy(Runnable step, StepResult recorded) {
    try {
      step.run();
      return "";
    } catch (ReplayMismatchException mismatch) {
      if (recorded.thrown().isEmpty()) {
        throw mismatch;
      }
      return "";
    } catch (RuntimeException | Error bug) {
      return bug.getClass().getName();
    }
  }

  private void compare(StepResult recorded, String thrown) {
    if (!thrown.equals(recorded.thrown())) {
      throw new ReplayMismatchException(
          "it threw %s, but the recorded node threw %s"
              .formatted(orNothing(thrown), orNothing(recorded.thrown())));
    }
    environment.endStep();
    if (observer.endStep(thrown).fingerprint() != recorded.fingerprint()) {
      throw new ReplayMismatchException("its effects differ");
    }
  }

  private static String orNothing(String thrown) {
    return thrown.isEmpty() ? "nothing" : thrown;
  }

  private void compareState(long count, Bytes stateHash) {
    place = "the state after input " + inputs;
    if (count != inputs) {
      throw new ReplayMismatchException(count + " inputs were recorded");
    }
    if (!observer.stateHash(node.view()).equals(stateHash)) {
      throw new ReplayMismatchException("its state differs");
    }
    checkpoints++;
  }

  private ReplayReport report(Ending ending) {
    return new ReplayReport(
        inputs,
        inputsByName,
        made.wall(),
        last.since(made.elapsedNanos()),
        checkpoints,
        observer.stateHash(node.view()),
        viewBeforeStop == null ? node.view() : viewBeforeStop,
        ending);
  }
}
