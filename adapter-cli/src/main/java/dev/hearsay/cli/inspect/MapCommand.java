// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.inspect;

import dev.hearsay.application.base.Closer;
import dev.hearsay.cli.client.AdminException;
import dev.hearsay.cli.client.AdminOptions;
import dev.hearsay.cli.client.TlsOptions;
import dev.hearsay.cli.support.ExitCodes;
import dev.hearsay.cli.support.Termination;
import dev.hearsay.cli.support.UsageCheck;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * The {@code hearsay map} command, which serves a live map of how several running nodes see their
 * network.
 */
@Command(
    name = "map",
    description =
        "Shows how several running nodes see their network, side by side in the browser. Runs until"
            + " interrupted.",
    mixinStandardHelpOptions = true)
public final class MapCommand implements Callable<Integer> {
  private final MapHost host;

  @Parameters(
      arity = "1..*",
      paramLabel = "HOST:PORT",
      description = "the hearsay.adminAddress of each node")
  private List<String> addresses = List.of();

  @Option(
      names = "--web",
      paramLabel = "PORT",
      defaultValue = "0",
      description = "the port on which to serve the page (default: any free port)")
  private int port;

  @ArgGroup(exclusive = false)
  private @Nullable TlsOptions tls;

  @Spec private CommandSpec spec = CommandSpec.create();

  /** Creates the command. */
  public MapCommand(MapHost host) {
    this.host = host;
  }

  @Override
  public Integer call() {
    UsageCheck.run(spec.commandLine(), () -> UsageCheck.requirePort("--web", port));
    Thread caller = Thread.currentThread();
    try (Termination termination = Termination.listen(caller::interrupt);
        Closer closer = new Closer()) {
      List<RemoteNode> nodes =
          addresses.stream()
              .map(address ->
                  TlsOptions.connect(AdminOptions.parse("HOST:PORT", address, spec), tls))
              .map(client -> closer.register(new RemoteNode(client)))
              .toList();
      requireResponse(nodes);
      MapHost.Page page =
          closer.register(
              host.serve(
                  port,
                  String.join(", ", addresses),
                  () -> nodes.stream().map(RemoteNode::network).toList()));
      nodes.forEach(node -> node.follow(page::show));
      spec.commandLine().getOut().println("live map at " + page.url());
      spec.commandLine().getOut().flush();
      termination.exitWith(ExitCodes.GOAL_MET);
      new CountDownLatch(1).await();
      return ExitCodes.GOAL_MET;
    } catch (InterruptedException stopped) {
      return ExitCodes.GOAL_MET;
    }
  }

  /**
   * Fails unless at least one node responds. The other nodes appear on the map once they respond.
   */
  private void requireResponse(List<RemoteNode> nodes) throws InterruptedException {
    int silent = 0;
    for (RemoteNode node : nodes) {
      try {
        node.refresh();
      } catch (AdminException gone) {
        silent++;
        if (silent == nodes.size()) {
          throw gone;
        }
        spec.commandLine().getErr().println("hearsay: " + gone.getMessage() + "; still trying");
      }
    }
  }
}
