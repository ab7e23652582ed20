// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.generate;

import dev.hearsay.cli.support.ExitCodes;
import dev.hearsay.cli.support.UsageCheck;
import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.crypto.generate.CryptoGenerator;
import dev.hearsay.crypto.generate.GeneratedNetwork;
import dev.hearsay.crypto.generate.GeneratedNetwork.Member;
import dev.hearsay.crypto.generate.GeneratorSettings;
import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.crypto.generate.NodeHosts;
import dev.hearsay.crypto.generate.OrganizationPlan;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.crypto.x509.Certificate;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/**
 * The {@code hearsay crypto generate} command, which writes keys and certificates in the directory
 * layout of Fabric's {@code cryptogen}. It overwrites existing files only to renew certificates.
 */
@Command(
    name = "generate",
    description = "Writes keys and certificates for development in Fabric's directory layout.",
    mixinStandardHelpOptions = true)
public final class CryptoGenerateCommand implements Callable<Integer> {
  private static final int ORDERERS = 1;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      required = true,
      description =
          "the output directory; it must be empty or not exist, except with --extend or --renew")
  private Path out = Path.of("");

  @Option(
      names = "--org",
      paramLabel = "MSPID:PEERS",
      required = true,
      converter = OrganizationConverter.class,
      description = "an organization and its number of peers, such as Org1MSP:3; repeatable")
  private List<OrganizationPlan> orgs = List.of();

  @Option(
      names = "--orderer-org",
      paramLabel = "MSPID",
      description = "an organization with one orderer, such as OrdererMSP")
  private @Nullable String ordererOrg;

  @Option(
      names = "--algorithm",
      paramLabel = "NAME",
      defaultValue = "p256",
      completionCandidates = SignatureAlgorithms.class,
      description =
          "the algorithm for identity keys: ${COMPLETION-CANDIDATES}, or one provided by a plugin"
              + " (default: ${DEFAULT-VALUE})")
  private String algorithm = "p256";

  @Option(
      names = "--san",
      paramLabel = "[NODE=]HOST[,HOST...]",
      description =
          "additional host names and IP addresses for the TLS certificates of all nodes, or of one"
              + " node such as peer0.org1; {node} and {org} in a name stand for peer0 and org1;"
              + " repeatable")
  private List<String> hosts = List.of();

  @Option(
      names = "--if-missing",
      description = "succeeds without writing anything if the directory is not empty")
  private boolean ifMissing;

  @Option(
      names = "--extend",
      description = "adds the organizations and peers that the directory does not have yet")
  private boolean extend;

  @Option(
      names = "--renew",
      paramLabel = "NODE",
      description =
          "replaces the certificates of an existing node such as peer0.org1, keeping its keys and"
              + " host names; repeatable")
  private List<String> renew = List.of();

  private final SignatureAlgorithms algorithms;
  @Spec private CommandSpec spec = CommandSpec.create();

  /** A converter for values such as {@code Org1MSP:3}. */
  static final class OrganizationConverter implements ITypeConverter<OrganizationPlan> {
    private static final Pattern FORMAT = Pattern.compile("([^:]+):(\\d{1,6})");

    @Override
    public OrganizationPlan convert(String text) {
      Matcher parts = FORMAT.matcher(text);
      if (!parts.matches()) {
        throw new TypeConversionException(
            "'" + text + "' is not an MSP ID and a peer count such as Org1MSP:3");
      }
      try {
        return OrganizationPlan.of(parts.group(1), Integer.parseInt(parts.group(2)));
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(String.valueOf(e.getMessage()));
      }
    }
  }

  /** Creates the command. */
  public CryptoGenerateCommand(SignatureAlgorithms algorithms) {
    this.algorithms = algorithms;
  }

  @Override
  public Integer call() {
    PrintWriter terminal = spec.commandLine().getOut();
    SignatureAlgorithm keys = algorithms.named("--algorithm", algorithm);
    if (Stream.of(ifMissing, extend, !renew.isEmpty()).filter(isSet -> isSet).count() > 1) {
      throw new ParameterException(
          spec.commandLine(), "specify only one of --if-missing, --extend and --renew");
    }
    GeneratorSettings settings = settings();
    NodeHosts names = UsageCheck.get(spec.commandLine(), () -> NodeHosts.parse(hosts, settings));
    CryptoGenerator generator = new CryptoGenerator(Clock.systemUTC());
    if (extend) {
      List<Member> added = generator.extend(settings, keys, names, this::pluginAlgorithm);
      print(terminal, added, "added");
      if (added.isEmpty()) {
        terminal.println(out + ": all nodes exist, nothing written");
      }
    } else if (!renew.isEmpty()) {
      List<Member> renewed =
          UsageCheck.get(
              spec.commandLine(),
              () -> generator.renew(settings, renew, names, this::pluginAlgorithm));
      print(terminal, renewed, "renewed");
    } else {
      generate(terminal, () -> generator.generate(settings, keys, names));
    }
    return ExitCodes.GOAL_MET;
  }

  private Optional<SignatureAlgorithm> pluginAlgorithm(Certificate authority) {
    return algorithms.neededFor(List.of(authority));
  }

  private void generate(PrintWriter terminal, Supplier<GeneratedNetwork> generator) {
    try {
      if (!ifMissing || !CryptoGenerator.isFilled(out)) {
        print(terminal, generator.get());
        return;
      }
    } catch (CryptoConfigurationException e) {
      if (!ifMissing || !CryptoGenerator.isFilled(out)) {
        throw e;
      }
      // Another process filled the directory first.
    }
    terminal.println(out + ": not empty, nothing written");
  }

  private static void print(PrintWriter terminal, List<Member> nodes, String action) {
    for (Member node : nodes) {
      terminal.printf(
          "%s: %s in %s%n", node.name(), action, node.mspFolder().resolveSibling("").normalize());
    }
  }

  private static void print(PrintWriter terminal, GeneratedNetwork network) {
    network.peerOrganizations().forEach(org -> print(terminal, org, "peer"));
    network.ordererOrganizations().forEach(org -> print(terminal, org, "orderer"));
  }

  private GeneratorSettings settings() {
    return UsageCheck.get(
        spec.commandLine(),
        () ->
            new GeneratorSettings(
                out,
                orgs,
                Optional.ofNullable(ordererOrg)
                    .map(name -> OrganizationPlan.of(name, ORDERERS))
                    .stream()
                    .toList(),
                KeyAlgorithm.P256,
                List.of()));
  }

  private static void print(PrintWriter out, GeneratedNetwork.Organization org, String node) {
    int count = org.nodes().size();
    out.printf(
        "%s: %s %s and an administrator in %s%n",
        org.plan().mspId(),
        count,
        count == 1 ? node : node + "s",
        org.mspFolder().resolveSibling("").normalize());
  }
}
