// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.parts;

import static java.util.Objects.requireNonNull;

import dev.hearsay.domain.connection.Reachable;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.msgstore.FairShares;
import dev.hearsay.domain.parts.PartMessage.Announcement;
import dev.hearsay.domain.parts.PartMessage.Part;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.trust.VerificationResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Ensures that only authentic announcements and parts reach the {@link Assembler}.
 *
 * <p>A part must match its manifest, and the manifest must be signed by a member. The signature is
 * verified once per block, outside the node loop. The few parts that arrive in the meantime wait
 * for the result, up to a per-sender limit.
 */
final class PartAuthenticator {

  private static final int MAX_WAITING = 4_096;
  private static final int MAX_WAITING_BYTES = 16 << 20;

  /** An announcement or part that is waiting for its manifest to be verified. */
  private record Waiting(PartMessage message, PkiId from, int weight) {}

  private final PartServices services;
  private final Assembler assembler;
  private final BiConsumer<Manifest, Now> onVerified;
  private final Map<Envelope, List<Waiting>> waiting = new HashMap<>();
  private final FairShares<PkiId> quotas = new FairShares<>(MAX_WAITING, MAX_WAITING_BYTES);

  /**
   * Creates an authenticator with no pending checks.
   *
   * @param onVerified called after a new manifest has been passed to the assembler
   */
  PartAuthenticator(
      PartServices services, Assembler assembler, BiConsumer<Manifest, Now> onVerified) {
    this.services = services;
    this.assembler = assembler;
    this.onVerified = onVerified;
  }

  void receive(Announcement announcement, PkiId from, int weight, Now now) {
    if (assembler.knows(announcement.manifest())) {
      assembler.receive(announcement, from);
    } else {
      await(announcement, new Waiting(announcement, from, weight), now);
    }
  }

  void receive(Part part, PkiId from, int weight, Now now) {
    Manifest manifest = part.announcement().manifest();
    if (!manifest.covers(part.index(), part.bytes(), part.proof())) {
      String detail = manifest.block() + ": part " + part.index() + " does not match its manifest";
      services.rejections().add(Rejection.BAD_PART, from, detail);
    } else if (assembler.knows(manifest)) {
      assembler.receive(part, from, now);
    } else {
      await(part.announcement(), new Waiting(part, from, weight), now);
    }
  }

  private void await(Announcement announcement, Waiting message, Now now) {
    Manifest manifest = announcement.manifest();
    if (!quotas.permits(message.from(), 1, message.weight())) {
      String detail = manifest.block() + ": too many parts are waiting for a signature check";
      services.rejections().add(Rejection.OVERLOADED, message.from(), detail);
      return;
    }
    quotas.add(message.from(), message.weight());
    List<Waiting> same =
        waiting.computeIfAbsent(announcement.signed().envelope(), first -> new ArrayList<>());
    same.add(message);
    if (same.size() == 1) {
      verify(announcement, message.from(), now);
    }
  }

  private void verify(Announcement announcement, PkiId from, Now now) {
    PkiId author = announcement.manifest().source();
    Optional<Reachable> source =
        services.peers().members().stream().filter(m -> m.pkiId().equals(author)).findFirst();
    if (source.isEmpty()) {
      reject(announcement, Rejection.NOT_ELIGIBLE, "its source is not a known member");
      return;
    }
    services
        .peers()
        .verify(
            announcement.signed(),
            author,
            from,
            now,
            (result, later) -> {
              switch (result) {
                case VerificationResult.Passed<?> ignored ->
                    accept(announcement, source.get(), later);
                case VerificationResult.Failed<?> failed ->
                    reject(announcement, failed.reason(), "its manifest is not accepted");
              }
            });
  }

  private void accept(Announcement announcement, Reachable source, Now now) {
    if (!assembler.knows(announcement.manifest())) {
      assembler.begin(announcement, source, now);
    }
    for (Waiting each : release(announcement)) {
      if (each.message() instanceof Part part) {
        assembler.receive(part, each.from(), now);
      } else {
        assembler.receive(announcement, each.from());
      }
    }
    onVerified.accept(announcement.manifest(), now);
  }

  private void reject(Announcement announcement, Rejection reason, String detail) {
    for (Waiting each : release(announcement)) {
      services
          .rejections()
          .add(reason, each.from(), announcement.manifest().block() + ": " + detail);
    }
  }

  private List<Waiting> release(Announcement announcement) {
    List<Waiting> released = requireNonNull(waiting.remove(announcement.signed().envelope()));
    released.forEach(each -> quotas.remove(each.from(), each.weight()));
    return released;
  }
}
