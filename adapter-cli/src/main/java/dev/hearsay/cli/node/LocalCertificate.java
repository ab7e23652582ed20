// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.node;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

/**
 * A certificate of the node itself.
 *
 * @param use what the node proves with it
 * @param file where it is
 * @param end the end of its validity, inclusive
 */
public record LocalCertificate(Use use, Path file, Instant end) {
  private static final Duration NOTICE = Duration.ofDays(7);

  /** What a node proves with a certificate. */
  public enum Use {
    /** Who it is, to everybody who gets a message of it. */
    ENROLLMENT("enrollment", "other peers reject this node, and it takes them for dead"),

    /** Whose server it is, to those who connect to it; often also what {@link #CLIENT_TLS} is. */
    SERVER_TLS("server TLS", "other peers cannot connect to this node"),

    /** Who connects, if there is a certificate for this purpose alone. */
    CLIENT_TLS("client TLS", "peers that check it close the connections of this node");

    private final String words;
    private final String effectOfItsEnd;

    Use(String words, String effectOfItsEnd) {
      this.words = words;
      this.effectOfItsEnd = effectOfItsEnd;
    }

    /** The use in a sentence: "the … certificate". */
    public String words() {
      return words;
    }

    /** What happens once such a certificate has ended. */
    public String effectOfItsEnd() {
      return effectOfItsEnd;
    }
  }

  /** When its owner should know that it ends: a week before. */
  public Instant noticeDate() {
    return end.minus(NOTICE);
  }

  /** Whether others no longer accept it. */
  public boolean isEndedAt(Instant now) {
    return now.isAfter(end);
  }
}
