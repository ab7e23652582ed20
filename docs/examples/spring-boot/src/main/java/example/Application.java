// SPDX-License-Identifier: Apache-2.0
package example;

import dev.hearsay.bootstrap.embed.EmbeddedNode;
import dev.hearsay.crypto.block.BlockMaker;
import java.nio.file.Path;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

/**
 * Runs two nodes as Spring beans, which Spring closes on shutdown. Start the application with
 * {@code java -jar target/two-nodes-of-spring-1.jar --folder=FOLDER}, using the files generated in
 * the embedding guide.
 */
@SpringBootApplication
public class Application {
  private final Path folder;
  private final Path channel;

  /** Creates the application with the files in the given directory. */
  public Application(@Value("${folder}") Path folder) {
    this.folder = folder;
    this.channel = folder.resolve("mychannel.block");
  }

  /** Starts Spring, which starts the nodes. */
  public static void main(String[] args) {
    SpringApplication.run(Application.class, args);
  }

  private Path peer(String name) {
    return folder.resolve("keys/peerOrganizations/org1/peers").resolve(name);
  }

  /** The node that publishes blocks. */
  @Bean
  EmbeddedNode publisher() {
    return EmbeddedNode.member("Org1MSP", peer("peer0.org1"))
        .channel(channel)
        .endpoint("localhost:0")
        .start();
  }

  /** The node that receives blocks. */
  @Bean
  EmbeddedNode subscriber(EmbeddedNode publisher) {
    return EmbeddedNode.member("Org1MSP", peer("peer1.org1"))
        .channel(
            channel,
            block -> System.out.println("received " + block.payloads().getFirst().toUtf8()))
        .endpoint("localhost:0")
        .bootstrap(publisher.endpoint())
        .start();
  }

  /**
   * Publishes blocks once both nodes are running. The nodes may not have met yet, so the
   * application must keep running until the blocks have arrived.
   */
  @Bean
  CommandLineRunner publishing(EmbeddedNode publisher, EmbeddedNode subscriber) {
    return arguments -> {
      Path orderer = folder.resolve("keys/ordererOrganizations/orderer/orderers/orderer0.orderer");
      BlockMaker blocks = BlockMaker.open("OrdererMSP", orderer, channel);
      for (int i = 1; i <= 3; i++) {
        publisher.publish(blocks.next("block " + i).serialized());
      }
    };
  }
}
