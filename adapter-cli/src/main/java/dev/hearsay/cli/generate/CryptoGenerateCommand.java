// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.generate;

import dev.hearsay.cli.support.ExitCodes;
import dev.hearsay.cli.support.UsageCheck;
import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.crypto.generate.CryptoGenerator;
import dev.hearsay.crypto.generate.GeneratedNetwork;
import dev.hearsay.crypto.generate.GeneratorSettings;
import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.crypto.generate.OrganizationPlan;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/**
 * The {@code hearsay crypto generate} command, which writes keys and certificates in the directory
 * layout of Fabric's {@code cryptogen}. It never overwrites existing files.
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
      description = "the output directory; it must be empty or not exist")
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
      paramLabel = "HOST[,HOST...]",
      description = "additional host names and IP addresses for the nodes' TLS certificates")
  private List<String> hosts = List.of();

  @Option(
      names = "--if-missing",
      description = "succeeds without writing anything if the directory is not empty")
  private boolean ifMissing;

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
    try {
      if (!ifMissing || !CryptoGenerator.isFilled(out)) {
        print(terminal, new CryptoGenerator(Clock.systemUTC()).generate(settings(), keys));
        return ExitCodes.GOAL_MET;
      }
    } catch (CryptoConfigurationException e) {
      if (!ifMissing || !CryptoGenerator.isFilled(out)) {
        throw e;
      }
      // Another process filled the directory first.
    }
    terminal.println(out + ": not empty, nothing written");
    return ExitCodes.GOAL_MET;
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
                hosts.stream().flatMap(list -> Stream.of(list.split(",", -1))).toList()));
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
