// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The nodes' TLS certificates and TLS faults. Each certificate is represented only by its hash.
 * Guarded by the network's lock.
 */
final class Certificates {

  private final Map<String, Integer> swaps = new TreeMap<>();
  private final Map<String, List<Lapse>> lapses = new TreeMap<>();

  /**
   * A TLS fault on one node. Instances are compared by reference, so that ending one fault does not
   * end another fault of the same kind.
   */
  private static final class Lapse {
    private final TlsLapse kind;
    private final Runnable acted;

    Lapse(TlsLapse kind, Runnable acted) {
      this.kind = kind;
      this.acted = acted;
    }
  }

  /** Returns the hash of a node's initial certificate. */
  static Bytes hashOf(String name) {
    return Bytes.wrap(Sha256.digest().digest(name.getBytes(StandardCharsets.UTF_8)));
  }

  /** Gives a node a new certificate. */
  void swap(String name) {
    swaps.merge(name, 1, Integer::sum);
  }

  /** Starts a fault; the returned action ends it. */
  Runnable lapse(String name, TlsLapse kind, Runnable acted) {
    Lapse lapse = new Lapse(kind, acted);
    List<Lapse> ofNode = lapses.computeIfAbsent(name, _ -> new ArrayList<>());
    ofNode.add(lapse);
    return () -> ofNode.remove(lapse);
  }

  private boolean has(String name, TlsLapse kind) {
    List<Lapse> ofNode = lapses.getOrDefault(name, List.of());
    return !ofNode.isEmpty() && ofNode.getLast().kind == kind;
  }

  /** Reports that a fault had an effect, if the node currently has that fault. */
  private void act(String name, TlsLapse kind) {
    if (has(name, kind)) {
      lapses.getOrDefault(name, List.of()).getLast().acted.run();
    }
  }

  boolean usesTls(String name) {
    return !has(name, TlsLapse.NO_TLS);
  }

  /** Returns whether the client and the server agree on whether to use TLS. */
  boolean shakeHands(String client, String server) {
    boolean same = usesTls(client) == usesTls(server);
    if (!same) {
      act(client, TlsLapse.NO_TLS);
      act(server, TlsLapse.NO_TLS);
    }
    return same;
  }

  /**
   * Returns the hash of the certificate that a node presents when it dials, or empty if the node
   * does not present one.
   */
  Bytes clientCertificateHash(String name) {
    if (has(name, TlsLapse.NO_CERTIFICATE)) {
      act(name, TlsLapse.NO_CERTIFICATE);
      return Bytes.EMPTY;
    }
    return serverCertificateHash(name);
  }

  /**
   * Returns the hash of the certificate that a node presents when it is dialed, or empty if it does
   * not use TLS.
   */
  Bytes serverCertificateHash(String name) {
    if (!usesTls(name)) {
      return Bytes.EMPTY;
    }
    Integer times = swaps.get(name);
    return hashOf(times == null ? name : name + " " + times);
  }
}
