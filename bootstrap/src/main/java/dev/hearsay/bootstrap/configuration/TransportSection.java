// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.configuration;

import dev.hearsay.application.base.ListenAddress;
import dev.hearsay.application.base.SetupException;
import dev.hearsay.grpc.GrpcKeepalive;
import dev.hearsay.grpc.GrpcLimits;
import dev.hearsay.grpc.GrpcSettings;
import dev.hearsay.grpc.GrpcTimeouts;
import dev.hearsay.grpc.Listen;
import dev.hearsay.grpc.TransportSecurity;
import dev.hearsay.grpc.TransportSecurity.ClientAuth;
import dev.hearsay.grpc.TransportSecurity.KeyFiles;
import dev.hearsay.grpc.TransportSecurity.TlsVersion;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Reads the settings of the gRPC transport: {@code peer.tls}, {@code peer.keepalive}, the message
 * sizes and the timeouts. Limits that have no configuration key use the defaults in {@link
 * GrpcLimits}.
 */
final class TransportSection {
  /** A message must fit in an array. This limit also lets a reader ask for one byte too many. */
  private static final int MAX_ARRAY_BYTES = Integer.MAX_VALUE - 8;

  private final ConfigValues values;

  TransportSection(ConfigValues values) {
    this.values = values;
  }

  /**
   * Reads the settings and checks that the configured PEM files exist and are readable.
   *
   * @throws SetupException if a value is malformed or a file is missing
   * @throws IllegalArgumentException if a value is out of range
   */
  GrpcSettings read(ListenAddress listen) {
    return new GrpcSettings(
        new Listen.OwnServer(listen.host(), listen.port()),
        security(),
        timeouts(),
        keepalive(),
        limits());
  }

  private GrpcTimeouts timeouts() {
    GrpcTimeouts defaults = GrpcTimeouts.DEFAULTS;
    return new GrpcTimeouts(
        values.get(PeerKeys.DIAL_TIMEOUT),
        values.get(PeerKeys.CONNECTION_TIMEOUT),
        defaults.establishment(),
        defaults.idle(),
        defaults.finish());
  }

  private GrpcKeepalive keepalive() {
    return new GrpcKeepalive(
        values.get(PeerKeys.CLIENT_KEEPALIVE_INTERVAL),
        values.get(PeerKeys.CLIENT_KEEPALIVE_TIMEOUT),
        values.get(PeerKeys.KEEPALIVE_INTERVAL),
        values.get(PeerKeys.KEEPALIVE_TIMEOUT),
        values.get(PeerKeys.KEEPALIVE_MIN_INTERVAL));
  }

  private GrpcLimits limits() {
    GrpcLimits.Sizes defaults = GrpcLimits.Sizes.DEFAULTS;
    return new GrpcLimits(
        new GrpcLimits.Sizes(
            Math.min(values.get(PeerKeys.MAX_RECEIVE), MAX_ARRAY_BYTES),
            values.get(PeerKeys.MAX_SEND),
            defaults.first(),
            defaults.window()),
        GrpcLimits.Counts.DEFAULTS);
  }

  private TransportSecurity security() {
    boolean isEnabled =
        values
            .find(PeerKeys.TLS_ENABLED)
            .orElseThrow(() ->
                values.missing(
                    PeerKeys.TLS_ENABLED,
                    "set it to true, or to false if all peers send blocks as plain text"));
    if (!isEnabled) {
      return new TransportSecurity.Plaintext("set peer.tls.enabled to true");
    }
    KeyFiles server = new KeyFiles(required(PeerKeys.TLS_CERT), required(PeerKeys.TLS_KEY));
    return new TransportSecurity.MutualTls(
        server,
        clientFiles(server),
        // As in Fabric, the root CA is optional, because joining a channel supplies the CAs of its
        // organizations. The client root CAs need to exist only if they are used.
        values.pemFile(PeerKeys.TLS_ROOT_CERT).stream().toList(),
        values.get(PeerKeys.TLS_CLIENT_AUTH)
            ? new ClientAuth.Required(values.pemFiles(PeerKeys.TLS_CLIENT_ROOTS))
            : new ClientAuth.HashOnly(),
        List.of(TlsVersion.values()));
  }

  /** Returns the client certificate and key, or the server's if neither is configured. */
  private KeyFiles clientFiles(KeyFiles server) {
    Optional<Path> certificate = clientFile(PeerKeys.TLS_CLIENT_CERT, PeerKeys.TLS_CLIENT_KEY);
    Optional<Path> key = clientFile(PeerKeys.TLS_CLIENT_KEY, PeerKeys.TLS_CLIENT_CERT);
    return new KeyFiles(certificate.orElse(server.certificate()), key.orElse(server.key()));
  }

  private Optional<Path> clientFile(Key<String> key, Key<String> other) {
    Optional<Path> path = values.pemFile(key);
    if (path.isPresent() && values.path(other).isEmpty()) {
      throw values.invalid(key, other.path() + " is not set", "set both or neither");
    }
    return path;
  }

  private Path required(Key<String> key) {
    return values
        .pemFile(key)
        .orElseThrow(() ->
            values.invalid(
                key,
                "it is required when TLS is enabled",
                "specify a PEM file, or set peer.tls.enabled: false"));
  }
}
