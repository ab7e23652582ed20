// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.generate;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.cli.generate.BlockFiles.Genesis;
import dev.hearsay.cli.generate.BlockFiles.Participant;
import dev.hearsay.cli.support.BaseCommand;
import dev.hearsay.cli.support.ExitCodes;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.config.ChannelLevel;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/**
 * The {@code hearsay channel create} command, which writes the genesis block of a new channel.
 * Hearsay nodes, Fabric peers and Fabric orderers can all join the channel with this block. The
 * command never overwrites existing files.
 */
@Command(
    name = "create",
    description = "Writes the genesis block that nodes use to join a new channel.")
public final class ChannelCreateCommand extends BaseCommand {
  private static final String CAPABILITY = "--capability";

  @Option(
      names = "--channel",
      paramLabel = "NAME",
      required = true,
      description = "the name of the channel")
  private String name = "";

  @ArgGroup(exclusive = false, multiplicity = "1..*")
  private List<Member> members = new ArrayList<>();

  @ArgGroup(exclusive = false, multiplicity = "1..*")
  private List<Ordering> orderers = new ArrayList<>();

  @Option(
      names = CAPABILITY,
      paramLabel = "LEVEL",
      defaultValue = "V2_0",
      description =
          "the capability level required of all peers and orderers: V2_0 or V3_0 (default:"
              + " ${DEFAULT-VALUE}, or V3_0 if an organization has Ed25519 keys, which require it)")
  private Capability capability = Capability.V2_0;

  @Option(
      names = "--out",
      paramLabel = "FILE",
      required = true,
      description = "the file to write; it must not exist")
  private Path out = Path.of("");

  @Option(
      names = "--if-missing",
      description = "succeeds without writing anything if the file exists")
  private boolean ifMissing;

  private final BlockFiles blocks;

  /** The highest capability that the channel requires. */
  enum Capability {
    V2_0(ChannelLevel.V1_4_3),
    V3_0(ChannelLevel.V3_0);

    private final ChannelLevel level;

    Capability(ChannelLevel level) {
      this.level = level;
    }
  }

  /**
   * The options for an organization whose peers join the channel. The anchor addresses are stored
   * in an array rather than a list. If the field were a list, every option group after the first
   * would share and modify the same list, namely the field's initial value.
   */
  static final class Member {
    @Option(
        names = "--org",
        paramLabel = "[MSPID=]DIR",
        required = true,
        description =
            "the directory of a member organization; the MSP ID may be omitted if hearsay crypto"
                + " generate created the directory; repeatable")
    private String folder = "";

    @Option(
        names = "--anchor",
        paramLabel = "HOST:PORT",
        description =
            "an anchor peer of the preceding --org, which peers of other organizations contact"
                + " first; repeatable")
    private String[] anchors = {};
  }

  /** The options for an orderer organization. */
  static final class Ordering {
    @Option(
        names = "--orderer-org",
        paramLabel = "[MSPID=]DIR",
        required = true,
        description = "the directory of an orderer organization; repeatable")
    private String folder = "";

    @Option(
        names = "--orderer",
        paramLabel = "HOST:PORT",
        description =
            "the address of an orderer of the preceding --orderer-org, in order of orderer name;"
                + " default: the orderer's name and port 7050; repeatable")
    private String[] addresses = {};
  }

  /** Creates the command. */
  public ChannelCreateCommand(BlockFiles blocks) {
    this.blocks = blocks;
  }

  @Override
  public Integer call() {
    requireOrder("--org", members.size(), "--anchor");
    requireOrder("--orderer-org", orderers.size(), "--orderer");
    if (ifMissing && Files.exists(out)) {
      return nothingWritten();
    }
    Path folder = out.toAbsolutePath().getParent();
    if (folder != null && !Files.isDirectory(folder)) {
      throw new SetupException(
          "--out %s: directory %s does not exist; create it first".formatted(out, folder));
    }
    try {
      boolean hasLevel = commandLine().getParseResult().hasMatchedOption(CAPABILITY);
      print(
          blocks.create(
              out,
              ChannelId.of(name),
              hasLevel ? capability.level : null,
              members.stream().map(org -> participant(org.folder, org.anchors)).toList(),
              orderers.stream().map(org -> participant(org.folder, org.addresses)).toList()));
      return ExitCodes.SUCCESS;
    } catch (IllegalArgumentException e) {
      throw new ParameterException(commandLine(), String.valueOf(e.getMessage()), e);
    } catch (SetupException e) {
      if (ifMissing && Files.exists(out)) {
        // Another process created the file first.
        return nothingWritten();
      }
      throw e;
    }
  }

  /**
   * If several organizations are given, rejects an address option that comes before the first
   * organization option. Without this check, if a user wrote each address before its organization,
   * the addresses of the first two organizations would all be assigned to the first one.
   */
  private void requireOrder(String organization, int organizations, String address) {
    List<String> given =
        commandLine().getParseResult().matchedOptions().stream()
            .map(OptionSpec::longestName)
            .toList();
    if (organizations > 1
        && given.contains(address)
        && given.indexOf(address) < given.indexOf(organization)) {
      throw usageError(
          "%s appears before the first %s; put it after the organization that it belongs to"
              .formatted(address, organization));
    }
  }

  private int nothingWritten() {
    stdout().println(out + ": exists, nothing written");
    return ExitCodes.SUCCESS;
  }

  private static Participant participant(String directory, String[] addresses) {
    return new Participant(directory, Arrays.stream(addresses).map(Endpoint::parse).toList());
  }

  private void print(Genesis block) {
    PrintWriter text = stdout();
    text.printf("%s: genesis block %s of %s%n", out, block.hash().toHex(), name);
    if (!block.withEd25519Keys().isEmpty()) {
      text.printf(
          block.config().rules().level() == ChannelLevel.V3_0
              ? "capability V3_0, required by the Ed25519 keys of %s%n"
              : "capability V2_0, so the Ed25519 keys of %s will be rejected: they require V3_0%n",
          String.join(" and ", block.withEd25519Keys()));
    }
    if (block.crypto() != null) {
      text.printf(
          "hearsay.crypto must be %s on every node to support the channel's keys%n",
          block.crypto());
    }
    block.config().applicationOrgs().forEach(org -> text.println(anchors(org)));
  }

  /**
   * Describes an organization's anchor peers, so that a misplaced option is noticed now instead of
   * when peers fail to find each other.
   */
  private static String anchors(Organization member) {
    String addresses =
        member.anchors().stream().map(Endpoint::text).collect(Collectors.joining(", "));
    return member.org()
        + switch (member.anchors().size()) {
          case 0 -> ": no anchor peer";
          case 1 -> ": anchor peer " + addresses;
          default -> ": anchor peers " + addresses;
        };
  }
}
