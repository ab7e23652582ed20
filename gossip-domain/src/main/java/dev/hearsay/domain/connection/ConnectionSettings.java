// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.limit.Require;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Limits and timeouts of connections. Where Fabric has the same setting, its name is given.
 *
 * @param handshakeTimeout how long the peer may take to send its handshake, {@code connTimeout}
 * @param grace how long two links may exist if both peers dialled each other, and how long the peer
 *     may take to close a link that this node has closed
 * @param links limits of links
 * @param lanes limits of send queues
 * @param dialling limits of dials
 * @param maxPendingAcks how many messages may wait for an acknowledgement
 */
public record ConnectionSettings(
    Duration handshakeTimeout,
    Duration grace,
    Links links,
    Lanes lanes,
    Dialling dialling,
    int maxPendingAcks) {

  /** Checks the limits. */
  public ConnectionSettings {
    Require.positive("handshakeTimeout", handshakeTimeout);
    Require.positive("grace", grace);
    Require.positive("maxPendingAcks", maxPendingAcks);
  }

  /** Fabric's values, with a send queue of 200 messages as in its sample configuration. */
  public static ConnectionSettings defaults() {
    return new Builder().build();
  }

  /** These settings with changed values: {@code with(values -> values.maxPendingAcks = 100)}. */
  public ConnectionSettings with(Consumer<Builder> change) {
    Builder values = new Builder();
    values.handshakeTimeout = handshakeTimeout;
    values.grace = grace;
    values.links = links;
    values.lanes = lanes;
    values.dialling = dialling;
    values.maxPendingAcks = maxPendingAcks;
    change.accept(values);
    return values.build();
  }

  /**
   * Limits of links.
   *
   * @param total number of links from which on no inbound link is accepted; this node still dials,
   *     so that unknown peers cannot isolate it
   * @param pendingHandshakes inbound links whose peer is not authenticated yet
   * @param inboundPerPeer links that one peer may open; if it opens more, its oldest is closed
   * @param handshakeBytes size of the largest handshake
   * @param window messages that a link may deliver before earlier ones are handled
   * @param largeMessageBytes after a larger message the window of its link is 1
   * @param readAheadBytes bytes that all links together may deliver before earlier messages are
   *     handled, beyond one message each; their windows shrink to stay within it
   */
  public record Links(
      int total,
      int pendingHandshakes,
      int inboundPerPeer,
      int handshakeBytes,
      int window,
      int largeMessageBytes,
      int readAheadBytes) {

    /** Checks the limits. */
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
     * The limit of {@link #pendingHandshakes()}.
     *
     * @deprecated has a new name
     */
    @Deprecated
    public int strangers() {
      return pendingHandshakes;
    }

    /** These limits with changed values: {@code with(values -> values.window = 20)}. */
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

    /** The values of new limits, here with their defaults. */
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
   * Limits of the send queues of one peer, one for each lane. An empty queue accepts a message of
   * any size.
   *
   * @param messages how many messages may wait in a lane, {@code sendBuffSize}
   * @param lightBytes how many bytes may wait in each lane but that of blocks
   * @param blockBytes how many bytes may wait in the lane of blocks
   */
  public record Lanes(int messages, int lightBytes, int blockBytes) {

    /** Checks the limits. */
    public Lanes {
      Require.positive("lane messages", messages);
      Require.positive("lightBytes", lightBytes);
      Require.positive("blockBytes", blockBytes);
    }
  }

  /**
   * Limits of dials.
   *
   * @param concurrent dials that may run at a time; as many pings may run beside them
   * @param waiting dials that may wait until others have ended
   * @param timeout how long a dial may take before it is aborted; longer than the transport's own
   *     timeouts of dial and ping together
   * @param attemptsBeforeDead failed dials in a row after which a peer is presumed dead
   * @param firstBackOff the delay after the first failure; it doubles with each further one
   * @param longestBackOff the longest delay, {@code reconnectInterval}
   */
  public record Dialling(
      int concurrent,
      int waiting,
      Duration timeout,
      int attemptsBeforeDead,
      Duration firstBackOff,
      Duration longestBackOff) {

    /** Checks the limits and their relations. */
    public Dialling {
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
     * The limit of {@link #timeout()}.
     *
     * @deprecated has a new name
     */
    @Deprecated
    public Duration patience() {
      return timeout;
    }

    /** These limits with changed values: {@code with(values -> values.concurrent = 8)}. */
    public Dialling with(Consumer<Builder> change) {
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

    /** The values of new limits, here with their defaults. */
    public static final class Builder {
      public int concurrent = 16;
      public int waiting = 1_000;
      public Duration timeout = Duration.ofSeconds(10);
      public int attemptsBeforeDead = 2;
      public Duration firstBackOff = Duration.ofMillis(250);
      public Duration longestBackOff = Duration.ofSeconds(25);

      private Builder() {}

      private Dialling build() {
        return new Dialling(
            concurrent, waiting, timeout, attemptsBeforeDead, firstBackOff, longestBackOff);
      }
    }
  }

  /** These settings with the delays between failed dials divided by {@code factor}. */
  public ConnectionSettings faster(int factor) {
    return withDialling(
        dialling.with(faster -> {
          faster.firstBackOff = dialling.firstBackOff().dividedBy(factor);
          faster.longestBackOff = dialling.longestBackOff().dividedBy(factor);
        }));
  }

  /** These settings with another {@code connTimeout}. */
  public ConnectionSettings withHandshakeTimeout(Duration timeout) {
    return with(values -> values.handshakeTimeout = timeout);
  }

  /** These settings with another grace. */
  public ConnectionSettings withGrace(Duration other) {
    return with(values -> values.grace = other);
  }

  /** These settings with other limits of links. */
  public ConnectionSettings withLinks(Links other) {
    return with(values -> values.links = other);
  }

  /** These settings with other limits of lanes. */
  public ConnectionSettings withLanes(Lanes other) {
    return with(values -> values.lanes = other);
  }

  /** These settings with other limits of dials. */
  public ConnectionSettings withDialling(Dialling other) {
    return with(values -> values.dialling = other);
  }

  /** These settings with another number of acknowledgements that may be awaited. */
  public ConnectionSettings withMaxPendingAcks(int other) {
    return with(values -> values.maxPendingAcks = other);
  }

  /** The values of new settings, here with their defaults. */
  public static final class Builder {
    public Duration handshakeTimeout = Duration.ofSeconds(2);
    public Duration grace = Duration.ofSeconds(2);
    public Links links = new Links.Builder().build();
    public Lanes lanes = new Lanes(200, 8 << 20, 8 << 20);
    public Dialling dialling = new Dialling.Builder().build();
    public int maxPendingAcks = 10_000;

    private Builder() {}

    private ConnectionSettings build() {
      return new ConnectionSettings(
          handshakeTimeout, grace, links, lanes, dialling, maxPendingAcks);
    }
  }
}
