// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.Cli;
import dev.hearsay.bootstrap.plugin.PluginJar;
import dev.hearsay.cli.client.AdminClient;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.provider.CryptoProvider;
import dev.hearsay.fixtures.process.ChildProcess;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** A plugin's adapter is released once, and only when its node no longer uses it. */
@Tag("slow")
class CryptoPluginReleaseTest extends NodeFixture {
  private static final String PLUGIN =
      """
      package com.example;

      import dev.hearsay.crypto.*;
      import dev.hearsay.crypto.signature.*;
      import dev.hearsay.domain.port.*;
      import dev.hearsay.domain.provider.*;
      import java.lang.reflect.Proxy;
      import java.util.*;
      import java.util.concurrent.*;

      public class Kms implements CryptoProvider {
        final Map<Object, Integer> open = new ConcurrentHashMap<>();
        int count;

        public String name() { return "kms"; }

        public CryptoAdapter create(ConfiguredNode node) {
          var bc = BcCrypto.open(CryptoSettings.of(node.mspFolder(), node.org().mspId()),
              SignatureProvider.select(ProviderPreference.AUTO), node.clock().instant());
          open.put(bc.advisor(), ++count);
          System.out.println("kms: opened " + count);
          var service = (MessageCryptoService) Proxy.newProxyInstance(Kms.class.getClassLoader(),
              new Class<?>[] {StrictCryptoService.class}, (self, method, arguments) -> {
                if (!open.containsKey(bc.advisor())) System.out.println("kms: late " + method);
                return method.invoke(bc.service(), arguments);
              });
          return new CryptoAdapter(service, bc.advisor(), bc.channels());
        }

        public void release(CryptoAdapter adapter) {
          System.out.println("kms: released " + open.remove(adapter.advisor()));
          throw new IllegalStateException("a failure to release does not stop the node");
        }
      }
      """;

  @Test
  @EnabledOnOs({OS.LINUX, OS.MAC})
  void adapterIsReleasedAfterARenewalAndAtTheEnd() throws Exception {
    Path jar =
        new PluginJar(temporary)
            .with("com.example.Kms", PLUGIN)
            .providing(CryptoProvider.class, "com.example.Kms")
            .build(temporary.resolve("kms.jar"));
    String channel = "mychannel=" + genesis("mychannel").file();
    Endpoint address = chooseAdminAddress();
    String config = folder.with("hearsay.crypto", "kms").write("core.yaml").toString();
    try (ChildProcess node =
            Cli.process("node", "--config", config, "--channel", channel)
                .environment(Map.of("HEARSAY_CLASSPATH", jar.toString()))
                .start();
        AdminClient admin = new AdminClient(address)) {
      node.awaitOutput("serving at");

      RenewedFiles.renewIdentity(folder.peer(0), folder.firstOrg());
      node.awaitOutput("kms: released 1");
      admin.publish(CHANNEL, folder.blockMaker(CHANNEL).next(100).serialized());
      node.terminate();

      assertThat(node.awaitExit()).isZero();
      assertThat(node.output().lines().filter(line -> line.startsWith("kms: ")))
          .containsExactly("kms: opened 1", "kms: opened 2", "kms: released 1", "kms: released 2");
    }
  }
}
