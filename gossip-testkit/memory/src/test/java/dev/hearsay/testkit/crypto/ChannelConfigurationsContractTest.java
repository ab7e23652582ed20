// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.crypto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.ChannelConfigurations;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.testkit.contracts.ChannelConfigurationsContract;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The contract finds each faulty adapter. */
final class ChannelConfigurationsContractTest {

  /** A bug and the contract test that finds it. */
  enum Bug {
    NEVER_FORGETS(
        ChannelConfigurationsContract::anOrganizationIsTrustedFromItsFirstChannelToItsLast),
    IGNORES_ALL(ChannelConfigurationsContract::membersReadTheChannelsOfTheirOrganizationOnly),
    KEEPS_ORGANIZATIONS(
        ChannelConfigurationsContract::aNewConfigurationTakesThePlaceOfTheFormerOne),
    KEEPS_ONE_CHANNEL(ChannelConfigurationsContract::aConfigurationChangesItsOwnChannelOnly),
    KEEPS_THE_FIRST_CONFIGURATION(
        ChannelConfigurationsContract::aForgottenChannelIsReadByNobodyUntilItIsAcceptedAgain),
    FORGETS_THE_LAST_CHANNEL(
        ChannelConfigurationsContract::forgettingAnUnknownChannelChangesNothing),
    LETS_ORDERERS_READ(ChannelConfigurationsContract::ordererOrganizationsAreTrustedButDoNotRead),
    IGNORES_THE_RULES(ChannelConfigurationsContract::theRulesOfTheChannelDecideWhoReads),
    FORGETS_BEFORE_CHECKING(
        ChannelConfigurationsContract::anUnusableConfigurationIsRefusedAndTheFormerOneStays),
    IGNORES_UNUSABLE_MSPS(
        ChannelConfigurationsContract::anUnusableConfigurationIsRefusedAndTheFormerOneStays),
    IGNORES_OTHER_THREADS(ChannelConfigurationsContract::channelsMayBeAcceptedByManyThreads),
    IGNORES_UNUSABLE_ORDERERS(ChannelConfigurationsContract::unusableOrdererOrganizationIsRejected),
    APPLIES_EACH_ORGANIZATION_IN_TURN(
        ChannelConfigurationsContract::unusableConfigurationAddsNoOrganization),
    IGNORES_UPDATES_WITH_THE_SAME_READERS(ChannelConfigurationsContract::updateReplacesThePolicies),
    KEEPS_ORDERERS(ChannelConfigurationsContract::updateReplacesTheOrdererOrganizations),
    ADDS_THE_LOCAL_ORGANIZATION(ChannelConfigurationsContract::localOrganizationNeedsNoChannel),
    CACHES_READERS(ChannelConfigurationsContract::aNewConfigurationTakesThePlaceOfTheFormerOne);

    @SuppressWarnings("ImmutableEnumChecker") // The method references have no state.
    private final Consumer<ChannelConfigurationsContract> test;

    Bug(Consumer<ChannelConfigurationsContract> test) {
      this.test = test;
    }
  }

  @ParameterizedTest
  @EnumSource
  void contractFindsTheBug(Bug bug) {
    Contract contract = new Contract(bug);

    assertThatThrownBy(() -> bug.test.accept(contract)).isInstanceOf(AssertionError.class);
  }

  @Test
  void adapterWithoutABugPasses() {
    assertThat(Bug.values()).allSatisfy(bug -> bug.test.accept(new Contract(null)));
  }

  /** The contract for the keyless adapter, with a bug in front of it. It runs only one test. */
  private static final class Contract extends ChannelConfigurationsContract
      implements ChannelConfigurations {
    private final @Nullable Bug bug;
    private final World correct = KeylessChannelsTest.newWorld();
    private final Thread creator = Thread.currentThread();
    private final List<ChannelConfig> accepted = new CopyOnWriteArrayList<>();

    Contract(@Nullable Bug bug) {
      this.bug = bug;
    }

    @Override
    protected World world() {
      return new World(
          this,
          bug == Bug.CACHES_READERS ? cachingReaders(correct.crypto()) : correct.crypto(),
          correct.own(),
          correct.foreign(),
          correct.member(),
          correct.unusable());
    }

    private static MessageCryptoService cachingReaders(MessageCryptoService crypto) {
      Map<Object, Object> readers = new HashMap<>();
      InvocationHandler handler =
          (proxy, method, arguments) -> {
            Object answer = method.invoke(crypto, arguments);
            return method.getName().equals("verifyByChannel")
                ? readers.computeIfAbsent(arguments[1], first -> answer)
                : answer;
          };
      Class<?>[] port = {MessageCryptoService.class};
      return (MessageCryptoService) Proxy.newProxyInstance(port[0].getClassLoader(), port, handler);
    }

    @Override
    public void accept(ChannelConfig config) {
      if (bug == Bug.KEEPS_ONE_CHANNEL || bug == Bug.FORGETS_BEFORE_CHECKING) {
        accepted.forEach(former -> forget(former.channel()));
      }
      if (bug == Bug.APPLIES_EACH_ORGANIZATION_IN_TURN) {
        correct
            .channels()
            .accept(
                new ChannelConfig(
                    config.channel(), 0, config.applicationOrgs().subList(0, 1), List.of()));
      }
      if (!ignores(config)) {
        correct.channels().accept(altered(config));
        accepted.add(config);
      }
    }

    private boolean ignores(ChannelConfig config) {
      return switch (bug) {
        case IGNORES_ALL -> true;
        case KEEPS_THE_FIRST_CONFIGURATION -> !accepted.isEmpty();
        case IGNORES_UNUSABLE_MSPS ->
            !Collections.disjoint(config.applicationOrgs(), correct.unusable());
        case IGNORES_UNUSABLE_ORDERERS ->
            !Collections.disjoint(config.ordererOrgs(), correct.unusable());
        case IGNORES_UPDATES_WITH_THE_SAME_READERS ->
            accepted.stream()
                .anyMatch(former -> former.applicationOrgs().equals(config.applicationOrgs()));
        case IGNORES_OTHER_THREADS -> !Thread.currentThread().equals(creator);
        case null, default -> false;
      };
    }

    private ChannelConfig altered(ChannelConfig config) {
      return switch (bug) {
        case KEEPS_ORGANIZATIONS ->
            withMoreReaders(
                config, accepted.stream().flatMap(former -> former.applicationOrgs().stream()));
        case LETS_ORDERERS_READ -> withMoreReaders(config, config.ordererOrgs().stream());
        case KEEPS_ORDERERS ->
            new ChannelConfig(
                config.channel(),
                config.sequence(),
                config.applicationOrgs(),
                Stream.concat(accepted.stream(), Stream.of(config))
                    .flatMap(each -> each.ordererOrgs().stream())
                    .toList());
        case ADDS_THE_LOCAL_ORGANIZATION -> withMoreReaders(config, Stream.of(correct.own()));
        case IGNORES_THE_RULES -> withMoreReaders(config, Stream.empty());
        case null, default -> config;
      };
    }

    /** Returns a configuration with the default rules, which let all of its organizations read. */
    private static ChannelConfig withMoreReaders(ChannelConfig config, Stream<Organization> more) {
      List<Organization> readers =
          Stream.concat(config.applicationOrgs().stream(), more).distinct().toList();
      return new ChannelConfig(config.channel(), config.sequence(), readers, List.of());
    }

    @Override
    public void forget(ChannelId channel) {
      switch (bug) {
        case NEVER_FORGETS -> {}
        case FORGETS_THE_LAST_CHANNEL -> correct.channels().forget(accepted.getLast().channel());
        case null, default -> correct.channels().forget(channel);
      }
    }
  }
}
