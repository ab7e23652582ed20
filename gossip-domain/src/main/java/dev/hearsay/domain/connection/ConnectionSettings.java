// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.limit.Require;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * The limits and timeouts for connections. Where Fabric has an equivalent setting, the Fabric name
 * is given in parentheses.
 *
 * @param handshakeTimeout how long a peer may take to send its handshake ({@code connTimeout})
 * @param grace how long duplicate links may coexist when two peers dial each other, and how long a
 *     peer may take to close its side of a link that this node has closed
 * @param links the limits on links
 * @param lanes the limits on send queues
 * @param dialing the limits on dials
 * @param maxPendingAcks the maximum number of messages waiting for an acknowledgment
 */
public record ConnectionSettings(
    Duration handshakeTimeout,
    Duration grace,
    Links links,
    Lanes lanes,
    Dialing dialing,
    int maxPendingAcks) {

  /** Validates the settings. */
  public ConnectionSettings {
    Require.positive("handshakeTimeout", handshakeTimeout);
    Require.positive("grace", grace);
    Require.positive("maxPendingAcks", maxPendingAcks);
  }

  /**
   * Returns Fabric's default values, with a send queue of 200 messages as in Fabric's sample
   * configuration.
   */
  public static ConnectionSettings defaults() {
    return new Builder().build();
  }

  /**
   * Returns a modified copy of these settings. For example: {@code with(values ->
   * values.maxPendingAcks = 100)}.
   */
  public ConnectionSettings with(Consumer<Builder> change) {
    Builder values = new Builder();
    values.handshakeTimeout = handshakeTimeout;
    values.grace = grace;
    values.links = links;
    values.lanes = lanes;
    values.dialing = dialing;
    values.maxPendingAcks = maxPendingAcks;
    change.accept(values);
    return values.build();
  }

  /**
   * The limits on links.
   *
   * @param total the number of links at which the node stops accepting inbound links. The node can
   *     still dial after reaching this limit, so unknown peers cannot isolate the node by using up
   *     all of its links
   * @param pendingHandshakes the maximum number of inbound links whose peer is not authenticated
   *     yet
   * @param inboundPerPeer the maximum number of links that one peer may open; if it opens more, its
   *     oldest link is closed
   * @param handshakeBytes the maximum size of a handshake
   * @param window the maximum size of a link's receive window. The receive window is the number of
   *     messages that the link may deliver without waiting for the node to handle them
   * @param largeMessageBytes the message size above which a link's receive window is reset to 1
   * @param readAheadBytes the total number of bytes that all links together may deliver without
   *     waiting for the node to handle the messages. One message per link is exempt. Receive
   *     windows shrink to stay within this limit
   */
  public record Links(
      int total,
      int pendingHandshakes,
      int inboundPerPeer,
      int handshakeBytes,
      int window,
      int largeMessageBytes,
      int readAheadBytes) {

    /** Validates the limits. */
    public Links {
      Require.positive("pendingHandshakes", pendingHandshakes);
      Require.positive("inboundPerPeer", inboundPerPeer);
      Require.positive("handshakeBytes", handshakeBytes);
      Require.positive("window", window);
      Require.positive("largeMessageBytes", largeMessageBytes);
      Require.positive("readAheadBytes", readAheadBytes);
      Require.atLeast("total links", total, "pendingHandshakes", pendingHandshakes);
    }

    /**
     * Returns a modified copy of these limits. For example: {@code with(values -> values.window =
     * 20)}.
     */
    public Links with(Consumer<Builder> change) {
      Builder values = new Builder();
      values.total = total;
      values.pendingHandshakes = pendingHandshakes;
      values.inboundPerPeer = inboundPerPeer;
      values.handshakeBytes = handshakeBytes;
      values.window = window;
      values.largeMessageBytes = largeMessageBytes;
      values.readAheadBytes = readAheadBytes;
      change.accept(values);
      return values.build();
    }

    /** A mutable builder for link limits. Its field initializers define the default values. */
    public static final class Builder {
      public int total = 2_000;
      public int pendingHandshakes = 100;
      public int inboundPerPeer = 4;
      public int handshakeBytes = PeerIdentity.MAX_MESSAGE_BYTES;
      public int window = 16;
      public int largeMessageBytes = 1 << 20;
      public int readAheadBytes = 64 << 20;

      private Builder() {}

      private Links build() {
        return new Links(
            total,
            pendingHandshakes,
            inboundPerPeer,
            handshakeBytes,
            window,
            largeMessageBytes,
            readAheadBytes);
      }
    }
  }

  /**
   * The limits on a peer's send queues. There is one queue per lane. An empty queue accepts a
   * message of any size.
   *
   * @param messages the maximum number of messages queued in a lane ({@code sendBuffSize}). The
   *     lane for StateInfos holds three more for each additional channel
   * @param lightBytes the maximum number of bytes queued in each lane other than the block lane
   * @param blockBytes the maximum number of bytes queued in the block lane
   */
  public record Lanes(int messages, int lightBytes, int blockBytes) {

    /** Validates the limits. */
    public Lanes {
      Require.positive("lane messages", messages);
      Require.positive("lightBytes", lightBytes);
      Require.positive("blockBytes", blockBytes);
    }
  }

  /**
   * The limits on dials.
   *
   * @param concurrent the maximum number of concurrent dials; the same number of pings may run
   *     alongside them
   * @param waiting the maximum number of dials queued behind the running ones
   * @param timeout how long a dial may take before it is aborted; should exceed the sum of the
   *     transport's own dial and ping timeouts
   * @param attemptsBeforeDead the number of consecutive failed dials after which a peer is presumed
   *     dead
   * @param firstBackOff the delay after the first failure, which doubles with each additional
   *     failure
   * @param longestBackOff the maximum delay ({@code reconnectInterval})
   */
  public record Dialing(
      int concurrent,
      int waiting,
      Duration timeout,
      int attemptsBeforeDead,
      Duration firstBackOff,
      Duration longestBackOff) {

    /** Validates the limits and checks that they are consistent with each other. */
    public Dialing {
      Require.positive("concurrent dials", concurrent);
      Require.positive("waiting dials", waiting);
      Require.positive("dial timeout", timeout);
      Require.positive("attemptsBeforeDead", attemptsBeforeDead);
      Require.positive("firstBackOff", firstBackOff);
      Require.that(
          longestBackOff.compareTo(firstBackOff) >= 0 && longestBackOff.toDays() <= 1,
          "longestBackOff",
          longestBackOff,
          "be between " + firstBackOff + " and a day");
    }

    /**
     * Returns a modified copy of these limits. For example: {@code with(values -> values.concurrent
     * = 8)}.
     */
    public Dialing with(Consumer<Builder> change) {
      Builder values = new Builder();
      values.concurrent = concurrent;
      values.waiting = waiting;
      values.timeout = timeout;
      values.attemptsBeforeDead = attemptsBeforeDead;
      values.firstBackOff = firstBackOff;
      values.longestBackOff = longestBackOff;
      change.accept(values);
      return values.build();
    }

    /** A mutable builder for dial limits. Its field initializers define the default values. */
    public static final class Builder {
      public int concurrent = 16;
      public int waiting = 1_000;
      public Duration timeout = Duration.ofSeconds(10);
      public int attemptsBeforeDead = 2;
      public Duration firstBackOff = Duration.ofMillis(250);
      public Duration longestBackOff = Duration.ofSeconds(25);

      private Builder() {}

      private Dialing build() {
        return new Dialing(
            concurrent, waiting, timeout, attemptsBeforeDead, firstBackOff, longestBackOff);
      }
    }
  }

  /**
   * Returns a copy of these settings in which the delays between failed dials are divided by {@code
   * factor}.
   */
  public ConnectionSettings faster(int factor) {
    return withDialing(
        dialing.with(faster -> {
          faster.firstBackOff = dialing.firstBackOff().dividedBy(factor);
          faster.longestBackOff = dialing.longestBackOff().dividedBy(factor);
        }));
  }

  /**
   * Returns a copy of these settings with the given handshake timeout (Fabric's {@code
   * connTimeout}).
   */
  public ConnectionSettings withHandshakeTimeout(Duration timeout) {
    return with(values -> values.handshakeTimeout = timeout);
  }

  /** Returns a copy of these settings with the given grace period. */
  public ConnectionSettings withGrace(Duration other) {
    return with(values -> values.grace = other);
  }

  /** Returns a copy of these settings with the given link limits. */
  public ConnectionSettings withLinks(Links other) {
    return with(values -> values.links = other);
  }

  /** Returns a copy of these settings with the given lane limits. */
  public ConnectionSettings withLanes(Lanes other) {
    return with(values -> values.lanes = other);
  }

  /** Returns a copy of these settings with the given dial limits. */
  public ConnectionSettings withDialing(Dialing other) {
    return with(values -> values.dialing = other);
  }

  /** Returns a copy of these settings with the given limit on pending acknowledgments. */
  public ConnectionSettings withMaxPendingAcks(int other) {
    return with(values -> values.maxPendingAcks = other);
  }

  /**
   * A mutable builder for connection settings. Its field initializers define the default values.
   */
  public static final class Builder {
    public Duration handshakeTimeout = Duration.ofSeconds(2);
    public Duration grace = Duration.ofSeconds(2);
    public Links links = new Links.Builder().build();
    public Lanes lanes = new Lanes(200, 8 << 20, 8 << 20);
    public Dialing dialing = new Dialing.Builder().build();
    public int maxPendingAcks = 10_000;

    private Builder() {}

    private ConnectionSettings build() {
      return new ConnectionSettings(handshakeTimeout, grace, links, lanes, dialing, maxPendingAcks);
    }
  }
}
