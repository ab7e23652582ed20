// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.socket;

import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.limit.Require;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** The limits and timeouts of a {@link StreamComm}. {@link Builder} describes them. Immutable. */
public final class StreamSettings {

  final int messageBytes;
  final int firstMessageBytes;
  final int unsentBytes;
  final int connections;
  final int connectionsPerAddress;
  final Duration openTimeout;
  final Duration closeTimeout;
  final Duration silenceTimeout;
  final List<String> tlsVersions;

  private StreamSettings(Builder values) {
    Require.positive("messageBytes", values.messageBytes);
    Require.positive("firstMessageBytes", values.firstMessageBytes);
    Require.positive("unsentBytes", values.unsentBytes);
    Require.positive("connections", values.connections);
    Require.positive("connectionsPerAddress", values.connectionsPerAddress);
    Require.positive("openTimeout", values.openTimeout);
    Require.positive("closeTimeout", values.closeTimeout);
    Require.positive("silenceTimeout", values.silenceTimeout);
    messageBytes = values.messageBytes;
    firstMessageBytes = values.firstMessageBytes;
    unsentBytes = values.unsentBytes;
    connections = values.connections;
    connectionsPerAddress = values.connectionsPerAddress;
    openTimeout = values.openTimeout;
    closeTimeout = values.closeTimeout;
    silenceTimeout = values.silenceTimeout;
    tlsVersions = List.copyOf(values.tlsVersions);
  }

  /** Returns the default settings. */
  public static StreamSettings defaults() {
    return new StreamSettings(new Builder());
  }

  /**
   * Returns a modified copy of these settings. For example: {@code with(values ->
   * values.connections = 100)}.
   *
   * @throws IllegalArgumentException if a limit or timeout is not positive
   */
  public StreamSettings with(Consumer<Builder> change) {
    Builder values = new Builder();
    values.messageBytes = messageBytes;
    values.firstMessageBytes = firstMessageBytes;
    values.unsentBytes = unsentBytes;
    values.connections = connections;
    values.connectionsPerAddress = connectionsPerAddress;
    values.openTimeout = openTimeout;
    values.closeTimeout = closeTimeout;
    values.silenceTimeout = silenceTimeout;
    values.tlsVersions = tlsVersions;
    change.accept(values);
    return new StreamSettings(values);
  }

  /** A mutable builder for the settings. Its field initializers define the default values. */
  public static final class Builder {
    /** The maximum size of a message. A larger message is not read, and its link is closed. */
    public int messageBytes = 100 * 1024 * 1024;

    /** The maximum size of a link's first message, whose sender is not authenticated yet. */
    public int firstMessageBytes = PeerIdentity.MAX_MESSAGE_BYTES;

    /** The number of bytes that a link queues before {@link StreamComm#write} returns false. */
    public int unsentBytes = 256 * 1024;

    /** The maximum number of inbound connections. Additional connections are closed. */
    public int connections = 1_000;

    /** The maximum number of inbound connections from one host. */
    public int connectionsPerAddress = 256;

    /** The total time allowed for connecting, the TLS handshake and the first frame. */
    public Duration openTimeout = Duration.ofSeconds(10);

    /** The time that the remote side has to receive pending data after this node closes a link. */
    public Duration closeTimeout = Duration.ofSeconds(10);

    /**
     * How long a link may receive no bytes before it is considered dead. An idle link sends a
     * keepalive four times in this period, so all nodes should use the same value.
     */
    public Duration silenceTimeout = Duration.ofSeconds(60);

    /** The JDK names of the allowed TLS versions. */
    public List<String> tlsVersions = List.of("TLSv1.3", "TLSv1.2");

    private Builder() {}
  }
}
