// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.Network.Ipam;
import java.lang.reflect.Field;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.dockerclient.DockerClientConfigUtils;
import org.testcontainers.dockerclient.DockerClientProviderStrategy;

/**
 * Determines the address at which tests that run inside a container can reach the ports of other
 * containers. That address is the gateway of Docker's default network, but the Docker daemon does
 * not report the gateway until the daemon has been restarted. If no gateway is reported,
 * Testcontainers pulls an image to look up the address, and retries for minutes if no registry is
 * reachable.
 */
final class EngineHost {
  private static final Logger LOG = LoggerFactory.getLogger(EngineHost.class);
  private static final String VARIABLE = "TESTCONTAINERS_HOST_OVERRIDE";
  private static final Pattern SUBNET = Pattern.compile("((?:\\d{1,3}\\.){3})(\\d{1,3})/\\d+");

  private EngineHost() {}

  /**
   * Passes the gateway address to Testcontainers in cases where Testcontainers would otherwise have
   * to look up the address. Must be called before that lookup.
   */
  static void prepare(DockerClient client, URI engine) {
    if (DockerClientConfigUtils.IN_A_CONTAINER
        && "unix".equals(engine.getScheme())
        && System.getenv().getOrDefault(VARIABLE, "").isBlank()) {
      inferredGateway(defaultNetwork(client)).ifPresent(EngineHost::set);
    }
  }

  private static List<Ipam.Config> defaultNetwork(DockerClient client) {
    try {
      return client.inspectNetworkCmd().withNetworkId("bridge").exec().getIpam().getConfig();
    } catch (NotFoundException none) {
      return List.of();
    }
  }

  /**
   * Returns the subnet's first address, which Docker uses as the gateway. Returns empty if Docker
   * already reports a gateway.
   */
  static Optional<String> inferredGateway(List<Ipam.Config> subnets) {
    if (subnets.stream().anyMatch(subnet -> subnet.getGateway() != null)) {
      return Optional.empty();
    }
    return subnets.stream()
        .map(subnet -> SUBNET.matcher(String.valueOf(subnet.getSubnet())))
        .filter(Matcher::matches)
        .map(subnet -> subnet.group(1) + (Integer.parseInt(subnet.group(2)) + 1))
        .findFirst();
  }

  private static void set(String address) {
    try {
      Field strategy = DockerClientFactory.class.getDeclaredField("strategy");
      Field host = DockerClientProviderStrategy.class.getDeclaredField("dockerHostIpAddress");
      strategy.setAccessible(true);
      host.setAccessible(true);
      Object inUse = strategy.get(DockerClientFactory.instance());
      if (host.get(inUse) == null) {
        host.set(inUse, address);
      }
    } catch (ReflectiveOperationException changed) {
      LOG.warn(
          "if no registry can be reached, set the environment variable {}={}",
          VARIABLE,
          address,
          changed);
    }
  }
}
