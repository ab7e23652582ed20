// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.cli.node;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.ledger.ChannelFile;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** What {@code node}, {@code check} and {@code doctor} need from the composition root. */
public interface NodeLauncher {

  /**
   * Reads a configuration file, with the environment variables that override it.
   *
   * @throws SetupException if the configuration is invalid
   */
  Definition read(Path configuration);

  /** Waits briefly for log lines that are not written yet, before the process halts. */
  void flushLog();

  /** A node as its configuration describes it. */
  interface Definition {
    /** Warnings about the configuration, one line each. */
    List<String> notices();

    /** The settings and certificates that {@code check} and {@code doctor} examine. */
    NodeProfile profile();

    /**
     * Reads everything that {@link #start} reads, without opening a port or contacting a peer. The
     * node may be running meanwhile.
     *
     * @throws RuntimeException as {@link #start}
     */
    NodePreview preview(List<ChannelFile> channels);

    /**
     * Starts the node. When this method returns, the node serves and has joined its channels.
     *
     * @throws SetupException if an adapter, a channel, a block log or a recording cannot be used
     * @throws dev.hearsay.crypto.base.CryptoConfigurationException if the MSP cannot be used
     * @throws dev.hearsay.domain.port.CommException if the TLS files or the address cannot be used
     */
    Launched start(NodeOptions options);
  }

  /** A node that has been started. */
  interface Launched extends AutoCloseable {
    /** One line with the address, PKI-ID and organization of the node. Programs parse it. */
    String introduction();

    /**
     * Switches to renewed keys and certificates immediately, if there are any.
     *
     * @return completes when the node uses them, or has found that it cannot
     */
    CompletionStage<Void> renew();

    /** Completes when the node is closed. Fails with the exception that stopped it or a ledger. */
    CompletionStage<Object> termination();

    /** Whether {@link #termination()} has failed or is about to. Neither blocks nor allocates. */
    boolean hasFailed();

    @Override
    void close();
  }
}
