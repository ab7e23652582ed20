// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.node.TopicReport;
import dev.hearsay.domain.id.ValidatedIdentity;

/** Thrown if a member of a {@link Topic} has not answered a question. */
public final class NoAnswerException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  NoAnswerException(String topic, ValidatedIdentity member, TopicReport report) {
    super(
        "peer %s of %s has not answered in topic '%s': %s"
            .formatted(
                member.pkiId(),
                member.org(),
                topic,
                report.failures().getOrDefault(member, "it is not a member")));
  }
}
