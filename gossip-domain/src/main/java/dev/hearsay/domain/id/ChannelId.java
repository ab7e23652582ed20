// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.id;

/**
 * The name of a channel. A channel consists of a ledger and the organizations that share it.
 *
 * @param name the bytes of the name as they appear on the wire
 */
public record ChannelId(Bytes name) implements Comparable<ChannelId> {

  /** The maximum number of characters in a well-formed name. */
  public static final int MAX_LENGTH = 249;

  private static final int MAX_SHOWN = 2 * MAX_LENGTH;

  /** The absence of a channel, used in messages that do not belong to one. */
  public static final ChannelId NONE = new ChannelId(Bytes.EMPTY);

  /**
   * Makes a compact copy of the name, because a channel name outlives the message in which it
   * arrived.
   */
  public ChannelId {
    name = name.compact();
  }

  /** Returns the ID of the channel with the given name. */
  public static ChannelId of(String name) {
    return new ChannelId(Bytes.utf8(name));
  }

  /**
   * Returns whether Fabric allows this name. A valid name starts with a letter, has at most 249
   * characters, and contains only lowercase letters (a to z), digits, periods and hyphens.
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

  /** Returns whether this is {@link #NONE}. */
  public boolean isNone() {
    return name.isEmpty();
  }

  @Override
  public int compareTo(ChannelId other) {
    return name.compareTo(other.name);
  }

  /**
   * Returns the name. A name that is far too long to be valid is truncated, because a peer could
   * send a name that is many megabytes long.
   */
  @Override
  public String toString() {
    return name.length() <= MAX_SHOWN ? name.toUtf8() : name.slice(0, MAX_SHOWN).toUtf8() + "...";
  }
}
