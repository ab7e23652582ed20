// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import dev.hearsay.domain.id.PeerIdentity;
import java.util.function.IntUnaryOperator;

/**
 * Limits for the resources that remote nodes can use.
 *
 * @param sizes limits of messages and buffers
 * @param counts limits of connections and streams
 */
public record GrpcLimits(Sizes sizes, Counts counts) {

  /** The default sizes and counts. */
  public static final GrpcLimits DEFAULTS = new GrpcLimits(Sizes.DEFAULTS, Counts.DEFAULTS);

  /** These limits with another size of the largest received message. */
  public GrpcLimits withReceive(int bytes) {
    return new GrpcLimits(new Sizes(bytes, sizes.send(), sizes.first(), sizes.window()), counts);
  }

  /**
   * These limits with a receive size that the heap can afford.
   *
   * @param cap maps the configured size to the largest affordable size
   */
  public GrpcLimits capReceive(IntUnaryOperator cap) {
    return withReceive(cap.applyAsInt(sizes.receive()));
  }

  /**
   * Sizes in bytes. Those of received messages apply before and after decompression.
   *
   * @param receive the largest received message; a larger one closes the link
   * @param send the largest sent message; a larger one closes the link instead of being sent
   * @param first the largest first message of a stream, which arrives before the peer is
   *     authenticated; a larger one closes the link while it is still arriving
   * @param window the HTTP/2 flow control window with which each stream and connection begins:
   *     received data that the node has not requested yet. It grows to 8 MiB where the throughput
   *     requires it; all windows of the process together grow by at most a sixteenth of the heap
   */
  public record Sizes(int receive, int send, int first, int window) {

    /** 100 MiB for messages, as in Fabric; 160 KiB for first messages; 256 KiB windows. */
    public static final Sizes DEFAULTS =
        new Sizes(100 * 1024 * 1024, 100 * 1024 * 1024, PeerIdentity.MAX_MESSAGE_BYTES, 256 * 1024);

    /** Checks that all limits are positive. */
    public Sizes {
      Checks.positive("maximum receive size", receive);
      Checks.positive("maximum send size", send);
      Checks.positive("maximum size of a first message", first);
      Checks.positive("window", window);
    }
  }

  /**
   * Numbers of open connections and streams.
   *
   * @param connections inbound connections of the node's own server; more are closed at once
   * @param connectionsPerAddress inbound connections from one IP address, which several nodes can
   *     share; more are closed at once
   * @param streams inbound links; more are rejected
   * @param streamsPerConnection concurrent calls on one connection; more wait at the client
   */
  public record Counts(
      int connections, int connectionsPerAddress, int streams, int streamsPerConnection) {

    /** 1000 connections, 256 from one address, 1000 links, 16 calls per connection. */
    public static final Counts DEFAULTS = new Counts(1000, 256, 1000, 16);

    /** Checks that all limits are positive. */
    public Counts {
      Checks.positive("maximum number of connections", connections);
      Checks.positive("maximum number of connections per address", connectionsPerAddress);
      Checks.positive("maximum number of streams", streams);
      Checks.positive("maximum number of streams per connection", streamsPerConnection);
    }
  }
}
