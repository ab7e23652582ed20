// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.policy.Signers;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class SecurityCheckTest {

  @Test
  void anAdapterWithOnlyTheRequiredMethodsLacksEveryCheck() {
    assertThat(SecurityCheck.missingFrom(new Minimal())).containsExactly(SecurityCheck.values());
  }

  @Test
  void strictAdapterInheritsOnlyMethodsThatDisableNoCheck() {
    assertThat(StrictCryptoService.class.getMethods())
        .filteredOn(Method::isDefault)
        .extracting(Method::getName)
        .containsExactlyInAnyOrder("isReader", "nameOf", "verifiableFrom", "verifyContent")
        .doesNotContainAnyElementsOf(
            Stream.of(SecurityCheck.values()).map(SecurityCheck::method).toList());
  }

  @Test
  void inheritedVerifyHeaderNamesItselfWhenItRejectsAHeader() {
    assertThat(new Minimal().verifyHeader(ChannelId.of("mychannel"), 1, Bytes.utf8("header")))
        .isInstanceOfSatisfying(
            MessageCryptoService.BlockVerdict.Refused.class,
            refused -> assertThat(refused.detail()).contains("verifyHeader"));
  }

  @Test
  void aForwardingWrapperLacksWhatItsTargetLacks() {
    MessageCryptoService target = new Minimal();

    assertThat(
            SecurityCheck.missingFrom(proxy((proxy, method, args) -> method.invoke(target, args))))
        .containsExactly(SecurityCheck.values());
  }

  @Test
  void implementingTheNamedMethodProvidesTheCheckEvenIfItRejectsTheProbe() {
    MessageCryptoService target = new Minimal();
    for (SecurityCheck check : SecurityCheck.values()) {
      MessageCryptoService crypto =
          proxy((proxy, method, args) -> {
            if (method.getName().equals(check.method())) {
              throw new IllegalArgumentException("unknown channel");
            }
            return method.invoke(target, args);
          });

      assertThat(SecurityCheck.missingFrom(crypto))
          .doesNotContain(check)
          .hasSize(SecurityCheck.values().length - 1);
    }
  }

  @Test
  void anOverrideThatKnowsNoSignersLacksTheCheck() {
    MessageCryptoService crypto =
        new Minimal() {
          @Override
          public Optional<Signers> signers(ChannelId channel, List<SignedData> signatures) {
            return Optional.empty();
          }
        };

    assertThat(SecurityCheck.ADMIN_SIGNATURES.isMissingFrom(crypto)).isTrue();
  }

  @Test
  void anAdapterWithoutVerifierOfIsReported() {
    assertThat(SecurityCheck.missingFrom(new Minimal()))
        .extracting(SecurityCheck::method)
        .contains("verifierOf");
  }

  @Test
  void probingLeavesNoEarlierConfigurationBehind() {
    List<ChannelId> behind = new ArrayList<>();
    MessageCryptoService crypto =
        new Minimal() {
          @Override
          public void verifyPast(ChannelConfig earlier, long last) {
            behind.add(earlier.channel());
          }

          @Override
          public void verifyPresent(ChannelId channel) {
            behind.remove(channel);
          }
        };

    assertThat(SecurityCheck.HISTORICAL_CONFIGURATION.isMissingFrom(crypto)).isFalse();
    assertThat(behind).isEmpty();
  }

  @Test
  void inputThatEqualsAProbeIsOrdinaryInput() {
    MessageCryptoService crypto = new Minimal();
    Bytes block = Bytes.wrap(DefaultMethodProbe.BLOCK.toArray());
    ChannelId channel = new ChannelId(DefaultMethodProbe.CHANNEL.name());

    assertThat(channel.isWellFormed()).isFalse();
    assertThat(crypto.linkOf(block)).isEqualTo(BlockLink.UNKNOWN);
    assertThat(crypto.verifyHeader(channel, 0, block)).isInstanceOf(BlockVerdict.Refused.class);
  }

  private static MessageCryptoService proxy(InvocationHandler handler) {
    return (MessageCryptoService)
        Proxy.newProxyInstance(
            MessageCryptoService.class.getClassLoader(),
            new Class<?>[] {MessageCryptoService.class},
            handler);
  }

  /** Implements only the abstract methods. */
  private static class Minimal implements MessageCryptoService {
    @Override
    public ValidatedIdentity self() {
      Bytes name = Bytes.utf8("self");
      return new ValidatedIdentity(
          new PkiId(name), new PeerIdentity(name), new OrgId("Org1MSP"), Instant.MAX);
    }

    @Override
    public Optional<PkiId> pkiIdOf(PeerIdentity identity) {
      return Optional.empty();
    }

    @Override
    public IdentityVerdict validate(PeerIdentity identity) {
      return new IdentityVerdict.Valid(self());
    }

    @Override
    public Bytes sign(Bytes message) {
      return message;
    }

    @Override
    public boolean verify(ValidatedIdentity author, Bytes signature, Bytes message) {
      return false;
    }

    @Override
    public boolean verifyByChannel(
        ChannelId channel, PeerIdentity author, Bytes signature, Bytes message) {
      return false;
    }

    @Override
    public BlockVerdict verifyBlock(ChannelId channel, long claimedNumber, Bytes block) {
      return new BlockVerdict.Refused("no block is valid");
    }
  }
}
