// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.containers;

import static org.awaitility.Awaitility.await;

import dev.hearsay.bootstrap.embed.EmbeddedNode;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.testkit.containers.HearsayNetwork;
import dev.hearsay.testkit.containers.MemberSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;

/** An application that configures its node by properties, as the manual shows it. */
@WithEngine
@Timeout(900)
@Testcontainers
@SpringJUnitConfig(SpringIT.Application.class)
@DirtiesContext
@Tag("slow")
final class SpringIT {
  @Container
  static HearsayNetwork network =
      new HearsayNetwork().withOrganization("Org1MSP", 2).withAliveInterval(Duration.ofSeconds(5));

  @DynamicPropertySource
  static void join(DynamicPropertyRegistry properties) {
    MemberSettings member = network.newMemberSettings("Org1MSP");
    properties.add("gossip.folder", () -> member.getFolder().toString());
    properties.add("gossip.endpoint", member::getEndpoint);
    properties.add("gossip.listen", member::getListen);
    properties.add("gossip.proxy", member::getProxy);
    properties.add("gossip.bootstrap", () -> String.join(",", member.getBootstrap()));
    properties.add("gossip.genesis", () -> network.getGenesisBlock().toString());
  }

  @Test
  void applicationGetsBlocks(@Autowired Application application) {
    network.publish("asset");

    await()
        .atMost(Duration.ofMinutes(2))
        .until(() -> application.payloads.contains(Bytes.utf8("asset")));
  }

  /** Knows nothing of containers. */
  static class Application {
    final List<Bytes> payloads = new CopyOnWriteArrayList<>();

    @Bean
    EmbeddedNode node(Environment properties) {
      return EmbeddedNode.member(
              "Org1MSP", Path.of(properties.getRequiredProperty("gossip.folder")))
          .endpoint(properties.getRequiredProperty("gossip.endpoint"))
          .listen(properties.getRequiredProperty("gossip.listen"))
          .proxy(properties.getProperty("gossip.proxy", ""))
          .bootstrap(properties.getRequiredProperty("gossip.bootstrap", String[].class))
          .channel(
              Path.of(properties.getRequiredProperty("gossip.genesis")),
              block -> payloads.addAll(block.payloads()))
          .start();
    }
  }
}
