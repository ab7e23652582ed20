// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.client;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.peer.admin.AdminSettings;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The command-line options that specify how to reach a running node. */
public final class AdminOptions {
  public static final String DEFAULT_ADDRESS = "127.0.0.1:" + AdminSettings.DEFAULT_PORT;

  @Option(
      names = "--admin",
      paramLabel = "HOST:PORT",
      defaultValue = DEFAULT_ADDRESS,
      description = "the hearsay.adminAddress of the node (default: ${DEFAULT-VALUE})")
  private String address = "";

  @ArgGroup(exclusive = false)
  private @Nullable TlsOptions tls;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec = CommandSpec.create();

  /**
   * Creates a client for the node.
   *
   * @throws ParameterException if the address is malformed
   * @throws dev.hearsay.domain.port.CommException if a TLS file cannot be used
   */
  public AdminClient connect() {
    return TlsOptions.connect(parse("--admin", address, spec.commandLine()), tls);
  }

  /**
   * Parses a node's admin address.
   *
   * @param parameter the name of the option or parameter, used in the error message
   * @throws ParameterException if the address is malformed
   */
  public static Endpoint parse(String parameter, String address, CommandLine command) {
    try {
      return Endpoint.parse(address);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(command, parameter + ": " + e.getMessage(), e);
    }
  }
}
