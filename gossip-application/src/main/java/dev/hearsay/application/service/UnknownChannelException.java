// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.domain.id.ChannelId;

/** Thrown when a command or query refers to a channel that this node has not joined or has left. */
public final class UnknownChannelException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final transient ChannelId channel;

  /** Creates an exception for {@code channel}. */
  public UnknownChannelException(ChannelId channel) {
    super("channel '" + channel + "' has not been joined: call joinChan first");
    this.channel = channel;
  }

  /** Returns the unknown channel. */
  public ChannelId channel() {
    return channel;
  }
}
