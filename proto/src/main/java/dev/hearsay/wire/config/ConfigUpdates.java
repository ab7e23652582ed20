// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire.config;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.wire.common.Config;
import dev.hearsay.wire.common.ConfigEnvelope;
import dev.hearsay.wire.common.ConfigGroup;
import dev.hearsay.wire.common.ConfigPolicy;
import dev.hearsay.wire.common.ConfigUpdate;
import dev.hearsay.wire.common.ConfigValue;
import dev.hearsay.wire.common.Envelope;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A utility that computes and applies channel configuration updates. In a Fabric network,
 * administrators compute updates with {@code configtxlator}, and orderers apply them. This class is
 * intended for tests and demos that have no ordering service.
 */
public final class ConfigUpdates {

  private ConfigUpdates() {}

  /**
   * Computes the update that applies a change to the configuration.
   *
   * @param current the block that contains the current configuration
   * @param change a function that receives the root group and returns the modified group; it does
   *     not need to update versions
   * @throws IllegalArgumentException if the block contains no configuration
   */
  public static ConfigUpdate compute(Bytes current, UnaryOperator<ConfigGroup.Builder> change) {
    FabricConfigTransaction transaction = FabricConfigTransaction.require(current);
    ConfigGroup before = transaction.content().getConfig().getChannelGroup();
    ReadWriteSets sides = new ReadWriteSets(before, change.apply(before.toBuilder()).build());
    return ConfigUpdate.newBuilder()
        .setChannelId(transaction.channel().toString())
        .setReadSet(sides.read)
        .setWriteSet(sides.write)
        .build();
  }

  /**
   * Returns the configuration that results from an update. The update is not validated.
   *
   * @param current the block that contains the current configuration
   * @param update a transaction that updates this configuration
   * @throws IllegalArgumentException if the block contains no configuration or the update is
   *     malformed
   */
  public static ConfigEnvelope apply(Bytes current, Envelope update) {
    Config before = FabricConfigTransaction.require(current).content().getConfig();
    ConfigGroup after =
        ConfigTrees.toTree(
            ConfigTrees.flatten(before.getChannelGroup())
                .with(SignedUpdates.read(update).changes()));
    return ConfigEnvelope.newBuilder()
        .setConfig(Config.newBuilder().setSequence(before.getSequence() + 1).setChannelGroup(after))
        .setLastUpdate(update)
        .build();
  }

  /**
   * The read set and write set of an update for one group. If any of the group's subgroups, values
   * or policies are added, removed or renamed, the group gets a new version and the update lists
   * all of its members.
   */
  private static final class ReadWriteSets {
    private final ConfigGroup.Builder read = ConfigGroup.newBuilder();
    private final ConfigGroup.Builder write = ConfigGroup.newBuilder();
    private final boolean listsMembers;

    ReadWriteSets(ConfigGroup before, ConfigGroup after) {
      listsMembers =
          !before.getModPolicy().equals(after.getModPolicy())
              || !before.getGroupsMap().keySet().equals(after.getGroupsMap().keySet())
              || !before.getValuesMap().keySet().equals(after.getValuesMap().keySet())
              || !before.getPoliciesMap().keySet().equals(after.getPoliciesMap().keySet());
      read.setVersion(before.getVersion());
      write.setVersion(before.getVersion());
      if (listsMembers) {
        write.setVersion(before.getVersion() + 1).setModPolicy(after.getModPolicy());
      }
      after
          .getGroupsMap()
          .forEach((name, group) -> add(name, before.getGroupsMap().get(name), group));
      after
          .getValuesMap()
          .forEach((name, value) -> add(name, before.getValuesMap().get(name), value));
      after
          .getPoliciesMap()
          .forEach((name, policy) -> add(name, before.getPoliciesMap().get(name), policy));
    }

    private boolean isUnchanged() {
      return !listsMembers
          && write.getGroupsCount() + write.getValuesCount() + write.getPoliciesCount() == 0;
    }

    private void add(String name, @Nullable ConfigGroup before, ConfigGroup after) {
      if (before == null) {
        // Everything in a new group has version 0, including the group itself.
        ReadWriteSets created = new ReadWriteSets(ConfigGroup.getDefaultInstance(), after);
        write.putGroups(name, created.write.clearVersion().build());
        return;
      }
      ReadWriteSets sides = new ReadWriteSets(before, after);
      if (listsMembers || !sides.isUnchanged()) {
        read.putGroups(name, sides.read.build());
        write.putGroups(name, sides.write.build());
      }
    }

    private void add(String name, @Nullable ConfigValue before, ConfigValue after) {
      if (before == null) {
        write.putValues(name, after.toBuilder().clearVersion().build());
      } else if (!after.toBuilder().setVersion(before.getVersion()).build().equals(before)) {
        write.putValues(name, after.toBuilder().setVersion(before.getVersion() + 1).build());
      } else if (listsMembers) {
        ConfigValue same = ConfigValue.newBuilder().setVersion(before.getVersion()).build();
        read.putValues(name, same);
        write.putValues(name, same);
      }
    }

    private void add(String name, @Nullable ConfigPolicy before, ConfigPolicy after) {
      if (before == null) {
        write.putPolicies(name, after.toBuilder().clearVersion().build());
      } else if (!after.toBuilder().setVersion(before.getVersion()).build().equals(before)) {
        write.putPolicies(name, after.toBuilder().setVersion(before.getVersion() + 1).build());
      } else if (listsMembers) {
        ConfigPolicy same = ConfigPolicy.newBuilder().setVersion(before.getVersion()).build();
        read.putPolicies(name, same);
        write.putPolicies(name, same);
      }
    }
  }
}
