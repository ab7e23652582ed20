// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.config;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import java.util.List;

/**
 * A complete, immutable version of a channel's configuration, identified by its sequence number.
 *
 * @param channel the channel
 * @param sequence an unsigned number that increases with every configuration
 * @param applicationOrgs the organizations that share the ledger
 * @param ordererOrgs the organizations that order transactions into blocks
 * @param rules the policies that determine who may read the channel and who may sign its blocks
 * @param block the block from which the configuration was read, or empty. A followed channel needs
 *     it to validate the next update. It does not count for equality
 */
public record ChannelConfig(
    ChannelId channel,
    long sequence,
    List<Organization> applicationOrgs,
    List<Organization> ordererOrgs,
    ChannelRules rules,
    Bytes block) {

  /** Makes unmodifiable copies of the lists. */
  public ChannelConfig {
    applicationOrgs = List.copyOf(applicationOrgs);
    ordererOrgs = List.copyOf(ordererOrgs);
  }

  /** Creates a configuration without a block. */
  public ChannelConfig(
      ChannelId channel,
      long sequence,
      List<Organization> applicationOrgs,
      List<Organization> ordererOrgs,
      ChannelRules rules) {
    this(channel, sequence, applicationOrgs, ordererOrgs, rules, Bytes.EMPTY);
  }

  /**
   * Creates a configuration with the default rules: every valid member of an application
   * organization may read the channel, and any member of an orderer organization may sign blocks.
   */
  public ChannelConfig(
      ChannelId channel,
      long sequence,
      List<Organization> applicationOrgs,
      List<Organization> ordererOrgs) {
    this(
        channel,
        sequence,
        applicationOrgs,
        ordererOrgs,
        ChannelRules.ofMembers(applicationOrgs, ordererOrgs));
  }

  /** Returns an equal configuration with another block, which may be empty. */
  public ChannelConfig withBlock(Bytes other) {
    return new ChannelConfig(channel, sequence, applicationOrgs, ordererOrgs, rules, other);
  }

  /** Returns whether an organization is one of the application organizations. */
  public boolean hasMember(OrgId org) {
    for (Organization member : applicationOrgs) {
      if (member.org().equals(org)) {
        return true;
      }
    }
    return false;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof ChannelConfig config && content().equals(config.content());
  }

  @Override
  public int hashCode() {
    return content().hashCode();
  }

  private List<Object> content() {
    return List.of(channel, sequence, applicationOrgs, ordererOrgs, rules);
  }

  /**
   * An organization in a channel's configuration.
   *
   * @param org the MSP ID
   * @param msp the serialized MSP configuration
   * @param anchors the anchor peers, which peers from other organizations contact first
   * @param tlsCertificates the TLS root and intermediate certificates, in PEM format
   */
  public record Organization(
      OrgId org, Bytes msp, List<Endpoint> anchors, List<Bytes> tlsCertificates) {

    /** Makes unmodifiable copies of the lists. */
    public Organization {
      anchors = List.copyOf(anchors);
      tlsCertificates = List.copyOf(tlsCertificates);
    }
  }
}
