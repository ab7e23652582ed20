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
 */
public record ChannelConfig(
    ChannelId channel,
    long sequence,
    List<Organization> applicationOrgs,
    List<Organization> ordererOrgs,
    ChannelRules rules) {

  /** Makes unmodifiable copies of the lists. */
  public ChannelConfig {
    applicationOrgs = List.copyOf(applicationOrgs);
    ordererOrgs = List.copyOf(ordererOrgs);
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
