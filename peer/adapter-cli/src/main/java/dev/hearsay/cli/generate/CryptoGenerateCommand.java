// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.generate;

import dev.hearsay.cli.generate.CertificateFiles.Peers;
import dev.hearsay.cli.generate.CertificateFiles.Request;
import dev.hearsay.cli.support.BaseCommand;
import dev.hearsay.cli.support.ExitCodes;
import dev.hearsay.cli.support.Quantity;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TypeConversionException;

/**
 * The {@code hearsay crypto generate} command, which writes keys and certificates in the directory
 * layout of Fabric's {@code cryptogen}. It overwrites existing files only to renew certificates.
 */
@Command(
    name = "generate",
    description = "Writes keys and certificates for development in Fabric's directory layout.")
public final class CryptoGenerateCommand extends BaseCommand {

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
  private List<Peers> orgs = List.of();

  @Option(
      names = "--orderer-org",
      paramLabel = "MSPID",
      description = "an organization with one orderer, such as OrdererMSP")
  private @Nullable String ordererOrg;

  @Option(
      names = "--algorithm",
      paramLabel = "NAME",
      defaultValue = "p256",
      completionCandidates = CertificateFiles.class,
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

  private final CertificateFiles files;

  /** A converter for values such as {@code Org1MSP:3}. */
  static final class OrganizationConverter implements ITypeConverter<Peers> {
    private static final Pattern FORMAT = Pattern.compile("([^:]+):(\\d{1,6})");

    @Override
    public Peers convert(String text) {
      Matcher parts = FORMAT.matcher(text);
      if (!parts.matches()) {
        throw new TypeConversionException(
            "'" + text + "' is not an MSP ID and a peer count such as Org1MSP:3");
      }
      return new Peers(parts.group(1), Integer.parseInt(parts.group(2)));
    }
  }

  /** Creates the command. */
  public CryptoGenerateCommand(CertificateFiles files) {
    this.files = files;
  }

  @Override
  public Integer call() {
    if (Stream.of(ifMissing, extend, !renew.isEmpty()).filter(isSet -> isSet).count() > 1) {
      throw usageError("specify only one of --if-missing, --extend and --renew");
    }
    Request network = new Request(out, orgs, ordererOrg, algorithm, hosts);
    try {
      write(network, stdout());
      return ExitCodes.SUCCESS;
    } catch (IllegalArgumentException e) {
      throw new ParameterException(commandLine(), String.valueOf(e.getMessage()), e);
    }
  }

  private void write(Request network, PrintWriter text) {
    if (extend) {
      Map<String, Path> added = files.extend(network);
      added.forEach((node, directory) -> text.println(node + ": added in " + directory));
      if (added.isEmpty()) {
        text.println(out + ": all nodes exist, nothing written");
      }
    } else if (!renew.isEmpty()) {
      files
          .renew(network, renew)
          .forEach((node, directory) -> text.println(node + ": renewed in " + directory));
    } else {
      Map<String, Path> written = files.generate(network, ifMissing);
      written.forEach((org, directory) ->
          text.printf("%s: %s and an administrator in %s%n", org, nodesOf(org), directory));
      if (written.isEmpty()) {
        text.println(out + ": not empty, nothing written");
      }
    }
  }

  private String nodesOf(String mspId) {
    return orgs.stream()
        .filter(org -> org.mspId().equals(mspId))
        .findFirst()
        .map(org -> Quantity.of(org.count(), "peer"))
        .orElse("1 orderer");
  }
}
