// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.config.ChannelLevel;
import dev.hearsay.domain.config.ChannelRules;
import dev.hearsay.domain.config.Consenter;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.policy.Policy;
import dev.hearsay.domain.policy.PolicyGroup;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The configuration of a channel, without its sequence number. Each {@code with} method returns a
 * copy that differs in one respect.
 */
record TestChannel(
    ChannelId id,
    List<Organization> applications,
    List<Organization> orderers,
    ChannelRules rules) {

  /** Creates a channel that all application members may read and any orderer member may sign. */
  static TestChannel of(ChannelId id, List<TestMsp> applications, List<TestMsp> orderers) {
    List<Organization> reading = applications.stream().map(TestMsp::inChannel).toList();
    List<Organization> ordering = orderers.stream().map(TestMsp::inChannel).toList();
    return new TestChannel(id, reading, ordering, ChannelRules.ofMembers(reading, ordering));
  }

  TestChannel withId(ChannelId id) {
    return new TestChannel(id, applications, orderers, rules);
  }

  /** Replaces the definition of an application organization. */
  TestChannel withApplication(Organization changed) {
    List<Organization> all =
        applications.stream()
            .map(each -> each.org().equals(changed.org()) ? changed : each)
            .toList();
    return new TestChannel(id, all, orderers, rules);
  }

  TestChannel withReaders(Policy policy) {
    return withGroup(ChannelRules.APPLICATION, PolicyGroup.EMPTY.withPolicy("Readers", policy));
  }

  TestChannel withBlockValidation(Policy policy) {
    return withGroup(ChannelRules.ORDERER, PolicyGroup.EMPTY.withPolicy("BlockValidation", policy));
  }

  TestChannel withGroup(String name, PolicyGroup group) {
    return with(
        new ChannelRules(
            rules.policies().withGroup(name, group), rules.level(), rules.consenters()));
  }

  TestChannel withLevel(ChannelLevel level) {
    return with(new ChannelRules(rules.policies(), level, rules.consenters()));
  }

  /** Lists consenters, numbered from 1. */
  TestChannel withConsenters(TestMember... members) {
    List<Consenter> consenters =
        IntStream.range(0, members.length)
            .mapToObj(i -> new Consenter(i + 1, members[i].identity()))
            .toList();
    return with(new ChannelRules(rules.policies(), rules.level(), consenters));
  }

  private TestChannel with(ChannelRules rules) {
    return new TestChannel(id, applications, orderers, rules);
  }

  ChannelConfig config(long sequence) {
    return new ChannelConfig(id, sequence, applications, orderers, rules);
  }
}
