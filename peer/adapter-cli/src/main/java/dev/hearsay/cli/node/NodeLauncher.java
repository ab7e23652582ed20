// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.cli.node;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.commit.JoinBlock;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * The services that the {@code node}, {@code check} and {@code doctor} commands need from the
 * composition root.
 */
public interface NodeLauncher {

  /**
   * Reads a configuration file and applies the environment variables that override it.
   *
   * @throws SetupException if the configuration is invalid
   */
  Definition read(Path configuration);

  /**
   * Reads the join block that an argument of the form {@code NAME=FILE} specifies.
   *
   * @throws SetupException if the file does not contain a configuration block of that channel
   */
  JoinBlock readChannel(String option, String argument);

  /** Waits briefly for pending log lines to be written before the process halts. */
  void flushLog();

  /** A node as described by its configuration. */
  interface Definition {
    /** Returns warnings about the configuration, one line each. */
    List<String> notices();

    /** Returns whether the node's transport to its peers is gRPC. */
    boolean usesGrpc();

    /** Returns the settings and certificates that {@code check} and {@code doctor} examine. */
    NodeProfile profile();

    /**
     * Reads everything that {@link #start} reads, without opening a port or contacting a peer. This
     * is safe while the node is running.
     *
     * @throws RuntimeException in the same cases as {@link #start}
     */
    NodePreview preview(List<JoinBlock> channels);

    /**
     * Starts the node. When this method returns, the node is serving and has joined its channels.
     *
     * @throws SetupException if an adapter, a channel, a block log or a recording cannot be used
     * @throws RuntimeException from the crypto adapter if the MSP cannot be used
     * @throws dev.hearsay.domain.port.CommException if the TLS files or the address cannot be used
     */
    Launched start(NodeOptions options);
  }

  /** A node that has been started. */
  interface Launched extends AutoCloseable, BlockTail.Replayer {
    /**
     * Returns one line with the node's address, PKI-ID and organization. Other programs parse this
     * line.
     */
    String introduction();

    /** Returns whether the node has at least one channel. */
    boolean hasChannels();

    /**
     * Immediately switches to renewed keys and certificates, if there are any.
     *
     * @return a stage that completes when the node is using them or has determined that it cannot
     *     use them
     */
    CompletionStage<Void> renew();

    /**
     * Returns a stage that completes when the node is closed. If an exception stops the node or one
     * of its ledgers, the stage fails with that exception.
     */
    CompletionStage<Object> termination();

    /**
     * Returns whether {@link #termination()} has failed or is about to fail. This method neither
     * blocks nor allocates memory.
     */
    boolean hasFailed();

    @Override
    void close();
  }
}
