// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

/** How orderers agree on the blocks of a channel. */
enum Consensus {
  /** Goes on as long as a majority runs. */
  RAFT("etcdraft.yaml", "V2_0"),

  /** Goes on although one orderer of four stops or cheats. New in Fabric v3. */
  BFT("bft.yaml", "V3_0");

  private final String template;
  private final String capability;

  Consensus(String template, String capability) {
    this.template = template;
    this.capability = capability;
  }

  /** The {@link ConfigurationTemplate} for its part of the channel's configuration. */
  String template() {
    return template;
  }

  /** What it demands of the channel. */
  String capability() {
    return capability;
  }
}
