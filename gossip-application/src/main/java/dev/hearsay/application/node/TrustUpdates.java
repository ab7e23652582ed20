// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.application.base.TrustedRoots;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.AdapterException;
import dev.hearsay.domain.port.ChannelConfigurations;
import dev.hearsay.domain.port.Offload;
import dev.hearsay.domain.port.TlsTrust;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.Supplier;

/**
 * Applies the configurations of the joined channels to the crypto and transport adapters.
 *
 * <p>This class accepts a configuration before the channel applies it, and removes the
 * configuration after the node has left the channel. Certificates are parsed in offloaded jobs,
 * outside the node loop. Each channel has its own offload lane, so a slow configuration does not
 * delay other channels. The caller must wait for the result of a job before it starts the same
 * channel's next one.
 */
final class TrustUpdates {

  /** Each running job needs a thread. Further jobs wait, at most one for each channel. */
  static final int MAX_RUNNING = 16;

  private record ConfigurationOf(ChannelId channel) implements Offload.BlockingLane {}

  private final ChannelConfigurations crypto;
  private final TrustedRoots roots;
  private final Offload<Input> offload;
  private final Queue<Runnable> waiting = new ArrayDeque<>();
  private int running;

  TrustUpdates(ChannelConfigurations crypto, TlsTrust transport, Offload<Input> offload) {
    this.crypto = crypto;
    this.roots = new TrustedRoots(transport);
    this.offload = offload;
  }

  /**
   * Accepts a configuration. The result is {@link Input.ConfigAccepted} or {@link
   * Input.ConfigRefused}.
   */
  void accept(long ticket, ChannelConfig config) {
    submit(
        config.channel(),
        () -> {
          try {
            apply(config);
            return new Input.ConfigAccepted(ticket, config);
          } catch (IllegalArgumentException unusable) {
            return new Input.ConfigRefused(ticket, config, String.valueOf(unusable.getMessage()));
          } catch (AdapterException failure) {
            String detail = failure.getMessage();
            return new Input.ConfigRefused(ticket, config, detail, /* isAdapterFailure= */ true);
          } catch (RuntimeException unexpected) {
            // The configuration is the application's argument, so it must not stop the node.
            return new Input.ConfigRefused(ticket, config, unexpected.toString());
          }
        });
  }

  private void apply(ChannelConfig config) {
    List<Bytes> certificates =
        config.applicationOrgs().stream().flatMap(org -> org.tlsCertificates().stream()).toList();
    List<Bytes> previous = roots.replace(config.channel(), certificates);
    try {
      AdapterException.runRefusable(crypto, "accept", () -> crypto.accept(config));
    } catch (RuntimeException refused) {
      roots.replace(config.channel(), previous);
      throw refused;
    }
  }

  /**
   * Removes the configuration of a channel. The result is {@link Input.TrustEnded}. Organizations
   * that also belong to other channels remain trusted.
   */
  void forget(ChannelId channel) {
    submit(
        channel,
        () -> {
          AdapterException.run(crypto, "forget", () -> crypto.forget(channel));
          roots.replace(channel, List.of());
          return new Input.TrustEnded(channel);
        });
  }

  private void submit(ChannelId channel, Supplier<Input> job) {
    waiting.add(() -> offload.submit(new ConfigurationOf(channel), job));
    startNext();
  }

  /** Records that the result of a job has arrived. */
  void completed() {
    running--;
    startNext();
  }

  private void startNext() {
    if (running < MAX_RUNNING && !waiting.isEmpty()) {
      running++;
      waiting.remove().run();
    }
  }
}
