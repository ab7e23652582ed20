// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.SigningException;
import dev.hearsay.fixtures.LogCapture;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** When changed files are taken into use. */
class CredentialRenewalTest {
  private static final String UNUSABLE = "cannot be used";

  private final LogCapture log = new LogCapture("hearsay.node");
  private final List<String> taken = new ArrayList<>();

  /** What is in the files; the node cannot use it if it ends with a question mark. */
  private String files = "old";

  private boolean isSignerDown;
  private int loads;
  private final CredentialRenewal renewal =
      new CredentialRenewal(Bytes.utf8(files), () -> Bytes.utf8(files), this::load);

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

  @AfterEach
  void close() {
    log.close();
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
    assertThat(log.contains(UNUSABLE, 1)).isFalse();
  }

  @Test
  void filesThatStayUnusableAreReadOnceAndCauseOneWarning() {
    files = "key?";
    poll(50);

    assertThat(loads).isOne();
    assertThat(log.contains("WARN", 1)).isTrue();
    assertThat(log.contains("key? is half written", 1)).isTrue();
    assertThat(log.contains("WARN", 2)).isFalse();
  }

  @Test
  void formerFilesThatAreBackNeedNoChange() {
    files = "key?";
    poll(2);
    files = "old";
    poll(10);

    assertThat(taken).isEmpty();
    assertThat(log.contains(UNUSABLE, 1)).isFalse();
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

    assertThat(log.contains("key? is half written", 1)).isTrue();
  }

  @Test
  void requestSaysThatNothingHasChanged() {
    renewal.request();

    assertThat(loads).isZero();
    assertThat(log.contains("have not changed", 1)).isTrue();
  }

  @Test
  void filesThatChangeWhileTheyAreReadAreReadAgain() {
    CredentialRenewal interrupted =
        new CredentialRenewal(
            Bytes.utf8(files),
            () -> Bytes.utf8(files),
            () -> {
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
