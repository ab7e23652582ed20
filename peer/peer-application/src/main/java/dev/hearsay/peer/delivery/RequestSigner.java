// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.delivery;

import dev.hearsay.application.service.GuardedCrypto;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.SigningException;
import java.util.function.UnaryOperator;

/**
 * Signs requests to orderers and reports each signing failure as an event. A leader that has no
 * peers signs only these requests, so without the event, an unusable key would go unnoticed.
 */
@InternalApi
public record RequestSigner(MessageCryptoService crypto, GossipMetrics metrics)
    implements UnaryOperator<Bytes> {
  @Override
  public Bytes apply(Bytes request) {
    try {
      return GuardedCrypto.signWith(crypto, request);
    } catch (SigningException failure) {
      metrics.on(new GossipEvent.SigningFailed(String.valueOf(failure.getMessage())));
      throw failure;
    }
  }
}
