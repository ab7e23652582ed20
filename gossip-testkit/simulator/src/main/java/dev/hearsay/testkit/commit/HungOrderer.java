// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.commit;

import dev.hearsay.domain.id.Endpoint;
import java.util.ArrayList;
import java.util.List;

/**
 * The orderer of a channel that accepts requests from every node but does not answer. At most one
 * orderer hangs at a time.
 */
public final class HungOrderer {

  private final List<Runnable> answers = new ArrayList<>();
  private Endpoint endpoint = Endpoint.NONE;

  HungOrderer() {}

  /** Returns whether any orderer hangs. */
  public boolean exists() {
    return !endpoint.isNone();
  }

  boolean isAt(Endpoint orderer) {
    return exists() && endpoint.equals(orderer);
  }

  /** Makes an orderer hang until the returned action runs, unless another one already hangs. */
  Runnable hang(Endpoint orderer) {
    if (exists()) {
      return () -> {};
    }
    endpoint = orderer;
    return () -> {
      endpoint = Endpoint.NONE;
      List<Runnable> late = List.copyOf(answers);
      answers.clear();
      late.forEach(Runnable::run);
    };
  }

  /** Passes on an orderer's answer as soon as that orderer does not hang. */
  void answer(Endpoint orderer, Runnable answer) {
    if (isAt(orderer)) {
      answers.add(answer);
    } else {
      answer.run();
    }
  }
}
