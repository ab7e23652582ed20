// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.generate;

import dev.hearsay.cli.support.CommandGroup;
import picocli.CommandLine.Command;

/** The {@code hearsay crypto} command group. */
@Command(
    name = "crypto",
    description = "Creates keys and certificates for development.",
    subcommands = CryptoGenerateCommand.class)
public final class CryptoCommand extends CommandGroup {}
