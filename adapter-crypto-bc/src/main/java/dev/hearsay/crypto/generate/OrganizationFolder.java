// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.crypto.generate;

import dev.hearsay.crypto.generate.GeneratedNetwork.Authorities;
import dev.hearsay.crypto.generate.GeneratedNetwork.Member;
import dev.hearsay.crypto.generate.GeneratedNetwork.Organization;
import dev.hearsay.crypto.msp.Role;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The paths at which Fabric's {@code cryptogen} stores an organization's files.
 *
 * @param network the network's directory
 * @param plan the organization
 * @param role the role of the organization's nodes
 */
record OrganizationFolder(Path network, OrganizationPlan plan, Role role) {
  /** The file name of the private key of an identity or a CA. */
  static final String KEY_FILE = "priv_sk";

  /** The CA that issues identities. */
  static final String CA = "ca";

  /** The CA that issues TLS certificates. */
  static final String TLS_CA = "tlsca";

  Path path() {
    return network.resolve(kind() + "Organizations").resolve(plan.domain());
  }

  private String kind() {
    return CertificateRequest.unitOf(role);
  }

  /** Returns the common name in the certificate of {@link #CA} or {@link #TLS_CA}. */
  String nameOf(String authority) {
    return authority + "." + plan.domain();
  }

  Path certificateOf(String authority) {
    return path().resolve(authority).resolve(nameOf(authority) + "-cert.pem");
  }

  Path keyOf(String authority) {
    return path().resolve(authority).resolve(KEY_FILE);
  }

  /** Returns a description of the organization, including the directories of all its members. */
  Organization with(Authorities authorities) {
    Member admin = member("users", "Admin@" + plan.domain());
    return new Organization(plan, path().resolve("msp"), nodes(), admin, authorities);
  }

  List<Member> nodes() {
    return IntStream.range(0, plan.nodes())
        .mapToObj(number -> member(kind() + "s", kind() + number + "." + plan.domain()))
        .toList();
  }

  private Member member(String group, String name) {
    Path folder = path().resolve(group).resolve(name);
    return new Member(name, folder.resolve("msp"), folder.resolve("tls"));
  }
}
