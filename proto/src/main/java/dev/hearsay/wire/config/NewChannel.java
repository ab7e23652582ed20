// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire.config;

import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.config.ChannelLevel;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The initial settings of a channel, from which {@link GenesisBlocks} creates its genesis block.
 *
 * @param name the channel name
 * @param level the channel's capability level
 * @param members the organizations that share the ledger, at least one
 * @param orderers the organizations that order transactions into blocks, at least one
 */
public record NewChannel(
    ChannelId name, ChannelLevel level, List<Organization> members, List<Ordering> orderers) {

  /**
   * Copies the lists and validates the settings.
   *
   * @throws IllegalArgumentException if the name is invalid, there are no members or no orderers,
   *     or an organization is listed twice; the message is a single line
   */
  public NewChannel {
    members = List.copyOf(members);
    orderers = List.copyOf(orderers);
    if (name.name().length() > ChannelId.MAX_LENGTH) {
      throw new IllegalArgumentException(
          "the channel name is too long: it has %s characters, and the limit is %s"
              .formatted(name.toString().length(), ChannelId.MAX_LENGTH));
    }
    if (!name.isWellFormed()) {
      throw new IllegalArgumentException(
          "'"
              + name
              + "' is not a valid channel name; begin with a letter and use only a to z, 0 to 9,"
              + " dot and hyphen");
    }
    if (members.isEmpty() || orderers.isEmpty()) {
      throw new IllegalArgumentException(
          "channel '%s' has no %s; specify one"
              .formatted(name, members.isEmpty() ? "member" : "orderer organization"));
    }
    requireDifferent(members.stream());
    requireDifferent(orderers.stream().map(Ordering::organization));
  }

  private static void requireDifferent(Stream<Organization> organizations) {
    Set<OrgId> names = new TreeSet<>();
    organizations.forEach(organization -> {
      if (!names.add(organization.org())) {
        throw new IllegalArgumentException(
            organization.org() + " is listed twice; specify it once");
      }
    });
  }

  /**
   * An organization that runs orderers.
   *
   * @param organization the organization, which does not need anchor peers
   * @param nodes its orderers, at least one
   */
  public record Ordering(Organization organization, List<Orderer> nodes) {

    /**
     * Copies the list.
     *
     * @throws IllegalArgumentException if there are no orderers; the message is a single line
     */
    public Ordering {
      nodes = List.copyOf(nodes);
      if (nodes.isEmpty()) {
        throw new IllegalArgumentException(organization.org() + " has no orderer; specify one");
      }
    }
  }

  /**
   * An orderer.
   *
   * @param endpoint the address at which peers and other orderers reach it
   * @param tlsCertificate its PEM-encoded TLS certificate, used as both client and server
   *     certificate
   */
  public record Orderer(Endpoint endpoint, Bytes tlsCertificate) {}
}
