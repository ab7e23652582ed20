// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.id;

/**
 * The name of a channel: a ledger and the organizations that share it.
 *
 * @param name the bytes of the name as on the wire
 */
public record ChannelId(Bytes name) implements Comparable<ChannelId> {

  /** The most characters of a well-formed name. */
  public static final int MAX_LENGTH = 249;

  private static final int MAX_SHOWN = 2 * MAX_LENGTH;

  /** No channel, as in messages that concern none. */
  public static final ChannelId NONE = new ChannelId(Bytes.EMPTY);

  /** Keeps a compact copy, since channel names outlive their messages. */
  public ChannelId {
    name = name.compact();
  }

  /** The channel called {@code name}. */
  public static ChannelId of(String name) {
    return new ChannelId(Bytes.utf8(name));
  }

  /**
   * Whether Fabric permits the name: at most 249 of the characters a to z, 0 to 9, dot and hyphen,
   * starting with a letter.
   */
  public boolean isWellFormed() {
    if (name.isEmpty() || name.length() > MAX_LENGTH || !isLetter(name.at(0))) {
      return false;
    }
    for (int i = 1; i < name.length(); i++) {
      byte c = name.at(i);
      if (!isLetter(c) && (c < '0' || c > '9') && c != '.' && c != '-') {
        return false;
      }
    }
    return true;
  }

  private static boolean isLetter(byte c) {
    return c >= 'a' && c <= 'z';
  }

  /** Whether this is {@link #NONE}. */
  public boolean isNone() {
    return name.isEmpty();
  }

  @Override
  public int compareTo(ChannelId other) {
    return name.compareTo(other.name);
  }

  /** The name, cut off if it is far too long to be valid: a peer may send one of many megabytes. */
  @Override
  public String toString() {
    return name.length() <= MAX_SHOWN ? name.toUtf8() : name.slice(0, MAX_SHOWN).toUtf8() + "...";
  }
}
