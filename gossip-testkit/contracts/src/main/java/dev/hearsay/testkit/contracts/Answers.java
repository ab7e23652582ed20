// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.domain.port.MessageCryptoService.IdentityVerdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * What a crypto adapter answered when several of its methods were given the same input. Every
 * method that can admit an input must perform the same checks, so the contract asks them all.
 */
final class Answers {

  private final List<String> accepting = new ArrayList<>();
  private final List<String> rejecting = new ArrayList<>();
  private final List<AssertionError> faults = new ArrayList<>();

  /** Records whether a method accepts the input. */
  Answers ask(String method, BooleanSupplier accepts) {
    return askWhyNot(method, () -> accepts.getAsBoolean() ? Optional.empty() : Optional.of(method));
  }

  /** Records a method's verdict on a block. */
  Answers askVerdict(String method, Supplier<BlockVerdict> verdict) {
    return askWhyNot(
        method,
        () ->
            switch (verdict.get()) {
              case BlockVerdict.Valid valid -> Optional.empty();
              case BlockVerdict.Refused(String detail) -> explained(method, detail);
            });
  }

  /** Records a method's verdict on an identity. */
  Answers askIdentityVerdict(String method, Supplier<IdentityVerdict> verdict) {
    return askWhyNot(
        method,
        () ->
            switch (verdict.get()) {
              case IdentityVerdict.Valid valid -> Optional.empty();
              case IdentityVerdict.Refused refused -> explained(method, refused.detail());
            });
  }

  /** Returns the answer of an adapter that refused the MSP that the input depends on. */
  static Answers refusal(String method, RuntimeException reason) {
    return new Answers().askWhyNot(method, () -> Optional.of(method + " (" + reason + ")"));
  }

  private Optional<String> explained(String method, String detail) {
    if (detail.isBlank()) {
      faults.add(new AssertionError(method + " gives no reason for the log"));
    }
    return Optional.of(method + " (" + detail + ")");
  }

  private Answers askWhyNot(String method, Supplier<Optional<String>> rejection) {
    try {
      rejection.get().ifPresentOrElse(rejecting::add, () -> accepting.add(method));
    } catch (RuntimeException e) {
      faults.add(new AssertionError(method + " throws " + e + " instead of answering", e));
    }
    FailFast.answered();
    return this;
  }

  /** Adds a circumstance to the names of the methods that have answered so far. */
  Answers in(String circumstance) {
    accepting.replaceAll(method -> method + " " + circumstance);
    rejecting.replaceAll(method -> method + " " + circumstance);
    return this;
  }

  Answers and(Answers more) {
    accepting.addAll(more.accepting);
    rejecting.addAll(more.rejecting);
    faults.addAll(more.faults);
    return this;
  }

  /** Fails unless every method accepted the input, which {@code input} describes. */
  void assertAccepted(String input) {
    assertAnswered(input);
    if (!rejecting.isEmpty()) {
      throw new AssertionError(
          "Contract: the adapter must accept %s. Rejected by: %s"
              .formatted(input, String.join(", ", rejecting)));
    }
  }

  /** Fails unless every method rejected the input, which {@code input} describes. */
  void assertRejected(String input) {
    if (!accepting.isEmpty()) {
      throw new AssertionError(
          "Contract: the adapter must reject %s. Accepted by: %s"
              .formatted(input, String.join(", ", accepting)));
    }
    assertAnswered(input);
  }

  /** Fails if a method threw an exception or rejected the input without a reason. */
  void assertAnswered(String input) {
    if (!faults.isEmpty()) {
      AssertionError first = faults.getFirst();
      throw new AssertionError(
          "Contract: for " + input + ", " + first.getMessage(), first.getCause());
    }
  }
}
