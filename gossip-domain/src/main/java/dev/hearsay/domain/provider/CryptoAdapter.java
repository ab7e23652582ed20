// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.provider;

import dev.hearsay.domain.port.ChannelConfigurations;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.SecurityAdvisor;

/**
 * The crypto adapters of one node.
 *
 * @param service the service that handles identities, signatures and blocks
 * @param advisor the service that determines which organization an identity belongs to
 * @param channels the port that receives the configurations of the node's channels
 */
public record CryptoAdapter(
    MessageCryptoService service, SecurityAdvisor advisor, ChannelConfigurations channels) {

  /** Creates an adapter from a single object that implements all three ports. */
  public static <T extends MessageCryptoService & SecurityAdvisor & ChannelConfigurations>
      CryptoAdapter of(T crypto) {
    return new CryptoAdapter(crypto, crypto, crypto);
  }
}
