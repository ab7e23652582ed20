// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.invariant;

import dev.hearsay.testkit.simulation.SentMessage;

/** An invariant that has a fixed name and passes its violations to a reporter. */
abstract class ReportingInvariant implements Invariant {
  private final String name;
  private final ViolationReporter reporter;

  ReportingInvariant(String name, ViolationReporter reporter) {
    this.name = name;
    this.reporter = reporter;
  }

  @Override
  public final String name() {
    return name;
  }

  /** Reports a violation that involves the given nodes. */
  final void report(String detail, String... nodes) {
    reporter.report(this, detail, nodes);
  }

  /** Reports a message that must not have been sent. {@code what} describes the message. */
  final void report(SentMessage sent, String what) {
    String from = sent.sender().name();
    report(from + " sent " + sent.receiver() + " " + what, from, sent.receiver());
  }
}
