// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.application.base.Deflate;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.domain.port.ChannelConfigurations;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.Compressor;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.SecurityAdvisor;
import dev.hearsay.domain.port.TlsTrust;
import dev.hearsay.domain.routing.StrategyProvider;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The adapters of a node. Create an instance with the constructor that takes the seven required
 * ports, and change the optional parts with the {@code with} methods.
 *
 * @param comm the transport
 * @param codec decodes and encodes messages
 * @param crypto validates identities, verifies signatures, and signs messages
 * @param advisor can refuse an identity by returning no organization for it
 * @param channels receives the channel configurations that are used to verify channel messages
 * @param tls receives each channel's TLS root certificates
 * @param metrics receives all events
 * @param compressor compresses blocks; all peers must use the same algorithm
 * @param strategy creates the push strategy for blocks; if null, the settings select the strategy
 * @param logger receives the node's event log; if null, the logger is named after the node
 * @param blockFormat reads the blocks of followed channels; if null, such a channel leaves its
 *     configuration updates to the application, and passes on its blocks unchanged
 */
public record NodePorts(
    Comm comm,
    MessageCodec codec,
    MessageCryptoService crypto,
    SecurityAdvisor advisor,
    ChannelConfigurations channels,
    TlsTrust tls,
    GossipMetrics metrics,
    Compressor compressor,
    @Nullable StrategyProvider strategy,
    @Nullable Logger logger,
    @Nullable BlockFormat blockFormat) {

  /** The ports that {@link #wrap} accepts. */
  private static final List<Class<?>> WRAPPABLE =
      List.of(
          Comm.class,
          TlsTrust.class,
          MessageCryptoService.class,
          SecurityAdvisor.class,
          ChannelConfigurations.class,
          MessageCodec.class,
          Compressor.class);

  /**
   * Creates the ports of a node that compresses with Deflate, and has the default strategy and log.
   */
  public NodePorts(
      Comm comm,
      MessageCodec codec,
      MessageCryptoService crypto,
      SecurityAdvisor advisor,
      ChannelConfigurations channels,
      TlsTrust tls,
      GossipMetrics metrics) {
    this(comm, codec, crypto, advisor, channels, tls, metrics, new Deflate(), null, null, null);
  }

  /** Returns a copy with another listener. */
  public NodePorts withMetrics(GossipMetrics other) {
    return with(other, strategy, logger, blockFormat);
  }

  /** Returns a copy with another compressor. */
  public NodePorts withCompressor(Compressor other) {
    return wrap(Compressor.class, replaced -> other);
  }

  /** Returns a copy with a push strategy that overrides the one in the settings. */
  public NodePorts withStrategy(StrategyProvider other) {
    return with(metrics, other, logger, blockFormat);
  }

  /** Returns a copy whose event log goes to the given logger. */
  public NodePorts withLogger(Logger other) {
    return with(metrics, strategy, other, blockFormat);
  }

  /** Returns a copy with which followed channels read their blocks in the given format. */
  public NodePorts withBlockFormat(BlockFormat other) {
    return with(metrics, strategy, logger, other);
  }

  private NodePorts with(
      GossipMetrics events,
      @Nullable StrategyProvider push,
      @Nullable Logger log,
      @Nullable BlockFormat format) {
    return new NodePorts(
        comm, codec, crypto, advisor, channels, tls, events, compressor, push, log, format);
  }

  /**
   * Returns a copy in which a wrapper stands in front of one adapter.
   *
   * @param port {@link Comm}, {@link TlsTrust}, {@link MessageCryptoService}, {@link
   *     SecurityAdvisor}, {@link ChannelConfigurations}, {@link MessageCodec} or {@link Compressor}
   * @param wrapper receives the adapter, and returns the wrapper
   * @throws IllegalArgumentException if {@code port} is another type
   */
  public <T> NodePorts wrap(Class<T> port, UnaryOperator<T> wrapper) {
    return new Wrapper<>(port, wrapper).apply(this);
  }

  /** A wrapper for the adapter of one port, for a node whose adapters do not exist yet. */
  @InternalApi
  public record Wrapper<T>(Class<T> port, UnaryOperator<T> wrapper) {

    /** Checks the arguments as {@link NodePorts#wrap} does. */
    public Wrapper {
      Objects.requireNonNull(wrapper, "wrapper");
      if (!WRAPPABLE.contains(port)) {
        throw new IllegalArgumentException(
            "%s cannot be wrapped: name one of the ports %s"
                .formatted(
                    port.getSimpleName(), WRAPPABLE.stream().map(Class::getSimpleName).toList()));
      }
    }

    /** Returns a copy of the ports with this wrapper in front of its adapter. */
    public NodePorts apply(NodePorts ports) {
      return new NodePorts(
          wrapped(Comm.class, ports.comm),
          wrapped(MessageCodec.class, ports.codec),
          wrapped(MessageCryptoService.class, ports.crypto),
          wrapped(SecurityAdvisor.class, ports.advisor),
          wrapped(ChannelConfigurations.class, ports.channels),
          wrapped(TlsTrust.class, ports.tls),
          ports.metrics,
          wrapped(Compressor.class, ports.compressor),
          ports.strategy,
          ports.logger,
          ports.blockFormat);
    }

    private <P> P wrapped(Class<P> type, P adapter) {
      return type.equals(port)
          ? Objects.requireNonNull(
              type.cast(wrapper.apply(port.cast(adapter))),
              () -> "the wrapper of %s returned null".formatted(port.getSimpleName()))
          : adapter;
    }
  }
}
