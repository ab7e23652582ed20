// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import dev.hearsay.bootstrap.configuration.DataDirectory;
import dev.hearsay.bootstrap.configuration.PeerSettings;
import dev.hearsay.bootstrap.configuration.PeerSettings.LocalMsp;
import dev.hearsay.cli.node.NodeOptions;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Records that the node owns its data directory. A node that has never had a channel leaves the
 * directory alone until it needs it. Thread-safe.
 */
final class DataOwnership {
  private final PeerSettings settings;
  private volatile boolean hasData;

  DataOwnership(PeerSettings settings, NodeOptions options) {
    this.settings = settings;
    this.hasData =
        !options.channels().isEmpty()
            || settings.channelDirectory() != null
            || Files.isDirectory(DataDirectory.channels(settings.privateData().folder()));
  }

  /**
   * Records the owner of the data directory. This is repeated after a certificate renewal, because
   * the new certificate may have a different name.
   */
  void claim() {
    if (hasData) {
      LocalMsp msp = settings.msp();
      DataDirectory.claim(settings.privateData().folder(), msp.id(), msp.folder());
    }
  }

  /** Claims the data directory for a node that is about to write to it, and returns its path. */
  synchronized Path directory() {
    if (!hasData) {
      hasData = true;
      claim();
    }
    return settings.privateData().folder();
  }
}
