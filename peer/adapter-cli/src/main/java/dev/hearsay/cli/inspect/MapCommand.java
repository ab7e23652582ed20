// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.inspect;

import dev.hearsay.application.base.Closer;
import dev.hearsay.cli.client.AdminClient;
import dev.hearsay.cli.client.AdminException;
import dev.hearsay.cli.client.AdminOptions;
import dev.hearsay.cli.client.TlsOptions;
import dev.hearsay.cli.support.BaseCommand;
import dev.hearsay.cli.support.ExitCodes;
import dev.hearsay.cli.support.Termination;
import dev.hearsay.cli.support.UsageCheck;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code hearsay map} command, which serves a live map of how several running nodes see their
 * network.
 */
@Command(
    name = "map",
    description =
        "Shows how several running nodes see their network, side by side in the browser. Runs until"
            + " interrupted.")
public final class MapCommand extends BaseCommand {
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

  /** Creates the command. */
  public MapCommand(MapHost host) {
    this.host = host;
  }

  @Override
  public Integer call() {
    UsageCheck.run(commandLine(), () -> UsageCheck.requirePort("--web", port));
    Thread caller = Thread.currentThread();
    try (Termination termination = Termination.listen(caller::interrupt);
        Closer closer = new Closer()) {
      List<NodeWatcher> nodes =
          addresses.stream()
              .map(address -> closer.register(new NodeWatcher(address, connect(address))))
              .toList();
      requireResponse(nodes);
      MapHost.Page page =
          closer.register(
              host.serve(
                  port,
                  String.join(", ", addresses),
                  () -> nodes.stream().map(NodeWatcher::network).toList()));
      nodes.forEach(node -> node.follow(page::show));
      stdout().println("live map at " + page.url());
      stdout().flush();
      termination.exitWith(ExitCodes.SUCCESS);
      new CountDownLatch(1).await();
      return ExitCodes.SUCCESS;
    } catch (InterruptedException stopped) {
      return ExitCodes.SUCCESS;
    }
  }

  private AdminClient connect(String address) {
    return TlsOptions.connect(AdminOptions.parse("HOST:PORT", address, commandLine()), tls)
        .withAddressSyntax("as HOST:PORT");
  }

  /**
   * Fails unless at least one node responds. The other nodes appear on the map once they respond.
   */
  private void requireResponse(List<NodeWatcher> nodes) throws InterruptedException {
    int silent = 0;
    for (NodeWatcher node : nodes) {
      try {
        node.refresh();
      } catch (AdminException gone) {
        silent++;
        if (silent == nodes.size()) {
          throw gone;
        }
        stderr().println("hearsay: " + gone.getMessage() + "; still trying");
      }
    }
  }
}
