// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.port.ChannelConfigurations;
import dev.hearsay.domain.port.Offload;
import dev.hearsay.domain.port.TlsTrust;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TrustUpdatesTest {

  private static final Bytes BROKEN = Bytes.utf8("broken");

  private static final long SURPRISING = 13;
  private static final ChannelId TRADE = ChannelId.of("trade");

  private final List<ChannelConfig> accepted = new ArrayList<>();
  private final List<List<Bytes>> trusted = new ArrayList<>();
  private final List<Bytes> configured = new ArrayList<>();
  private final List<Input> answers = new ArrayList<>();
  private final TrustUpdates updates =
      new TrustUpdates(
          new FakeConfigurations(), new FakeTls(), (lane, job) -> answers.add(job.get()));

  @Test
  void configurationIsTrustedBeforeItIsReportedAsAccepted() {
    ChannelConfig config = config("trade", 1, "root");

    updates.accept(7, config);

    assertThat(accepted).containsExactly(config);
    assertThat(trusted).containsExactly(List.of(Bytes.utf8("root")));
    assertThat(answers).containsExactly(new Input.ConfigAccepted(7, config));
  }

  @Test
  void rootCertificatesOfAllChannelsAreTrusted() {
    updates.accept(1, config("one", 1, "a", "shared"));
    updates.accept(2, config("two", 1, "b", "shared"));

    assertThat(trusted.getLast())
        .containsExactly(Bytes.utf8("a"), Bytes.utf8("shared"), Bytes.utf8("b"));
  }

  @Test
  void configuredRootCertificatesAreTrustedWithAndWithoutChannels() {
    configured.add(Bytes.utf8("own"));
    updates.accept(1, config("trade", 1, "root"));
    assertThat(trusted.getLast()).containsExactly(Bytes.utf8("own"), Bytes.utf8("root"));

    updates.forget(TRADE);
    assertThat(trusted.getLast()).containsExactly(Bytes.utf8("own"));
  }

  @Test
  void newConfigurationReplacesTheRootCertificates() {
    updates.accept(1, config("trade", 1, "old"));
    updates.accept(2, config("trade", 2, "new"));

    assertThat(trusted.getLast()).containsExactly(Bytes.utf8("new"));
  }

  @Test
  void configurationRejectedByCryptoIsNotTrustedByTheTransport() {
    updates.accept(1, config("trade", 1, "good"));
    updates.accept(2, unusable("trade", 2));

    assertThat(trusted.getLast()).containsExactly(Bytes.utf8("good"));
    assertThat(answers.getLast())
        .isEqualTo(new Input.ConfigRefused(2, unusable("trade", 2), "no MSP"));
  }

  @Test
  void configurationRejectedByTheTransportIsNotPassedToCrypto() {
    ChannelConfig good = config("trade", 1, "good");
    updates.accept(1, good);
    updates.accept(2, config("trade", 2, "broken"));

    assertThat(accepted).containsExactly(good);
    assertThat(answers.getLast()).isInstanceOf(Input.ConfigRefused.class);
  }

  @Test
  void anyExceptionOfAnAdapterRejectsTheConfiguration() {
    updates.accept(1, config("trade", 1, "good"));
    updates.accept(2, config("trade", SURPRISING, "bad"));

    assertThat(trusted.getLast()).containsExactly(Bytes.utf8("good"));
    assertThat(answers.getLast())
        .isInstanceOfSatisfying(
            Input.ConfigRefused.class,
            refused -> assertThat(refused.detail()).contains("surprise"));
  }

  @Test
  void forgottenChannelIsNotTrusted() {
    updates.accept(1, config("trade", 1, "root"));

    updates.forget(TRADE);

    assertThat(accepted).isEmpty();
    assertThat(trusted.getLast()).isEmpty();
    assertThat(answers.getLast()).isEqualTo(new Input.TrustEnded(TRADE));
  }

  @Test
  void rootCertificateOfAnotherChannelStaysTrusted() {
    updates.accept(1, config("trade", 1, "a", "shared"));
    updates.accept(2, config("other", 1, "b", "shared"));
    updates.forget(TRADE);

    assertThat(accepted).containsExactly(config("other", 1, "b", "shared"));
    assertThat(trusted.getLast()).containsExactly(Bytes.utf8("b"), Bytes.utf8("shared"));
  }

  @Test
  void eachChannelHasItsOwnBlockingLane() {
    List<Object> lanes = new ArrayList<>();
    TrustUpdates queued =
        new TrustUpdates(new FakeConfigurations(), new FakeTls(), (lane, job) -> lanes.add(lane));
    queued.accept(1, config("trade", 1, "root"));
    queued.forget(TRADE);
    queued.accept(2, config("other", 1, "root"));

    assertThat(lanes).hasOnlyElementsOfType(Offload.BlockingLane.class);
    assertThat(lanes.get(0)).isEqualTo(lanes.get(1)).isNotEqualTo(lanes.get(2));
  }

  @Test
  void jobAboveTheLimitWaitsForAResult() {
    for (int i = 0; i <= TrustUpdates.MAX_RUNNING; i++) {
      updates.accept(i, config("channel" + i, 1));
    }
    assertThat(answers).hasSize(TrustUpdates.MAX_RUNNING);

    updates.completed();

    assertThat(answers).hasSize(TrustUpdates.MAX_RUNNING + 1);
  }

  /** Records the trusted certificates. */
  private final class FakeTls implements TlsTrust {
    @Override
    public void replaceTrusted(List<Bytes> certificates) {
      if (certificates.contains(BROKEN)) {
        throw new IllegalArgumentException("not a certificate");
      }
      trusted.add(certificates);
    }

    @Override
    public List<Bytes> configured() {
      return configured;
    }
  }

  private static ChannelConfig config(String channel, long sequence, String... roots) {
    List<Bytes> certificates = Stream.of(roots).map(Bytes::utf8).toList();
    return new ChannelConfig(
        ChannelId.of(channel),
        sequence,
        List.of(new Organization(new OrgId("Org1MSP"), Bytes.EMPTY, List.of(), certificates)),
        List.of());
  }

  private static ChannelConfig unusable(String channel, long sequence) {
    return new ChannelConfig(
        ChannelId.of(channel),
        sequence,
        List.of(
            new Organization(new OrgId("Org1MSP"), BROKEN, List.of(), List.of(Bytes.utf8("bad")))),
        List.of());
  }

  /** Rejects organizations whose MSP is broken. */
  private final class FakeConfigurations implements ChannelConfigurations {
    @Override
    public void accept(ChannelConfig config) {
      if (config.applicationOrgs().stream().anyMatch(member -> member.msp().equals(BROKEN))) {
        throw new IllegalArgumentException("no MSP");
      }
      if (config.sequence() == SURPRISING) {
        throw new IndexOutOfBoundsException("surprise");
      }
      accepted.add(config);
    }

    @Override
    public void forget(ChannelId channel) {
      accepted.removeIf(config -> config.channel().equals(channel));
    }
  }
}
