// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.configupdate;

import dev.hearsay.domain.config.ConfigElement;
import dev.hearsay.domain.config.ConfigElements;
import dev.hearsay.domain.config.InvalidConfigException;
import dev.hearsay.domain.policy.PolicyGroup;
import dev.hearsay.domain.policy.Signers;
import dev.hearsay.domain.port.BlockFormat.SignedUpdate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A helper that replays an update against the current configuration (configuration updates §3).
 * Whenever the update changes an element's version, the policies of the current configuration must
 * authorize that change.
 */
final class ConfigReplay {

  private final ConfigElements current;
  private final PolicyGroup policies;
  private final Signers signers;

  /** A cache of whether each policy is satisfied, keyed by policy path. */
  private final Map<String, Boolean> decisions = new HashMap<>();

  /**
   * Creates a replay against the given configuration.
   *
   * @param policies the policies of the configuration's root group
   * @param signers the signers of the update
   */
  ConfigReplay(ConfigElements current, PolicyGroup policies, Signers signers) {
    this.current = current;
    this.policies = policies;
    this.signers = signers;
  }

  /**
   * Returns the configuration that results from an update.
   *
   * @throws InvalidConfigException if the update is not allowed; the message identifies the element
   *     and the violated rule
   */
  ConfigElements apply(SignedUpdate update) {
    update.readSet().all().forEach(this::requireCurrent);
    List<ConfigElement> changed = update.changes();
    if (changed.isEmpty()) {
      throw new InvalidConfigException("the update changes no element");
    }
    changed.forEach(this::requireAllowed);
    return current.with(changed);
  }

  private void requireCurrent(ConfigElement read) {
    ConfigElement existing =
        current
            .find(read.name())
            .orElseThrow(
                () -> rejection(read, "does not exist, but the update depends on its version"));
    if (read.version() != existing.version()) {
      throw rejection(
          read,
          "has version %s, but the update expects version %s"
              .formatted(
                  Long.toUnsignedString(existing.version()),
                  Long.toUnsignedString(read.version())));
    }
  }

  private void requireAllowed(ConfigElement changed) {
    if (!isPolicyPath(changed.modPolicy())) {
      throw rejection(changed, "has no valid modification policy in the update");
    }
    long next = current.find(changed.name()).map(existing -> existing.version() + 1).orElse(0L);
    if (changed.version() != next) {
      throw rejection(
          changed,
          "has version %s in the update, but the next version is %s"
              .formatted(Long.toUnsignedString(changed.version()), Long.toUnsignedString(next)));
    }
    current.find(changed.name()).ifPresent(this::requirePermission);
  }

  private static boolean isPolicyPath(String modPolicy) {
    String path = modPolicy.startsWith("/") ? modPolicy.substring(1) : modPolicy;
    return List.of(path.split("/", -1)).stream().allMatch(ConfigElements::isLegalName);
  }

  /**
   * Checks that the signers satisfy the modification policy that the element had before the update.
   */
  private void requirePermission(ConfigElement existing) {
    String modPolicy = existing.modPolicy();
    String path = modPolicy.startsWith("/") ? modPolicy : existing.group() + "/" + modPolicy;
    if (!isPolicyPath(modPolicy) || !path.startsWith(ConfigElements.ROOT + "/")) {
      throw rejection(existing, "cannot be changed because it has no valid modification policy");
    }
    if (!decisions.computeIfAbsent(path, this::isFulfilled)) {
      String cause = signers.unverifiable().map(reason -> " (" + reason + ")").orElse("");
      throw rejection(
          existing, "may only be changed with signatures that satisfy policy " + path + cause);
    }
  }

  private boolean isFulfilled(String path) {
    return policies.isFulfilled(path.substring(ConfigElements.ROOT.length() + 1), signers);
  }

  private static InvalidConfigException rejection(ConfigElement element, String rule) {
    return new InvalidConfigException(element.name() + " " + rule);
  }
}
