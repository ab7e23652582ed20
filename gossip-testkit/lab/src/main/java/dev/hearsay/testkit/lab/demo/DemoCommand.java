// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.demo;

import dev.hearsay.application.base.Closer;
import dev.hearsay.application.log.EventLog;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.cli.support.BaseCommand;
import dev.hearsay.cli.support.ExitCodes;
import dev.hearsay.cli.support.OutputTarget;
import dev.hearsay.cli.support.Quantity;
import dev.hearsay.cli.support.Termination;
import dev.hearsay.cli.support.UsageCheck;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.InlineListener;
import dev.hearsay.http.admin.MapRoutes;
import dev.hearsay.http.admin.MapServer;
import dev.hearsay.http.report.EventFeed;
import dev.hearsay.testkit.lab.network.LabHost;
import dev.hearsay.testkit.lab.network.LocalNetwork;
import dev.hearsay.testkit.lab.network.NodeSlot;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * The {@code hearsay demo} command, which starts a network and publishes blocks while the user
 * watches and stops or starts nodes.
 */
@Command(
    name = "demo",
    description =
        "Starts a network of production nodes in one process and shows how they discover each other"
            + " and disseminate blocks. On a terminal, it accepts commands and runs until you type"
            + " 'q', or until the duration has elapsed if --blocks or --duration is given. Without"
            + " a terminal, it exits when every node has every block.")
public final class DemoCommand extends BaseCommand {
  private static final int FAST = 10;

  /**
   * The number of events kept for the live map, which is enough for about a minute of activity with
   * a hundred nodes.
   */
  private static final int MAX_EVENTS = 50_000;

  private final LabHost host;

  @Mixin private DemoOptions options;

  /** Creates the command. */
  public DemoCommand(LabHost host) {
    this.host = host;
    this.options = new DemoOptions(host);
  }

  @Override
  public Integer call() {
    UsageCheck.run(commandLine(), options::check);
    options.json().check();
    BlockingQueue<PromptCommand> commands = new LinkedBlockingQueue<>();
    try (Termination termination =
        Termination.listen(() -> commands.add(new PromptCommand.Quit()), host::flushLog)) {
      return termination.exitWith(run(commands));
    }
  }

  private int run(BlockingQueue<PromptCommand> commands) {
    PrintWriter text = OutputTarget.report(commandLine(), options.json());
    text.println("generating keys for " + Quantity.of(options.nodes(), "node"));
    text.flush();
    Display display = display(text);
    AtomicBoolean finished = new AtomicBoolean();
    Integer port = options.web;
    EventFeed feed = port == null ? null : new EventFeed(MAX_EVENTS);
    // The map is closed before the nodes, so that an open page keeps the last state.
    try (Closer closer = new Closer();
        LocalNetwork network = network(slot -> listeners(slot, display, finished, closer), feed);
        MapServer map = port == null || feed == null ? null : serveMap(port, network, feed)) {
      if (map != null) {
        display.keep("live map at " + map.url());
      }
      if (display.hasPrompt()) {
        Terminal.readLines(new Prompt(network.names()), commands::add);
      }
      DemoResult result = new DemoRun(options, network, display, commands).run();
      finished.set(true);
      options.json().writeJson(result.toJson(), stdout());
      return result.goalMet() ? ExitCodes.SUCCESS : ExitCodes.FAILURE;
    } catch (InterruptedException stopped) {
      return ExitCodes.FAILURE;
    }
  }

  /**
   * Chooses a table if the output is a terminal, and plain lines otherwise. The table goes to
   * standard error if the JSON goes to standard output.
   */
  private Display display(PrintWriter text) {
    boolean besideJson = options.json() instanceof OutputTarget.StandardOutput;
    int file = besideJson ? WindowSize.STANDARD_ERROR : WindowSize.STANDARD_OUTPUT;
    return !options.noUi && Terminal.isPresent() && (!besideJson || WindowSize.of(file).isPresent())
        ? Terminal.table(text, file)
        : new ProgressLines(text);
  }

  private static MapServer serveMap(int port, LocalNetwork network, EventFeed feed) {
    return MapServer.start(port, MapRoutes.of("demo", network.observed(), feed));
  }

  private LocalNetwork network(
      Function<NodeSlot, List<GossipMetrics>> listeners, @Nullable EventFeed feed) {
    NodeSettings settings = NodeSettings.defaults().faster(options.fast ? FAST : 1);
    return options.network.open(options.network.plan(options.peers, settings), listeners, feed);
  }

  /**
   * Returns a node's listeners. Events are logged only if no table is being displayed, because log
   * lines would garble the table.
   */
  private List<GossipMetrics> listeners(
      NodeSlot slot, Display display, AtomicBoolean finished, Closer closer) {
    List<GossipMetrics> all = new ArrayList<>();
    for (String name : options.metrics()) {
      all.add(host.openMetrics(name, slot, closer));
    }
    if (!display.hasPrompt()) {
      all.add(log(slot, finished));
    }
    return all;
  }

  /** Returns a listener that logs events, except while the nodes are being shut down one by one. */
  private static InlineListener log(NodeSlot slot, AtomicBoolean finished) {
    Consumer<GossipEvent> log =
        new EventLog(LoggerFactory.getLogger("hearsay." + slot.name()), System::nanoTime)::on;
    return event -> {
      if (!finished.get()) {
        log.accept(event);
      }
    };
  }
}
