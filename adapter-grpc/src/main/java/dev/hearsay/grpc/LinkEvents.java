// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.port.CommListener;
import dev.hearsay.domain.port.LinkEnd;
import dev.hearsay.domain.port.LinkInfo;
import dev.hearsay.net.GuardedListener;
import dev.hearsay.pki.FailureText;
import io.grpc.Status;
import io.grpc.SynchronizationContext;
import java.util.function.Consumer;

/**
 * A dispatcher that reports one link's events to the node's listener, with the guarantees of {@link
 * CommListener}: one event at a time, and none after {@code linkDown}. Thread-safe.
 */
final class LinkEvents {

  private final LinkId link;
  private final GuardedListener<CommListener> listener;
  private final Runnable onDown;
  private final SynchronizationContext calls = GrpcTransports.newSynchronizationContext();
  private volatile boolean closing;
  private boolean up;
  private boolean down;

  /**
   * Creates the dispatcher for {@code link}.
   *
   * @param onDown runs once, before the link is reported down
   */
  LinkEvents(LinkId link, GuardedListener<CommListener> listener, Runnable onDown) {
    this.link = link;
    this.listener = listener;
    this.onDown = onDown;
  }

  void up(LinkInfo info) {
    report(target -> {
      up = true;
      target.linkUp(link, info);
    });
  }

  void received(Envelope envelope) {
    report(target -> target.received(link, envelope));
  }

  void receiving(int bytes) {
    report(target -> target.receiving(link, bytes));
  }

  void writable() {
    report(target -> target.writable(link));
  }

  /**
   * Records that this node is closing the link. From then on, only {@code linkDown} is reported.
   */
  void closing() {
    closing = true;
  }

  void down(LinkEnd cause, String detail) {
    calls.execute(() -> reportDown(cause, detail));
  }

  /**
   * Reports the link as down. If the link was never up, the reported cause is {@link
   * LinkEnd#DIAL_FAILED}.
   */
  void downOrDialFailed(LinkEnd cause, String detail) {
    calls.execute(() -> reportDown(up ? cause : LinkEnd.DIAL_FAILED, detail));
  }

  /** Reports the link as down like {@link #downOrDialFailed}, because its call has ended. */
  void ended(LinkEnd cause, Status status) {
    FailureText.tlsFailure(status.getCause())
        .ifPresent(tls -> report(target -> target.tlsFailed(link, tls)));
    downOrDialFailed(cause, StatusText.of(status));
  }

  private void reportDown(LinkEnd cause, String detail) {
    if (!down) {
      down = true;
      onDown.run();
      listener.report(target -> target.linkDown(link, cause, detail));
    }
  }

  private void report(Consumer<CommListener> call) {
    calls.execute(() -> {
      if (!down && !closing) {
        listener.report(call);
      }
    });
  }
}
