// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.CommListener;
import dev.hearsay.domain.port.LinkEnd;
import dev.hearsay.domain.port.LinkInfo;

/** A recorded call from a transport to its {@link CommListener}. */
public sealed interface CommReport {

  /** A call to {@link CommListener#linkUp}. */
  record Up(LinkId link, LinkInfo info) implements CommReport {}

  /** A call to {@link CommListener#received}. */
  record Received(LinkId link, Envelope envelope) implements CommReport {}

  /** A call to {@link CommListener#writable}. */
  record Writable(LinkId link) implements CommReport {}

  /** A call to {@link CommListener#linkDown}. */
  record Down(LinkId link, LinkEnd cause, String detail) implements CommReport {}

  /** A call to {@link CommListener#pinged}. */
  record Pinged(long token, boolean answered, String detail) implements CommReport {}

  /** A call to {@link CommListener#refused}. */
  record Refused(Rejection reason, String remoteHost, String detail) implements CommReport {}
}
