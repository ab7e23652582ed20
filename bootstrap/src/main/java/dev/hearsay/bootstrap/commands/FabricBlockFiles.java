// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.commands;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.bootstrap.plugin.PluginAlgorithms;
import dev.hearsay.cli.generate.BlockFiles;
import dev.hearsay.cli.support.HomeDirectory;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.crypto.generate.OrganizationFiles;
import dev.hearsay.crypto.generate.SignatureAlgorithms;
import dev.hearsay.crypto.msp.SigningIdentity;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.config.ChannelLevel;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.ledger.peer.ChannelFile;
import dev.hearsay.wire.config.NewChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates and reads blocks for the CLI with the Bouncy Castle and ledger adapters. */
public final class FabricBlockFiles implements BlockFiles {
  private final PluginAlgorithms algorithms = new PluginAlgorithms();

  @Override
  public Genesis create(
      Path file,
      ChannelId channel,
      @Nullable ChannelLevel level,
      List<Participant> members,
      List<Participant> orderers) {
    List<OrganizationFiles> all =
        Stream.concat(
                members.stream().map(FabricBlockFiles::member),
                orderers.stream().map(FabricBlockFiles::orderer))
            .toList();
    List<String> withEd25519Keys =
        all.stream()
            .filter(org -> org.requiredLevel() == ChannelLevel.V3_0)
            .map(OrganizationFiles::mspId)
            .distinct()
            .toList();
    ChannelLevel chosen =
        Objects.requireNonNullElse(
            level, withEd25519Keys.isEmpty() ? ChannelLevel.V1_4_3 : ChannelLevel.V3_0);
    Optional<SignatureAlgorithm> algorithm =
        all.stream().flatMap(org -> org.neededAlgorithm(algorithms).stream()).findFirst();
    SignatureProvider signatures = SignatureAlgorithms.provider(algorithm);
    all.forEach(org -> org.verify(chosen, signatures));
    NewChannel created =
        new NewChannel(
            channel,
            chosen,
            members.stream().map(org -> member(org).inChannel(org.addresses())).toList(),
            orderers.stream().map(org -> orderer(org).ordering(org.addresses())).toList());
    OrganizationFiles.verifyOrderers(
        orderers.stream().map(FabricBlockFiles::orderer).toList(), signatures);
    ChannelFile written =
        ChannelFile.create(file, created, signatures.hash(), SignatureProvider::hashNamed);
    return new Genesis(
        written.config(),
        written.hash(),
        withEd25519Keys,
        algorithm.map(String::valueOf).orElse(null));
  }

  @Override
  public JoinBlock read(Path file) {
    return file.toString().equals("-")
        ? ChannelFile.load("standard input", System.in, SignatureProvider::hashNamed)
        : ChannelFile.load(file, SignatureProvider::hashNamed);
  }

  @Override
  public Signer signer(ChannelId channel, String orderer) {
    SigningIdentity key = organization("--orderer", orderer).firstOrderer(algorithms);
    return ledger -> {
      BlockMaker maker =
          new BlockMaker(channel, key, new SecureRandom())
              .after(ledger.height() - 1, ledger.hash(), ledger.lastConfig());
      return bytes -> maker.next(bytes).serialized();
    };
  }

  private static OrganizationFiles member(Participant org) {
    return organization("--org", org.directory());
  }

  private static OrganizationFiles orderer(Participant org) {
    return organization("--orderer-org", org.directory());
  }

  /**
   * Resolves an argument of the form {@code Org1MSP=DIR}, or just {@code DIR} if {@code hearsay
   * crypto generate} created the directory.
   */
  private static OrganizationFiles organization(String option, String text) {
    int equals = text.indexOf('=');
    Path folder = HomeDirectory.expand(equals > 0 ? text.substring(equals + 1) : text);
    if (!Files.isDirectory(folder)) {
      throw new SetupException(
          "%s %s: directory '%s' does not exist; specify an organization's directory"
              .formatted(option, text, folder));
    }
    if (equals > 0) {
      return new OrganizationFiles(text.substring(0, equals), folder);
    }
    return OrganizationFiles.at(folder)
        .orElseThrow(() ->
            new SetupException(
                "%s %s: the organization's MSP ID is unknown; put it before the directory, as in %s Org1MSP=%s"
                    .formatted(option, folder, option, folder)));
  }
}
