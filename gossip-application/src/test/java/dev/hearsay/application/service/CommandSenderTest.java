// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.application.node.Input;
import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.Reply;
import dev.hearsay.domain.id.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class CommandSenderTest {

  private static final Command COMMAND = new Command.UpdateMetadata(Bytes.utf8("new"));

  private final List<Input> inbox = new ArrayList<>();
  private final AtomicBoolean ended = new AtomicBoolean();
  private final CommandSender commands = new CommandSender(inbox::add, ended::get);

  @Test
  void commandWaitsForItsReply() {
    CompletionStage<Reply> asked = commands.request(COMMAND);

    assertThat(asked.toCompletableFuture()).isNotDone();
    long ticket = ((Input.Commanded) inbox.getFirst()).ticket();
    commands.replied(ticket, new Reply.Done());
    assertThat(asked.toCompletableFuture().join()).isEqualTo(new Reply.Done());
  }

  @Test
  void actionRunsBeforeTheNextReplyIsHandled() {
    AtomicBoolean hasRun = new AtomicBoolean();
    var _ = commands.request(COMMAND, () -> hasRun.set(true));
    assertThat(hasRun).isFalse();

    commands.replied(((Input.Commanded) inbox.getFirst()).ticket(), new Reply.Done());

    assertThat(hasRun).isTrue();
  }

  @Test
  void commandsFailAfterTheNodeHasStopped() {
    ended.set(true);

    CompletionStage<Reply> asked = commands.request(COMMAND);
    CompletionStage<Void> ordered = commands.execute(COMMAND);
    commands.send(COMMAND);

    assertFailed(asked);
    assertFailed(ordered);
    assertThat(inbox).isEmpty();
  }

  @Test
  void commandFailsIfTheNodeStopsMeanwhile() {
    CommandSender tooLate = new CommandSender(input -> ended.set(true), ended::get);

    assertFailed(tooLate.request(COMMAND));
  }

  private static void assertFailed(CompletionStage<?> stage) {
    assertThatThrownBy(() -> stage.toCompletableFuture().join())
        .hasCauseInstanceOf(IllegalStateException.class)
        .hasMessageContaining("stopped");
  }

  @Test
  void replyOfTheWrongTypeFails() {
    assertThatThrownBy(() -> CommandSender.expect(Reply.Fetched.class, new Reply.Done()))
        .hasMessage("the node replied with Done instead of Fetched");
  }
}
