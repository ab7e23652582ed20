// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.log.RepeatFilter;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.limit.PrintableText;
import dev.hearsay.domain.port.AdapterException;
import dev.hearsay.domain.port.SecurityAdvisor;
import dev.hearsay.domain.trust.AdvisedCrypto;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A security advisor that throws only {@link AdapterException}, and warns if the node does not
 * follow its answer. Thread-safe.
 */
@InternalApi
public final class GuardedAdvisor implements AdvisedCrypto.ObservantAdvisor {

  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  private static final int MAX_DISAGREEMENTS_PER_MINUTE = 16;

  private final SecurityAdvisor adapter;
  private final LongSupplier elapsedNanos;
  private final RepeatFilter<List<OrgId>> disagreements =
      new RepeatFilter<>(Duration.ofMinutes(1), MAX_DISAGREEMENTS_PER_MINUTE);

  /**
   * Wraps an adapter.
   *
   * @param elapsedNanos a monotonic clock
   */
  public GuardedAdvisor(SecurityAdvisor adapter, LongSupplier elapsedNanos) {
    this.adapter = adapter;
    this.elapsedNanos = elapsedNanos;
  }

  @Override
  public Optional<OrgId> orgOf(PeerIdentity identity) {
    return AdapterException.call(adapter, "orgOf", () -> adapter.orgOf(identity));
  }

  @Override
  public void overruled(ValidatedIdentity peer, OrgId advised) {
    disagreements
        .tryPass(List.of(peer.org(), advised), elapsedNanos.getAsLong())
        .ifPresent(before ->
            LOG.warn(
                "the SecurityAdvisor assigns peer {} to {}, but the node keeps {}, which"
                    + " MessageCryptoService.validate returned{}",
                peer.pkiId(),
                PrintableText.name(advised.mspId()),
                PrintableText.name(peer.org().mspId()),
                before.asSuffix()));
  }
}
