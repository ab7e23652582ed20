// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.parts;

import static java.util.Objects.requireNonNullElse;

import dev.hearsay.domain.connection.Reachable;
import dev.hearsay.domain.connection.Rejections;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.msgstore.MemoryBudget;
import dev.hearsay.domain.parts.PartMessage.Announcement;
import dev.hearsay.domain.parts.PartMessage.Part;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.trust.VerificationResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Ensures that only authentic announcements and parts reach the {@link Assembler}.
 *
 * <p>A part must match its manifest, and the manifest must be signed by a member. The signature is
 * verified once per block, outside the node loop. The few parts that arrive in the meantime wait
 * for the result, and count toward their sender's share of the node's memory for parts.
 */
final class PartAuthenticator implements MemoryBudget.Holder {

  /** An announcement or part that is waiting for its manifest to be verified. */
  private record Waiting(PartMessage message, PkiId from, long weight) {}

  private final PartServices services;
  private final Assembler assembler;
  private final BiConsumer<Manifest, Now> onVerified;
  private final Map<Envelope, List<Waiting>> waiting = new LinkedHashMap<>();
  private final MemoryBudget budget;

  /**
   * Creates an authenticator with no pending checks.
   *
   * @param onVerified called after a new manifest has been passed to the assembler
   */
  PartAuthenticator(
      PartServices services,
      Assembler assembler,
      MemoryBudget budget,
      BiConsumer<Manifest, Now> onVerified) {
    this.services = services;
    this.assembler = assembler;
    this.budget = budget;
    this.onVerified = onVerified;
  }

  void receive(Announcement announcement, PkiId from, int weight, Now now) {
    if (assembler.knows(announcement.manifest())) {
      assembler.receive(announcement, from);
    } else {
      await(announcement, announcement, from, weight, now);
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
      await(part.announcement(), part, from, weight, now);
    }
  }

  private void await(
      Announcement announcement, PartMessage message, PkiId from, int weight, Now now) {
    Envelope signed = announcement.signed().envelope();
    boolean isFirst = !waiting.containsKey(signed);
    long bytes = (long) weight + signed.weight() + PartBudgets.OVERHEAD_BYTES;
    waiting
        .computeIfAbsent(signed, first -> new ArrayList<>())
        .add(new Waiting(message, from, bytes));
    budget.charge(this, from, bytes);
    if (isFirst) {
      verify(announcement, from, now);
    }
    budget.enforce(now);
  }

  /** Drops all of a sender's waiting messages. The checks that they started continue. */
  @Override
  public void evict(PkiId sender, Now now) {
    for (List<Waiting> same : waiting.values()) {
      for (Waiting each : same) {
        if (each.from().equals(sender)) {
          budget.charge(this, sender, -each.weight());
          services
              .rejections()
              .add(
                  Rejection.OVERLOADED, sender, "too many parts are waiting for a signature check");
        }
      }
      same.removeIf(each -> each.from().equals(sender));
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
                case VerificationResult.Passed<?> _ -> accept(announcement, source.get(), later);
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
          .add(reason, each.from(), Rejections.describe(announcement.manifest().block(), detail));
    }
  }

  private List<Waiting> release(Announcement announcement) {
    List<Waiting> released =
        requireNonNullElse(waiting.remove(announcement.signed().envelope()), List.of());
    released.forEach(each -> budget.charge(this, each.from(), -each.weight()));
    return released;
  }

  void stop() {
    waiting.clear();
    budget.release(this);
  }
}
