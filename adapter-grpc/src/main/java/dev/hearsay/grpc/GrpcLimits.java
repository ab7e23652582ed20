// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.limit.Require;
import java.util.function.IntUnaryOperator;

/**
 * Limits on the resources that remote nodes can use.
 *
 * @param sizes the limits on message and buffer sizes
 * @param counts the limits on the number of connections and streams
 */
public record GrpcLimits(Sizes sizes, Counts counts) {

  /** The default sizes and counts. */
  public static final GrpcLimits DEFAULTS = new GrpcLimits(Sizes.DEFAULTS, Counts.DEFAULTS);

  /** Returns a copy of these limits with the given maximum size for received messages. */
  public GrpcLimits withReceive(int bytes) {
    return new GrpcLimits(new Sizes(bytes, sizes.send(), sizes.first(), sizes.window()), counts);
  }

  /**
   * Returns a copy of these limits with the receive size capped to what the heap can handle.
   *
   * @param cap a function that maps the configured size to the largest size that the heap can
   *     handle
   */
  public GrpcLimits capReceive(IntUnaryOperator cap) {
    return withReceive(cap.applyAsInt(sizes.receive()));
  }

  /**
   * Size limits in bytes. The limits on received messages apply both before and after
   * decompression.
   *
   * @param receive the maximum size of a received message; a larger message closes the link
   * @param send the maximum size of a sent message; a larger message is not sent, and the link is
   *     closed
   * @param first the maximum size of a stream's first message, which arrives before the peer is
   *     authenticated; if the message is larger, the link is closed while the message is still
   *     arriving
   * @param window the initial HTTP/2 flow control window of each stream and connection. The window
   *     limits how much data can arrive before the node has requested it. A window grows up to 8
   *     MiB if throughput requires it, but the total growth of all windows in the process is
   *     limited to 1/16 of the heap
   */
  public record Sizes(int receive, int send, int first, int window) {

    /**
     * The defaults: 100 MiB for messages (as in Fabric), 160 KiB for first messages and 256 KiB for
     * windows.
     */
    public static final Sizes DEFAULTS =
        new Sizes(100 * 1024 * 1024, 100 * 1024 * 1024, PeerIdentity.MAX_MESSAGE_BYTES, 256 * 1024);

    /** Checks that all limits are positive. */
    public Sizes {
      Require.positive("maximum receive size", receive);
      Require.positive("maximum send size", send);
      Require.positive("maximum size of a first message", first);
      Require.positive("window", window);
    }
  }

  /**
   * Limits on the number of open connections and streams.
   *
   * @param connections the maximum number of inbound connections to the node's own server;
   *     additional connections are closed immediately
   * @param connectionsPerAddress the maximum number of inbound connections from one IP address,
   *     which several nodes may share; additional connections are closed immediately
   * @param streams the maximum number of inbound links; additional links are rejected
   * @param streamsPerConnection the maximum number of concurrent calls on one connection;
   *     additional calls wait at the client
   */
  public record Counts(
      int connections, int connectionsPerAddress, int streams, int streamsPerConnection) {

    /**
     * The defaults: 1000 connections, 256 connections per address, 1000 links and 16 calls per
     * connection.
     */
    public static final Counts DEFAULTS = new Counts(1000, 256, 1000, 16);

    /** Checks that all limits are positive. */
    public Counts {
      Require.positive("maximum number of connections", connections);
      Require.positive("maximum number of connections per address", connectionsPerAddress);
      Require.positive("maximum number of streams", streams);
      Require.positive("maximum number of streams per connection", streamsPerConnection);
    }
  }
}
