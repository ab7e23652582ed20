// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.embed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.hearsay.crypto.BcCrypto;
import dev.hearsay.crypto.CryptoSettings;
import dev.hearsay.domain.port.ChannelConfigurations;
import dev.hearsay.domain.port.CommException;
import dev.hearsay.domain.port.LedgerCrypto;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.SecurityAdvisor;
import dev.hearsay.ledger.BlockLog;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.logging.Filter;
import java.util.logging.Logger;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A start that fails releases everything that it created, and so does a close that fails. */
@Tag("slow")
@Timeout(300)
final class FailedStartTest {
  /** The methods of the crypto adapter that a start waits for. */
  private static final Set<String> STEPS =
      Set.of("self", "orgOf", "linkOf", "verifyPast", "accept");

  private static SampleChannel network;
  private static BcCrypto crypto;

  @TempDir private Path folder;
  private final List<WeakReference<Object>> adapters = new ArrayList<>();

  @BeforeAll
  static void generateKeys(@TempDir Path keys) {
    network = SampleChannel.create(keys);
    CryptoSettings settings = CryptoSettings.of(network.peer(0).resolve("msp"), "Org1MSP");
    crypto = BcCrypto.open(settings, network.keys().signatures(), Instant.now());
  }

  /** After its first failure the adapter stays down, so it also fails during the cleanup. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void startThatFailsAtAnyStepReleasesEverything(boolean isError) throws IOException {
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    int port = bind(0);
    int steps = 0;

    while (failsAfter(steps, port, isError)) {
      bind(port);
      assertLedgerIsUnlocked();
      steps++;
    }

    assertThat(steps).isGreaterThanOrEqualTo(STEPS.size());
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> {
          System.gc();
          assertThat(adapters).allMatch(adapter -> adapter.refersTo(null));
          assertThat(Thread.getAllStackTraces().keySet())
              .filteredOn(thread -> thread.getName().startsWith("hearsay-"))
              .isSubsetOf(before);
        });
  }

  private boolean failsAfter(int steps, int port, boolean isError) {
    AtomicInteger remaining = new AtomicInteger(steps);
    NodeBuilder builder =
        builder(
            port,
            method -> {
              if ((STEPS.contains(method) ? remaining.decrementAndGet() : remaining.get()) < 0) {
                if (isError) {
                  throw new NoClassDefFoundError("planted");
                }
                throw new UnsupportedOperationException("planted");
              }
            });
    EmbeddedNode node;
    try {
      node = builder.start();
    } catch (RuntimeException | Error failure) {
      // An error on the node's thread stops the node. A failure in the cleanup hides neither cause.
      assertThat(failure.getMessage()).containsAnyOf("planted", "the node has stopped");
      return true;
    }
    remaining.set(Integer.MAX_VALUE);
    node.close();
    return false;
  }

  @Test
  void ledgerIsClosedEvenIfTheCryptoAdapterFails() {
    AtomicBoolean isDown = new AtomicBoolean();
    EmbeddedNode node =
        builder(
                0,
                method -> {
                  if (isDown.get() && method.equals("verifyPresent")) {
                    throw new UnsupportedOperationException("planted");
                  }
                })
            .start();

    isDown.set(true);

    assertThatThrownBy(node::close).hasRootCauseMessage("planted");
    assertLedgerIsUnlocked();
  }

  @Test
  void grpcServiceWithUnusableTlsFilesLeavesNoLogFilterBehind() {
    Logger grpc = Logger.getLogger("io.grpc.internal.ManagedChannelImpl");
    Filter before = grpc.getFilter();
    Path missing = folder.resolve("missing");

    assertThatThrownBy(network.first().tls(missing, missing, missing)::grpcService)
        .isInstanceOf(CommException.class);

    assertThat(grpc.getFilter()).isSameAs(before);
  }

  private NodeBuilder builder(int port, Consumer<String> beforeCall) {
    return EmbeddedNode.crypto(
            wrap(MessageCryptoService.class, crypto.service(), beforeCall),
            wrap(SecurityAdvisor.class, crypto.advisor(), beforeCall),
            wrap(ChannelConfigurations.class, crypto.channels(), beforeCall))
        .withoutTls()
        .endpoint("127.0.0.1:" + port)
        .listen("127.0.0.1:" + port)
        .channel(network.genesis(), folder.resolve("node.log"), block -> {});
  }

  private <T> T wrap(Class<T> port, T adapter, Consumer<String> beforeCall) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          beforeCall.accept(method.getName());
          if (adapter instanceof MessageCryptoService service
              && method.getName().equals("ledgerCrypto")) {
            return service
                .ledgerCrypto()
                .map(ledger -> wrap(LedgerCrypto.class, ledger, beforeCall));
          }
          try {
            return method.invoke(adapter, arguments);
          } catch (InvocationTargetException thrown) {
            throw thrown.getCause();
          }
        };
    Object wrapper = Proxy.newProxyInstance(port.getClassLoader(), new Class<?>[] {port}, handler);
    adapters.add(new WeakReference<>(wrapper));
    return port.cast(wrapper);
  }

  private void assertLedgerIsUnlocked() {
    BlockLog.open(folder.resolve("node.log"), 0).close();
  }

  private static int bind(int port) throws IOException {
    try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }
}
