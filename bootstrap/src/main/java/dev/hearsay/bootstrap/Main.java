// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap;

import dev.hearsay.bootstrap.commands.BcCertificateFiles;
import dev.hearsay.bootstrap.commands.FabricBlockFiles;
import dev.hearsay.bootstrap.commands.HttpMapHost;
import dev.hearsay.bootstrap.lab.Lab;
import dev.hearsay.bootstrap.log.JdkLogBridge;
import dev.hearsay.bootstrap.log.LogLibrary;
import dev.hearsay.bootstrap.node.CoreYamlLauncher;
import dev.hearsay.bootstrap.node.KeyOutage;
import dev.hearsay.bootstrap.node.NodeProcess;
import dev.hearsay.cli.channel.ChannelCommand;
import dev.hearsay.cli.client.PublishCommand;
import dev.hearsay.cli.doctor.CheckCommand;
import dev.hearsay.cli.doctor.DoctorCommand;
import dev.hearsay.cli.generate.CryptoCommand;
import dev.hearsay.cli.inspect.ChannelsCommand;
import dev.hearsay.cli.inspect.IdentitiesCommand;
import dev.hearsay.cli.inspect.LinksCommand;
import dev.hearsay.cli.inspect.LogCommand;
import dev.hearsay.cli.inspect.MapCommand;
import dev.hearsay.cli.inspect.MembersCommand;
import dev.hearsay.cli.inspect.RejectionsCommand;
import dev.hearsay.cli.inspect.StatusCommand;
import dev.hearsay.cli.inspect.TailCommand;
import dev.hearsay.cli.inspect.WhyCommand;
import dev.hearsay.cli.node.NodeCommand;
import dev.hearsay.cli.support.CommandFactory;
import dev.hearsay.cli.support.CommandGroup;
import dev.hearsay.cli.support.ExitCodes;
import dev.hearsay.cli.support.OneLineErrors;
import dev.hearsay.cli.support.PathConverter;
import dev.hearsay.cli.support.ResultStream;
import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.domain.port.AdapterException;
import dev.hearsay.http.operations.ProgramVersion;
import dev.hearsay.pkcs11.TokenException;
import dev.hearsay.testkit.lab.bench.BenchCommand;
import dev.hearsay.testkit.lab.demo.DemoCommand;
import dev.hearsay.testkit.lab.play.PlayCommand;
import dev.hearsay.testkit.lab.replay.ReplayCommand;
import dev.hearsay.testkit.lab.simulate.SimulateCommand;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.AutoComplete.GenerateCompletion;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The entry point of the CLI. {@link dev.hearsay.cli.support.ExitCodes} defines the exit codes. */
@Command(
    name = "hearsay",
    description = "Hyperledger Fabric's gossip layer, reimplemented in Java.",
    commandListHeading = "",
    mixinStandardHelpOptions = true,
    versionProvider = Main.Version.class)
public final class Main extends CommandGroup {
  /** The commands, grouped and ordered as in the help. */
  private static final List<Section> COMMANDS =
      List.of(
          new Section(
              "Try Hearsay",
              List.of(
                  DemoCommand.class, PlayCommand.class, SimulateCommand.class, BenchCommand.class)),
          new Section(
              "Set up a network",
              List.of(CryptoCommand.class, ChannelCommand.class, PublishCommand.class)),
          new Section(
              "Run a node", List.of(NodeCommand.class, CheckCommand.class, DoctorCommand.class)),
          new Section(
              "Inspect running nodes",
              List.of(
                  StatusCommand.class,
                  MembersCommand.class,
                  WhyCommand.class,
                  ChannelsCommand.class,
                  TailCommand.class,
                  IdentitiesCommand.class,
                  LinksCommand.class,
                  RejectionsCommand.class,
                  LogCommand.class,
                  MapCommand.class)),
          new Section("Other commands", List.of(ReplayCommand.class, GenerateCompletion.class)));

  /**
   * The system property that limits the number of connections, including idle ones, to each HTTP
   * server in the process. The JDK has no limit by default.
   */
  private static final String MAX_HTTP_CONNECTIONS = "jdk.httpserver.maxConnections";

  /**
   * The system property that disables TLS extensions, used here to disable Server Name Indication.
   * If that extension were enabled, the JDK's TLS servers would close the connection whenever a
   * client requested a host name that contains an underscore. Go clients do send such names. No
   * Hearsay server needs the requested name.
   */
  private static final String IGNORED_TLS_EXTENSIONS = "jdk.tls.server.disableExtensions";

  /**
   * The system property that controls Guice's bytecode generation. To generate classes, Guice calls
   * a JDK method that triggers a warning. Generated classes would not speed anything up, because
   * each object is created only once.
   */
  private static final String GENERATED_CLASSES = "guice_bytecode_gen_option";

  /**
   * The separator that ends the JAR's path in a JAR URL. If the path itself also contains this
   * separator, Java cannot find services in the JAR, such as the logging provider.
   */
  private static final String END_OF_JAR = "!/";

  /** Runs the CLI and exits the process with its exit code. */
  public static void main(String[] args) {
    String location = Main.class.getProtectionDomain().getCodeSource().getLocation().getPath();
    if (location.endsWith(".jar") && location.contains(END_OF_JAR)) {
      File program = new File(URI.create(location).getSchemeSpecificPart());
      System.err.println(
          "hearsay: Java cannot run " + program + ": rename the directory whose name ends with !");
      System.exit(ExitCodes.WRONG_USAGE);
    }
    PrintWriter out =
        ResultStream.writer(new FileOutputStream(FileDescriptor.out), System.out.charset());
    PrintWriter err = new PrintWriter(System.err, true, System.err.charset());
    int code = ExitCodes.FAILURE;
    try {
      disableGeneratedClasses();
      HeapGrowth.limitSoon();
      if (args.length > 0 && args[0].equals("node") && LogLibrary.hasLogback()) {
        JdkLogBridge.install();
      }
      code = run(args, out, err);
    } catch (Error escaped) {
      code = OneLineErrors.report(escaped, err);
    } finally {
      // Exit even if printing fails, because other threads would keep the JVM alive.
      System.exit(code);
    }
  }

  /** This also disables Guice AOP, so it is only for a JVM that runs nothing but Hearsay. */
  static void disableGeneratedClasses() {
    System.getProperties().putIfAbsent(GENERATED_CLASSES, "DISABLED");
  }

  /**
   * Runs the CLI. Interrupting the calling thread stops a command that would otherwise run
   * indefinitely.
   *
   * @return the exit code
   */
  public static int run(String[] args, PrintWriter out, PrintWriter err) {
    System.getProperties().putIfAbsent(MAX_HTTP_CONNECTIONS, "1000");
    System.getProperties().putIfAbsent(IGNORED_TLS_EXTENSIONS, "server_name");
    DnsCache.shorten();

    return commandLine(args).setOut(out).setErr(err).execute(args);
  }

  /**
   * Creates the parser. Reading the annotations of all commands takes longer than running most
   * commands, so if {@code args} starts with a command, only that command is registered. For a
   * version request, no command is registered.
   */
  static CommandLine commandLine(String... args) {
    CommandLine line =
        new CommandLine(
            new Main(),
            new CommandFactory(
                new CoreYamlLauncher(NodeProcess::start),
                new BcCertificateFiles(),
                new FabricBlockFiles(),
                new HttpMapHost(),
                new Lab()));
    List<Class<?>> all = COMMANDS.stream().flatMap(section -> section.commands().stream()).toList();
    // The completion script needs all other commands.
    List<Class<?>> named =
        all.stream()
            .filter(command -> command != GenerateCompletion.class && isNamed(command, args))
            .toList();
    if (named.isEmpty() && !isVersion(args)) {
      all.forEach(line::addSubcommand);
      line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, Main::commandList);
    } else {
      named.forEach(line::addSubcommand);
    }
    OneLineErrors errors =
        new OneLineErrors(
            failure ->
                failure instanceof CryptoConfigurationException && !KeyOutage.caused(failure),
            failure ->
                failure instanceof TokenException
                    || failure instanceof AdapterException
                    || KeyOutage.caused(failure));
    return line.registerConverter(Path.class, new PathConverter())
        .setCaseInsensitiveEnumValuesAllowed(true)
        .setExecutionStrategy(errors)
        .setParameterExceptionHandler(errors)
        .setExecutionExceptionHandler(errors);
  }

  private static boolean isVersion(String... args) {
    return args.length == 1 && List.of("-V", "--version").contains(args[0]);
  }

  private static boolean isNamed(Class<?> command, String... args) {
    return args.length > 0 && nameOf(command).equals(args[0]);
  }

  private static String nameOf(Class<?> command) {
    return command.getAnnotation(Command.class).name();
  }

  private static String commandList(Help help) {
    StringBuilder text = new StringBuilder();
    for (Section section : COMMANDS) {
      Map<String, Help> commands = new LinkedHashMap<>(help.subcommands());
      commands.keySet().retainAll(section.commands().stream().map(Main::nameOf).toList());
      text.append(help.createHeading("%n%s:%n", section.heading()))
          .append(help.commandList(commands));
    }
    return text.toString();
  }

  private record Section(String heading, List<Class<?>> commands) {}

  /** Provides the version and the commit from which Hearsay was built. */
  static final class Version implements IVersionProvider {
    @Override
    public String[] getVersion() {
      return new String[] {ProgramVersion.of(Main.class).toString()};
    }
  }
}
