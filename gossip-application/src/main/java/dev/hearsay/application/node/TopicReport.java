// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ValidatedIdentity;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * The result of an event or a question. A node that denies having the topic is in neither map.
 *
 * @param answers the members whose handlers have returned, with their answers. For an event, each
 *     answer is empty
 * @param failures the members that have not confirmed the message, with the reason. Such a member
 *     may have received the message anyway
 */
public record TopicReport(
    Map<ValidatedIdentity, Bytes> answers, Map<ValidatedIdentity, String> failures) {

  /** Makes unmodifiable copies of the maps. */
  public TopicReport {
    answers = Collections.unmodifiableMap(new LinkedHashMap<>(answers));
    failures = Collections.unmodifiableMap(new LinkedHashMap<>(failures));
  }

  /** Returns the members that have handled the message. */
  public Set<ValidatedIdentity> recipients() {
    return answers.keySet();
  }
}
