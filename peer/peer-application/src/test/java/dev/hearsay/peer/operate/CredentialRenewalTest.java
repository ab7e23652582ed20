// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.peer.operate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.SigningException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.slf4j.event.SubstituteLoggingEvent;
import org.slf4j.helpers.SubstituteLogger;

/** When changed files are taken into use. */
class CredentialRenewalTest {
  private static final String UNUSABLE = "cannot be used";

  private final Queue<SubstituteLoggingEvent> log = new ArrayDeque<>();
  private final List<String> taken = new ArrayList<>();

  /** What is in the files; the node cannot use it if it ends with a question mark. */
  private String files = "old";

  private boolean isSignerDown;
  private int loads;
  private final CredentialRenewal renewal = renewal(this::load);

  private CredentialRenewal renewal(CredentialRenewal.Loader loader) {
    return new CredentialRenewal(
        Bytes.utf8(files),
        () -> Bytes.utf8(files),
        loader,
        failure -> failure.getCause() instanceof SigningException,
        new SubstituteLogger("test", log, false));
  }

  private Runnable load() {
    loads++;
    String content = files;
    if (content.endsWith("?")) {
      throw new IllegalStateException(content + " is half written");
    }
    if (isSignerDown) {
      throw new IllegalStateException(new SigningException("no answer", new IOException()));
    }
    return () -> taken.add(content);
  }

  private boolean hasLogged(String text, int times) {
    return log.stream()
            .map(line -> line.getLevel() + " " + line.getMessage() + line.getArguments())
            .filter(line -> line.contains(text))
            .count()
        >= times;
  }

  private void poll(int times) {
    for (int i = 0; i < times; i++) {
      renewal.poll();
    }
  }

  @Test
  void unchangedFilesAreNotRead() {
    poll(3);

    assertThat(loads).isZero();
  }

  @Test
  void changedFilesAreAdoptedOnceAtTheSecondPoll() {
    files = "new";
    poll(1);
    assertThat(taken).isEmpty();

    poll(3);

    assertThat(taken).containsExactly("new");
  }

  @Test
  void filesThatArriveOneAfterTheOtherAreTakenTogether() {
    files = "key?";
    poll(1);
    files = "key and certificate";
    poll(2);

    assertThat(taken).containsExactly("key and certificate");
    assertThat(loads).isOne();
  }

  @Test
  void halfOfThePairIsWaitedForWithoutAWarning() {
    files = "key?";
    poll(4);
    files = "key and certificate";
    poll(2);

    assertThat(taken).containsExactly("key and certificate");
    assertThat(hasLogged(UNUSABLE, 1)).isFalse();
  }

  @Test
  void filesThatStayUnusableAreReadOnceAndCauseOneWarning() {
    files = "key?";
    poll(50);

    assertThat(loads).isOne();
    assertThat(hasLogged("WARN", 1)).isTrue();
    assertThat(hasLogged("key? is half written", 1)).isTrue();
    assertThat(hasLogged("WARN", 2)).isFalse();
  }

  @Test
  void formerFilesThatAreBackNeedNoChange() {
    files = "key?";
    poll(2);
    files = "old";
    poll(10);

    assertThat(taken).isEmpty();
    assertThat(hasLogged(UNUSABLE, 1)).isFalse();
  }

  @Test
  void requestedFilesAreTakenImmediately() {
    files = "new";
    renewal.request();

    assertThat(taken).containsExactly("new");
  }

  @Test
  void requestSaysImmediatelyWhyFilesCannotBeUsed() {
    files = "key?";
    renewal.request();

    assertThat(hasLogged("key? is half written", 1)).isTrue();
  }

  @Test
  void requestSaysThatNothingHasChanged() {
    renewal.request();

    assertThat(loads).isZero();
    assertThat(hasLogged("have not changed", 1)).isTrue();
  }

  @Test
  void filesThatChangeWhileTheyAreReadAreReadAgain() {
    CredentialRenewal interrupted =
        renewal(() -> {
          Runnable replacement = load();
          files = "newer";
          return replacement;
        });
    files = "new";
    interrupted.poll();
    interrupted.poll();
    assertThat(taken).isEmpty();

    interrupted.poll();

    assertThat(taken).containsExactly("newer");
  }

  @Test
  void filesAreAdoptedWhenTheSignerIsBack() {
    files = "new";
    isSignerDown = true;
    poll(20);
    assertThat(taken).isEmpty();

    isSignerDown = false;
    poll(CredentialRenewal.POLLS_BEFORE_WARNING);

    assertThat(taken).containsExactly("new");
  }
}
