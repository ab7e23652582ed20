// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.limit.Require;
import java.time.Duration;
import java.util.function.Predicate;

/**
 * The criteria that select the recipients of a message that must be acknowledged.
 *
 * @param timeout the time that each peer is given to acknowledge the message, including the time to
 *     connect
 * @param minAck the number of peers that must acknowledge the message. The send completes as soon
 *     as that many peers have done so. If this is 0, the send waits for all responses and never
 *     fails.
 * @param maxPeers the maximum number of recipients, which are chosen at random; if this is 0,
 *     nothing is sent
 * @param filter selects the members that qualify; runs on the caller's thread
 * @param channel the channel whose peers qualify, or {@link ChannelId#NONE} for all live members
 */
public record SendCriteria(
    Duration timeout,
    int minAck,
    int maxPeers,
    Predicate<NetworkMember> filter,
    ChannelId channel) {

  /**
   * Validates the values.
   *
   * @throws IllegalArgumentException if an argument is null, a number is negative, {@code minAck}
   *     exceeds {@code maxPeers}, or {@code maxPeers} is positive but the timeout is not
   */
  public SendCriteria {
    Arguments.requirePresent("timeout", timeout);
    Arguments.requirePresent("filter", filter);
    Arguments.requireComplete("channel", channel);
    if (minAck < 0 || maxPeers < 0) {
      throw new IllegalArgumentException(
          "minAck is " + minAck + " and maxPeers " + maxPeers + "; they must be 0 or more");
    }
    if (minAck > maxPeers) {
      throw new IllegalArgumentException(
          "minAck is " + minAck + ", but only " + maxPeers + " peers are asked");
    }
    Require.that(maxPeers == 0 || timeout.isPositive(), "the timeout", timeout, "be positive");
  }

  /** Returns criteria that match all live members. */
  public static SendCriteria of(Duration timeout, int minAck, int maxPeers) {
    return new SendCriteria(timeout, minAck, maxPeers, member -> true, ChannelId.NONE);
  }

  /** Returns a copy that is restricted to the peers in a channel. */
  public SendCriteria in(ChannelId name) {
    Arguments.requireComplete("name", name);
    return new SendCriteria(timeout, minAck, maxPeers, filter, name);
  }

  /** Returns a copy with an additional condition. */
  public SendCriteria matching(Predicate<NetworkMember> predicate) {
    Arguments.requirePresent("predicate", predicate);
    return new SendCriteria(timeout, minAck, maxPeers, filter.and(predicate), channel);
  }

  String whereText() {
    return channel.isNone() ? "" : " in channel '" + channel + "'";
  }
}
