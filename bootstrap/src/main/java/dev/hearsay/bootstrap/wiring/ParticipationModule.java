// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.wiring;

import com.google.inject.AbstractModule;
import com.google.inject.Provides;
import com.google.inject.Singleton;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.ledger.peer.ChannelFile;
import dev.hearsay.ledger.peer.JoinBlockDirectory;
import dev.hearsay.ledger.peer.ParticipationFiles;
import dev.hearsay.peer.participation.ChannelParticipation;
import dev.hearsay.peer.participation.JoinBlockSource;
import dev.hearsay.peer.participation.ParticipationStore;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Binds {@link ParticipationStore} and {@link JoinBlockSource} to directories. These ports decide
 * which channels a node starts with, and they outlive the node, so they belong to an injector of
 * the process and not to a {@link HearsayModule}.
 */
@InternalApi
public final class ParticipationModule extends AbstractModule {
  private final Path commands;
  private final @Nullable Path joinBlocks;
  private final Consumer<ChannelId> precondition;

  /**
   * Creates the module for one process.
   *
   * @param commands the directory in which join and leave commands are recorded
   * @param joinBlocks the directory that is watched for join blocks, or null if there is none
   * @param precondition throws a {@code SetupException} if the process cannot add a channel
   */
  public ParticipationModule(
      Path commands, @Nullable Path joinBlocks, Consumer<ChannelId> precondition) {
    this.commands = commands;
    this.joinBlocks = joinBlocks;
    this.precondition = precondition;
  }

  @Override
  protected void configure() {
    bind(ParticipationStore.class)
        .toInstance(
            new ParticipationFiles(
                commands, file -> ChannelFile.read(file, SignatureProvider::hashNamed)));
    bind(JoinBlockSource.class)
        .toInstance(
            joinBlocks == null
                ? JoinBlockSource.none()
                : new JoinBlockDirectory(
                    joinBlocks, file -> ChannelFile.read(file, SignatureProvider::hashNamed)));
  }

  @Provides
  @Singleton
  ChannelParticipation participation(ParticipationStore store, JoinBlockSource source) {
    return new ChannelParticipation(store, source, precondition);
  }
}
