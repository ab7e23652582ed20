// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.configuration;

import dev.hearsay.application.base.ListenAddress;
import dev.hearsay.application.base.SetupException;
import dev.hearsay.http.operations.OperationsSettings;
import dev.hearsay.peer.admin.AdminSettings;
import dev.hearsay.peer.admin.HttpAddress;
import dev.hearsay.peer.admin.HttpSecurity;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads whether and where the node serves its operations endpoint and its admin API.
 *
 * <p>As in Fabric, the operations endpoint listens on {@code operations.listenAddress} and serves
 * metrics if {@code metrics.provider} is {@code prometheus}. Alternatively, the single key {@code
 * metrics.address} enables metrics and sets their address. If these keys conflict, an environment
 * variable takes precedence over the file.
 */
final class OperationsSection {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");
  private static final String PROMETHEUS = "prometheus";
  private static final String DISABLED = "disabled";

  /** A Fabric metrics provider that pushes metrics. */
  private static final String STATSD = "statsd";

  private static final ListenAddress DEFAULT_ADMIN_ADDRESS =
      new ListenAddress("127.0.0.1", AdminSettings.DEFAULT_PORT);

  private final ConfigValues values;

  /** Whether {@code metrics.address} is set and not overridden by an environment variable. */
  private final boolean hasMetricsAddress;

  OperationsSection(ConfigValues values) {
    this.values = values;
    this.hasMetricsAddress =
        values.find(PeerKeys.METRICS_ADDRESS).isPresent()
            && !overrides(PeerKeys.OPERATIONS_ADDRESS, PeerKeys.METRICS_ADDRESS);
  }

  /** Returns whether {@code key} is set by an environment variable and {@code other} is not. */
  private boolean overrides(Key<?> key, Key<?> other) {
    return values.isVariable(key) && !values.isVariable(other);
  }

  /**
   * Reads the address of the operations endpoint, whether it serves metrics, and its TLS files.
   *
   * @throws SetupException if a value is malformed, keys conflict, or a file is missing
   */
  OperationsSettings read() {
    boolean metrics = servesMetrics();
    HttpAddress address =
        metrics
            ? metricsAt(hasMetricsAddress ? PeerKeys.METRICS_ADDRESS : PeerKeys.OPERATIONS_ADDRESS)
            : withoutMetrics();
    return new OperationsSettings(
        address,
        metrics,
        address instanceof HttpAddress.On ? security() : new HttpSecurity.Plaintext());
  }

  private boolean servesMetrics() {
    boolean isOnByVariable = overrides(PeerKeys.METRICS_ADDRESS, PeerKeys.METRICS_PROVIDER);
    String provider =
        isOnByVariable
            ? PROMETHEUS
            : values
                .find(PeerKeys.METRICS_PROVIDER)
                .orElse(values.find(PeerKeys.METRICS_ADDRESS).isPresent() ? PROMETHEUS : DISABLED)
                .toLowerCase(Locale.ROOT);
    return switch (provider) {
      case DISABLED -> false;
      case PROMETHEUS -> true;
      case STATSD -> {
        LOG.warn("no metrics are sent: Hearsay supports only metrics.provider: prometheus");
        yield false;
      }
      default ->
          throw values.invalid(
              PeerKeys.METRICS_PROVIDER, "not a supported provider", "use prometheus or disabled");
    };
  }

  private HttpAddress withoutMetrics() {
    if (hasMetricsAddress && !overrides(PeerKeys.METRICS_PROVIDER, PeerKeys.METRICS_ADDRESS)) {
      throw values.invalid(
          PeerKeys.METRICS_ADDRESS,
          "metrics.provider is disabled",
          "remove one of the two settings");
    }
    return Stream.of(PeerKeys.OPERATIONS_ADDRESS, PeerKeys.METRICS_ADDRESS)
        .filter(key -> values.find(key).isPresent())
        .findFirst()
        .<HttpAddress>map(key -> new HttpAddress.On(listenAddress(key), key.path()))
        .orElse(new HttpAddress.Off());
  }

  private HttpAddress metricsAt(Key<String> key) {
    ListenAddress address = listenAddress(key);
    if (hasMetricsAddress
        && !overrides(PeerKeys.METRICS_ADDRESS, PeerKeys.OPERATIONS_ADDRESS)
        && values.find(PeerKeys.OPERATIONS_ADDRESS).isPresent()
        && !listenAddress(PeerKeys.OPERATIONS_ADDRESS).equals(address)) {
      throw values.invalid(
          PeerKeys.METRICS_ADDRESS,
          "it conflicts with operations.listenAddress, which is "
              + listenAddress(PeerKeys.OPERATIONS_ADDRESS),
          "remove one of the two settings");
    }
    return new HttpAddress.On(address, key.path());
  }

  private HttpSecurity security() {
    if (!values.get(PeerKeys.OPERATIONS_TLS_ENABLED)) {
      return new HttpSecurity.Plaintext();
    }
    return tls(PeerKeys.OPERATIONS_TLS_ENABLED, values.get(PeerKeys.OPERATIONS_TLS_CLIENT_AUTH));
  }

  private HttpSecurity tls(Key<Boolean> cause, boolean clientAuthRequired) {
    return new HttpSecurity.Tls(
        required(PeerKeys.OPERATIONS_TLS_CERT, cause),
        required(PeerKeys.OPERATIONS_TLS_KEY, cause),
        clientAuthRequired,
        values.pemFiles(PeerKeys.OPERATIONS_TLS_CLIENT_ROOTS));
  }

  private Path required(Key<String> key, Key<Boolean> cause) {
    return values
        .pemFile(key)
        .orElseThrow(() ->
            values.invalid(
                key,
                cause.path() + " is true and requires it",
                "specify a PEM file, or set " + cause.path() + ": false"));
  }

  /**
   * Reads the settings of the admin API.
   *
   * @throws SetupException if a value is malformed or a TLS file is missing
   */
  AdminSettings admin() {
    Key<String> key = PeerKeys.ADMIN_ADDRESS;
    HttpAddress address =
        switch (values.get(key)) {
          case "", "on" -> new HttpAddress.Default(DEFAULT_ADMIN_ADDRESS, key.path());
          case "off" -> new HttpAddress.Off();
          default -> new HttpAddress.On(listenAddress(key), key.path());
        };
    return new AdminSettings(
        address,
        values.get(PeerKeys.ADMIN_TLS)
            ? tls(PeerKeys.ADMIN_TLS, true)
            : new HttpSecurity.Plaintext(),
        values.get(PeerKeys.ADMIN_PUBLIC));
  }

  private ListenAddress listenAddress(Key<String> key) {
    return ListenAddress.parse(values.get(key))
        .orElseThrow(() ->
            values.invalid(
                key,
                "not host:port with a port from 0 to 65535",
                "use an address such as 127.0.0.1:9443"));
  }
}
