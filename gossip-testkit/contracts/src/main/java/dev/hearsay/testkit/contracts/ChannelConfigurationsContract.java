// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.config.ChannelRules;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.ChannelConfigurations;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.MessageCryptoService.IdentityVerdict;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.assertj.core.api.AbstractBooleanAssert;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Contract tests for {@link ChannelConfigurations}: a node's crypto service validates identities
 * and signatures against the latest configuration of each channel. {@link CryptoContract} tests
 * more, if the adapter uses Fabric's formats. Only an adapter with a {@link
 * dev.hearsay.domain.port.LedgerCrypto} must validate members that read no channel.
 */
@ExtendWith({DisplayNameInFailure.class, FailFast.class})
public abstract class ChannelConfigurationsContract {

  private static final ChannelId CHANNEL = ChannelId.of("contract");
  private static final ChannelId OTHER = ChannelId.of("other");
  private static final Bytes MESSAGE = Bytes.utf8("state info");

  /**
   * The fixture for one test.
   *
   * @param channels the port under test, initially without channels
   * @param crypto the same node's crypto service, which initially trusts only the local
   *     organization
   * @param own the local organization, as it appears in a channel configuration
   * @param foreign another organization, as it appears in a channel configuration
   * @param member the crypto service of a node in the foreign organization
   * @param unusable one or more variants of the foreign organization whose MSPs must be rejected
   */
  public record World(
      ChannelConfigurations channels,
      MessageCryptoService crypto,
      Organization own,
      Organization foreign,
      MessageCryptoService member,
      List<Organization> unusable) {

    private void accept(ChannelId channel, long sequence, Organization... readers) {
      channels.accept(new ChannelConfig(channel, sequence, List.of(readers), List.of()));
    }

    private void acceptOrderer(long sequence, Organization orderer) {
      channels.accept(new ChannelConfig(CHANNEL, sequence, List.of(own), List.of(orderer)));
    }

    private IdentityVerdict verdict() {
      return crypto.validate(member.self().identity());
    }

    private boolean reads(ChannelId channel) {
      return crypto.verifyByChannel(
          channel, member.self().identity(), member.sign(MESSAGE), MESSAGE);
    }
  }

  /** Returns a new fixture on each call, because the tests modify it. */
  protected abstract World world();

  @Test
  @DisplayName("an organization is trusted while any channel lists it")
  public void anOrganizationIsTrustedFromItsFirstChannelToItsLast() {
    World world = world();
    assertForeign(world);

    world.accept(CHANNEL, 1, world.own(), world.foreign());
    world.accept(OTHER, 1, world.foreign());
    assertTrusted(world);

    world.channels().forget(CHANNEL);
    assertTrusted(world);

    world.channels().forget(OTHER);
    assertForeign(world);
  }

  @Test
  @DisplayName("members can read only their organization's channels")
  public void membersReadTheChannelsOfTheirOrganizationOnly() {
    World world = world();
    assertThatMemberReads(world, CHANNEL).isFalse();

    world.accept(CHANNEL, 1, world.own(), world.foreign());
    world.accept(OTHER, 1, world.own());

    assertThatMemberReads(world, CHANNEL).isTrue();
    assertThatMemberReads(world, OTHER).isFalse();
  }

  @Test
  @DisplayName("a new configuration replaces the previous one")
  public void aNewConfigurationTakesThePlaceOfTheFormerOne() {
    World world = world();
    world.accept(CHANNEL, 1, world.own(), world.foreign());
    assertThatMemberReads(world, CHANNEL).isTrue();
    assertTrusted(world);

    world.accept(CHANNEL, 2, world.own());

    assertThatMemberReads(world, CHANNEL).isFalse();
    assertForeign(world);
  }

  @Test
  public void aConfigurationChangesItsOwnChannelOnly() {
    World world = world();
    world.accept(CHANNEL, 1, world.own(), world.foreign());

    world.accept(OTHER, 7, world.own());

    assertThatMemberReads(world, CHANNEL).isTrue();
  }

  @Test
  @DisplayName("a forgotten channel has no readers until it is accepted again")
  public void aForgottenChannelIsReadByNobodyUntilItIsAcceptedAgain() {
    World world = world();
    world.accept(CHANNEL, 1, world.own(), world.foreign());
    assertThatMemberReads(world, CHANNEL).isTrue();

    world.channels().forget(CHANNEL);
    assertThatMemberReads(world, CHANNEL).isFalse();

    world.accept(CHANNEL, 1, world.own(), world.foreign());
    assertThatMemberReads(world, CHANNEL).isTrue();
  }

  @Test
  public void forgettingAnUnknownChannelChangesNothing() {
    World world = world();
    world.accept(CHANNEL, 1, world.own(), world.foreign());

    world.channels().forget(ChannelId.of("unknown"));

    assertThatMemberReads(world, CHANNEL).isTrue();
  }

  @Test
  @DisplayName("orderer organizations are not readers, but a full node trusts them")
  public void ordererOrganizationsAreTrustedButDoNotRead() {
    World world = world();

    world.acceptOrderer(1, world.foreign());

    assertTrustedByFullNode(world);
    assertThatMemberReads(world, CHANNEL).isFalse();
  }

  @Test
  @DisplayName("the channel's policies determine its readers")
  public void theRulesOfTheChannelDecideWhoReads() {
    World world = world();
    List<Organization> both = List.of(world.own(), world.foreign());

    world
        .channels()
        .accept(
            new ChannelConfig(
                CHANNEL,
                1,
                both,
                List.of(),
                ChannelRules.ofMembers(List.of(world.own()), List.of())));

    assertTrustedByFullNode(world);
    assertThatMemberReads(world, CHANNEL).isFalse();
  }

  @Test
  @DisplayName("an invalid configuration is rejected, and the previous one stays in effect")
  public void anUnusableConfigurationIsRefusedAndTheFormerOneStays() {
    World world = world();
    assertThat(world.unusable()).isNotEmpty();
    world.accept(CHANNEL, 1, world.own(), world.foreign());

    for (Organization unusable : world.unusable()) {
      assertThatThrownBy(() -> world.accept(CHANNEL, 2, world.own(), unusable))
          .isInstanceOf(IllegalArgumentException.class);
    }

    assertThatMemberReads(world, CHANNEL).isTrue();
  }

  @Test
  @DisplayName("an invalid MSP is rejected for an orderer organization too")
  public void unusableOrdererOrganizationIsRejected() {
    World world = world();
    world.acceptOrderer(1, world.foreign());

    for (Organization unusable : world.unusable()) {
      assertThatThrownBy(() -> world.acceptOrderer(2, unusable))
          .isInstanceOf(IllegalArgumentException.class);
    }
  }

  @Test
  @DisplayName("no part of an invalid configuration takes effect")
  public void unusableConfigurationAddsNoOrganization() {
    World world = world();
    Bytes msp = world.unusable().getFirst().msp();
    Organization third = new Organization(new OrgId("UnusableMSP"), msp, List.of(), List.of());

    Throwable rejection = catchThrowable(() -> world.accept(CHANNEL, 1, world.foreign(), third));

    assertThat(rejection)
        .as("the rejection of the first unusable MSP under another name")
        .isNotNull();
    assertForeign(world);
    assertThatMemberReads(world, CHANNEL).isFalse();
  }

  @Test
  @DisplayName("an update that changes only the policies takes effect")
  public void updateReplacesThePolicies() {
    World world = world();
    List<Organization> both = List.of(world.own(), world.foreign());
    world.accept(CHANNEL, 1, world.own(), world.foreign());
    assertThatMemberReads(world, CHANNEL).isTrue();

    ChannelRules withoutForeign = ChannelRules.ofMembers(List.of(world.own()), List.of());
    world.channels().accept(new ChannelConfig(CHANNEL, 2, both, List.of(), withoutForeign));

    assertThatMemberReads(world, CHANNEL).isFalse();
  }

  @Test
  @DisplayName("an update can add and remove an orderer organization")
  public void updateReplacesTheOrdererOrganizations() {
    World world = world();
    world.accept(CHANNEL, 1, world.own());
    assertForeign(world);

    world.acceptOrderer(2, world.foreign());
    assertTrustedByFullNode(world);

    world.accept(CHANNEL, 3, world.own());
    assertForeign(world);
  }

  @Test
  @DisplayName("the local organization is always trusted, but reads only its own channels")
  public void localOrganizationNeedsNoChannel() {
    World world = world();
    MessageCryptoService own = world.crypto();
    PeerIdentity self = own.self().identity();
    world.accept(CHANNEL, 1, world.own(), world.foreign());
    assertThat(own.verifyByChannel(CHANNEL, self, own.sign(MESSAGE), MESSAGE)).isTrue();

    world.accept(CHANNEL, 2, world.foreign());
    assertThat(own.verifyByChannel(CHANNEL, self, own.sign(MESSAGE), MESSAGE)).isFalse();

    world.channels().forget(CHANNEL);
    assertThat(own.validate(self)).isEqualTo(new IdentityVerdict.Valid(own.self()));
  }

  /** Keeps a test report from suggesting that this contract is complete. */
  @Test
  void updateReplacesTheCasAndCrls() {
    abort("this contract cannot change an organization's MSP; extend CryptoContract, which can");
  }

  @Test
  public void channelsMayBeAcceptedByManyThreads() {
    World world = world();
    List<ChannelId> channels = new ArrayList<>();
    List<CompletableFuture<Void>> accepted = new ArrayList<>();
    for (int i = 0; i < 8; i++) {
      ChannelId channel = ChannelId.of("channel" + i);
      channels.add(channel);
      accepted.add(onNewThread(() -> world.accept(channel, 1, world.own(), world.foreign())));
    }

    accepted.forEach(CompletableFuture::join);

    channels.forEach(channel -> assertThatMemberReads(world, channel).isTrue());
  }

  private static AbstractBooleanAssert<?> assertThatMemberReads(World world, ChannelId channel) {
    return assertThat(world.reads(channel)).as("verifyByChannel() for channel '%s'", channel);
  }

  private static void assertTrusted(World world) {
    assertThat(world.verdict()).isEqualTo(new IdentityVerdict.Valid(world.member().self()));
  }

  /** The gossip service needs only the readers of a channel to be valid. */
  private static void assertTrustedByFullNode(World world) {
    if (world.crypto().ledgerCrypto().isPresent()) {
      assertTrusted(world);
    }
  }

  private static void assertForeign(World world) {
    assertThat(world.verdict())
        .isInstanceOfSatisfying(
            IdentityVerdict.Refused.class,
            refused -> assertThat(refused.reason()).isEqualTo(Rejection.FOREIGN_IDENTITY));
  }

  private static CompletableFuture<Void> onNewThread(Runnable action) {
    return CompletableFuture.runAsync(action, task -> Thread.ofPlatform().daemon().start(task));
  }
}
