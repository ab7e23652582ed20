// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.CommListener;
import dev.hearsay.domain.port.LinkEnd;
import dev.hearsay.domain.port.LinkInfo;
import dev.hearsay.domain.port.TlsFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * A listener that records a transport's callbacks and lets a test wait for them.
 *
 * <p>It also checks the ordering that {@link CommListener} promises for each link: {@code linkUp}
 * is called first, {@code linkDown} is called last and only once, and calls never overlap. {@link
 * #assertOrderly} fails if the transport violated this ordering.
 */
public final class CommRecorder implements CommListener {

  private final Duration timeout;

  private final List<CommReport> reports = new ArrayList<>();
  private final List<String> violations = new ArrayList<>();
  private final Set<LinkId> up = new TreeSet<>();
  private final Set<LinkId> down = new TreeSet<>();
  private final Set<LinkId> inCall = new TreeSet<>();
  private final Map<LinkId, Long> progress = new TreeMap<>();

  /**
   * Creates a recorder whose {@code await} methods fail after {@linkplain
   * dev.hearsay.testkit.contracts the contracts' timeout}.
   */
  public CommRecorder() {
    this(ContractTimeout.get());
  }

  /** Creates a recorder whose {@code await} methods fail after {@code timeout}. */
  public CommRecorder(Duration timeout) {
    this.timeout = timeout;
  }

  @Override
  public void linkUp(LinkId link, LinkInfo info) {
    record(
        link,
        new CommReport.Up(link, info),
        () -> check(up.add(link), link, "linkUp was called twice"));
  }

  @Override
  public void received(LinkId link, Envelope envelope) {
    record(link, new CommReport.Received(link, envelope), () -> checkUp(link, "received"));
  }

  @Override
  public synchronized void receiving(LinkId link, int bytes) {
    checkUp(link, "receiving");
    check(!down.contains(link), link, "receiving was called after linkDown");
    progress.merge(link, (long) bytes, Long::sum);
  }

  /** Returns the total number of bytes in the progress reports for {@code link}. */
  synchronized long progress(LinkId link) {
    return progress.getOrDefault(link, 0L);
  }

  @Override
  public void writable(LinkId link) {
    record(link, new CommReport.Writable(link), () -> checkUp(link, "writable"));
  }

  @Override
  public void linkDown(LinkId link, LinkEnd cause, String detail) {
    record(
        link,
        new CommReport.Down(link, cause, detail),
        () -> {
          if (link.isInbound()) {
            checkUp(link, "linkDown");
          }
          down.add(link);
        });
  }

  @Override
  public void pinged(long token, boolean answered, String detail) {
    add(new CommReport.Pinged(token, answered, detail));
  }

  @Override
  public void refused(Rejection reason, String remoteHost, String detail) {
    add(new CommReport.Refused(reason, remoteHost, detail));
  }

  @Override
  public void tlsFailed(LinkId link, TlsFailure cause) {}

  @Override
  public void deliverCalled(String remoteHost) {}

  @Override
  public void acceptFailed(String detail) {}

  private void checkUp(LinkId link, String method) {
    check(up.contains(link), link, method + " was called before linkUp");
  }

  private void check(boolean isOrderly, LinkId link, String violation) {
    if (!isOrderly) {
      violations.add(link + ": " + violation);
    }
  }

  /**
   * Records a callback. The lock is released midway so that an overlapping call can be detected.
   */
  private void record(LinkId link, CommReport report, Runnable check) {
    synchronized (this) {
      check(inCall.add(link), link, "two concurrent calls");
      if (down.contains(link)) {
        violations.add(link + ": " + report + " after linkDown");
      }
      check.run();
      add(report);
    }
    synchronized (this) {
      inCall.remove(link);
    }
  }

  private synchronized void add(CommReport report) {
    reports.add(report);
    notifyAll();
  }

  /** Returns all callbacks recorded so far, in order. */
  public synchronized List<CommReport> reports() {
    return new ArrayList<>(reports);
  }

  /** Returns all callbacks of the given kind recorded so far. */
  public <T extends CommReport> List<T> reports(Class<T> kind) {
    return reports().stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  /** Returns the envelopes received on {@code link} so far. */
  public List<Envelope> envelopes(LinkId link) {
    return reports(CommReport.Received.class).stream()
        .filter(report -> report.link().equals(link))
        .map(CommReport.Received::envelope)
        .toList();
  }

  /** Waits for the first link opened by another node. */
  public CommReport.Up awaitInbound() {
    return await(CommReport.Up.class, report -> report.link().isInbound());
  }

  /** Waits until {@code link} is up. */
  public CommReport.Up awaitUp(LinkId link) {
    return await(CommReport.Up.class, report -> report.link().equals(link));
  }

  /** Waits until {@code link} is down. */
  public CommReport.Down awaitDown(LinkId link) {
    return await(CommReport.Down.class, report -> report.link().equals(link));
  }

  /**
   * Waits until {@code link} is up or the dial has failed, and returns whether the link came up.
   */
  public synchronized boolean awaitDialled(LinkId link) {
    awaitThat("the result of dialing " + link, () -> up.contains(link) || down.contains(link));
    return up.contains(link);
  }

  /** Waits until {@code count} envelopes have arrived on {@code link}. */
  public List<Envelope> awaitEnvelopes(LinkId link, int count) {
    awaitThat(count + " envelopes on " + link, () -> envelopes(link).size() >= count);
    return envelopes(link);
  }

  /**
   * Waits for a callback of the given kind that satisfies {@code condition}, and returns the first
   * match.
   */
  public <T extends CommReport> T await(Class<T> kind, Predicate<? super T> condition) {
    awaitThat(kind.getSimpleName(), () -> reports(kind).stream().anyMatch(condition));
    return reports(kind).stream().filter(condition).findFirst().orElseThrow();
  }

  /**
   * Waits until a condition on the recorded callbacks holds. The condition is checked after each
   * callback.
   *
   * @param what a description of the condition, used in the failure message
   */
  public synchronized void awaitThat(String what, BooleanSupplier condition) {
    if (!FailFast.waiting(what, () -> holdsInTime(condition))) {
      throw new ContractTimeout.Expired(
          "timed out waiting for " + what + " (reports: " + reports + ")", timeout);
    }
  }

  private synchronized boolean holdsInTime(BooleanSupplier condition) throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (!condition.getAsBoolean()) {
      long remaining = deadline - System.nanoTime();
      if (remaining <= 0) {
        return false;
      }
      TimeUnit.NANOSECONDS.timedWait(this, remaining);
    }
    return true;
  }

  /** Fails if the transport called the listener in the wrong order. */
  public synchronized void assertOrderly() {
    assertThat(violations).as("out-of-order listener calls").isEmpty();
  }
}
