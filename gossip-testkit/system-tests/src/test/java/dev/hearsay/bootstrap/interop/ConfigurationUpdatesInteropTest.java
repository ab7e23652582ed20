// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static dev.hearsay.bootstrap.interop.ConfigUpdateRequest.anchorPeers;
import static dev.hearsay.bootstrap.interop.ConfigUpdateRequest.in;
import static dev.hearsay.bootstrap.interop.ConfigUpdateRequest.removing;
import static dev.hearsay.bootstrap.interop.ConfigUpdateRequest.withValue;
import static dev.hearsay.bootstrap.interop.FabricNetwork.CHANNEL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.hearsay.application.service.MessageFilter;
import dev.hearsay.crypto.BcCrypto;
import dev.hearsay.crypto.CryptoSettings;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.crypto.block.ConfigUpdateMaker;
import dev.hearsay.crypto.msp.SigningIdentity;
import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.message.Content;
import dev.hearsay.fixtures.NewConfigurations;
import dev.hearsay.wire.common.ConfigGroup;
import dev.hearsay.wire.common.ConfigUpdate;
import dev.hearsay.wire.common.Envelope;
import dev.hearsay.wire.config.ConfigBlocks;
import dev.hearsay.wire.config.ConfigUpdates;
import dev.hearsay.wire.config.ConfigValidator;
import dev.hearsay.wire.config.ConfigVerdict;
import dev.hearsay.wire.orderer.BatchTimeout;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.hyperledger.fabric.protos.common.Status;
import org.junit.jupiter.api.Tag;

/** Fabric's orderer and this program agree on which changes of a configuration are allowed. */
class ConfigurationUpdatesInteropTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final BlockingQueue<Bytes> configurations = new LinkedBlockingQueue<>();
  private Bytes current = Bytes.EMPTY;

  private static Envelope update(
      Bytes current, UnaryOperator<ConfigGroup.Builder> change, SigningIdentity... administrators) {
    return maker(administrators).update(current, change);
  }

  private static ConfigUpdateMaker maker(SigningIdentity... administrators) {
    return new ConfigUpdateMaker(List.of(administrators), new SplittableRandom(1));
  }

  private static UnaryOperator<ConfigGroup.Builder> anchor(int port) {
    return anchorPeers("Org1MSP", Endpoint.of("127.0.0.1", port));
  }

  private static UnaryOperator<ConfigGroup.Builder> batchTimeout(String text) {
    return in(
        "Orderer", withValue("BatchTimeout", BatchTimeout.newBuilder().setTimeout(text).build()));
  }

  @FabricTest
  @Tag("fabric-core")
  void ordererAndNodeAgree(FabricNetwork network) throws IOException, InterruptedException {
    SigningIdentity first = ConfigUpdateRequest.administrator(network.organization(1));
    SigningIdentity second = ConfigUpdateRequest.administrator(network.organization(2));
    SigningIdentity orderers = ConfigUpdateRequest.administrator(network.orderers());
    current = Bytes.wrap(Files.readAllBytes(network.genesis()));

    try (HearsayPeer node = HearsayPeer.of(network, 1)) {
      node.service().accept(MessageFilter.blocksOf(CHANNEL)).consume(m -> read(m.content()));
      Judge judge = new Judge(network);

      judge.accepts(update(current, anchor(7051), first));
      judge.refuses(update(current, anchor(7052), second));
      judge.refuses(update(current, anchor(7052), orderers));
      judge.accepts(update(current, anchor(7052), first));
      judge.accepts(update(current, batchTimeout("100ms"), orderers));
      judge.refuses(update(current, batchTimeout("200ms"), first, second));
      judge.refuses(update(current, NewConfigurations::addPolicy, first));
      judge.refuses(update(current, NewConfigurations::addPolicy, first, first));
      Envelope stale = update(current, NewConfigurations::addPolicy, first, second);
      judge.accepts(stale);
      judge.refuses(stale);
      UnaryOperator<ConfigGroup.Builder> loosened =
          in("Application", group -> group.setModPolicy("Org1MSP/Admins"));
      judge.refuses(update(current, loosened, first));
      judge.accepts(update(current, loosened, first, second));
      judge.accepts(update(current, NewConfigurations::addPolicy, first));
      judge.accepts(update(current, removing("Org2MSP"), first));
      judge.refuses(
          maker(first).sign(ConfigUpdate.newBuilder().setChannelId(CHANNEL.toString()).build()));

      judge.accepts(maker(orderers).sign(withoutEffect()));

      long sequence = ConfigBlocks.read(current).orElseThrow().sequence();
      assertThat(sequence).isEqualTo(8);
      await("the node follows all configurations")
          .atMost(TIMEOUT)
          .until(() -> node.config().sequence() == sequence);
    }
  }

  /** Adds a policy to a group that does not list it, since the group keeps its version. */
  private ConfigUpdate withoutEffect() {
    ConfigUpdate added = ConfigUpdates.compute(current, NewConfigurations::addPolicy);
    ConfigGroup read = added.getReadSet().getGroupsOrThrow("Application");
    UnaryOperator<ConfigGroup.Builder> sameVersion = group -> group.setVersion(read.getVersion());
    return added.toBuilder()
        .setWriteSet(in("Application", sameVersion).apply(added.getWriteSet().toBuilder()))
        .build();
  }

  private void read(Content content) {
    if (content instanceof Content.DataMessage(Content.Payload payload)
        && ConfigBlocks.read(payload.block()).isPresent()) {
      configurations.add(payload.block());
    }
  }

  /** Has an update judged by an orderer and by this program. */
  private final class Judge {
    private final BcCrypto crypto;
    private final FabricNetwork network;
    private final BlockMaker blocks;

    Judge(FabricNetwork network) {
      this.network = network;
      SignatureProvider provider = SignatureProvider.select(ProviderPreference.AUTO);
      crypto =
          BcCrypto.open(
              CryptoSettings.of(network.unusedMember(1).mspFolder(), "Org1MSP"),
              provider,
              Instant.now());
      blocks =
          new BlockMaker(
              CHANNEL,
              SigningIdentity.open(
                  network.orderers().nodes().getFirst().mspFolder(),
                  "OrdererMSP",
                  provider,
                  Instant.now()),
              new SplittableRandom(1));
    }

    private ConfigVerdict verdict(Bytes next) {
      crypto.channels().accept(ConfigBlocks.read(current).orElseThrow());
      return new ConfigValidator(crypto.service()).validate(current, next).orElseThrow();
    }

    private ConfigVerdict verdict(Envelope update) {
      return verdict(blocks.configuring(ConfigUpdates.apply(current, update)).serialized());
    }

    private Status send(Envelope update) throws InvalidProtocolBufferException {
      return network.send(
          org.hyperledger.fabric.protos.common.Envelope.parseFrom(update.toByteString()));
    }

    void refuses(Envelope update) throws InvalidProtocolBufferException {
      assertThat(verdict(update)).isInstanceOf(ConfigVerdict.Refused.class);
      assertThat(send(update)).isNotEqualTo(Status.SUCCESS);
    }

    void accepts(Envelope update) throws InvalidProtocolBufferException, InterruptedException {
      assertThat(verdict(update)).isInstanceOf(ConfigVerdict.Accepted.class);
      assertThat(send(update)).isEqualTo(Status.SUCCESS);
      Bytes made =
          Objects.requireNonNull(
              configurations.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS), "no block received");
      assertThat(verdict(made)).isInstanceOf(ConfigVerdict.Accepted.class);
      current = made;
    }
  }
}
