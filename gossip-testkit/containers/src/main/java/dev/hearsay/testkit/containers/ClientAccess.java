// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import java.nio.file.Path;

/**
 * What a client application on the test host needs in order to connect to a Fabric peer.
 *
 * @param address the peer's address, as {@code host:port}
 * @param tlsAuthority the certificate of the peer's TLS CA
 * @param identity a client of the peer's organization
 */
record ClientAccess(String address, Path tlsAuthority, NetworkKeys.Client identity) {}
