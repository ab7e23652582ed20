// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.inspect;

import dev.hearsay.application.base.Closer;
import dev.hearsay.cli.client.AdminException;
import dev.hearsay.cli.client.AdminOptions;
import dev.hearsay.cli.client.TlsOptions;
import dev.hearsay.cli.support.ExitCodes;
import dev.hearsay.cli.support.Termination;
import dev.hearsay.cli.support.UsageCheck;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.http.admin.MapRoutes;
import dev.hearsay.http.admin.MapServer;
import dev.hearsay.http.map.ObservationJson;
import dev.hearsay.http.report.EventFeed;
import dev.hearsay.http.report.NetworkReport;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
  private static final int MAX_EVENTS = 20_000;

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

  @Override
  public Integer call() {
    UsageCheck.run(spec.commandLine(), () -> MapServer.requirePort(port));
    Thread caller = Thread.currentThread();
    EventFeed feed = new EventFeed(MAX_EVENTS);
    try (Termination termination = Termination.listen(caller::interrupt);
        Closer closer = new Closer()) {
      List<RemoteNode> nodes = new ArrayList<>();
      for (String address : addresses) {
        nodes.add(
            closer.register(
                new RemoteNode(
                    TlsOptions.connect(AdminOptions.parse("HOST:PORT", address, spec), tls),
                    feed)));
      }
      requireResponse(nodes);
      MapServer map =
          closer.register(
              MapServer.start(
                  port,
                  MapRoutes.of(
                      String.join(", ", addresses),
                      () -> merge(nodes),
                      new ObservationJson(PkiId::toString),
                      feed)));
      spec.commandLine().getOut().println("live map at " + map.url());
      spec.commandLine().getOut().flush();
      termination.exitWith(ExitCodes.GOAL_MET);
      new CountDownLatch(1).await();
      return ExitCodes.GOAL_MET;
    } catch (InterruptedException stopped) {
      return ExitCodes.GOAL_MET;
    } catch (AdminException e) {
      return e.report(spec.commandLine().getErr());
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

  /**
   * Merges the views of all nodes. If several nodes report the same peer, the first description is
   * used.
   */
  private static NetworkReport merge(List<RemoteNode> remotes) {
    Map<String, Map<String, Object>> nodes = new LinkedHashMap<>();
    List<Map<String, Object>> views = new ArrayList<>();
    for (RemoteNode remote : remotes) {
      refresh(remote);
      remote.nodes().forEach(node -> nodes.putIfAbsent(node.text("id"), node.fields()));
      remote.views().forEach(view -> views.add(view.fields()));
    }
    return new NetworkReport(List.copyOf(nodes.values()), views);
  }

  private static void refresh(RemoteNode remote) {
    try {
      remote.refresh();
    } catch (AdminException gone) {
      // Keep the node's last known state and try again later.
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }
}
