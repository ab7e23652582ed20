// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.containers;

import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.provider.ConfiguredNode;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.domain.provider.CryptoProvider;
import dev.hearsay.testkit.examples.ed25519.Ed25519CryptoProvider;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A JDK-only crypto plugin that is not registered as a service, and gives members no names. */
public final class MyCrypto implements CryptoProvider {
  /** The MSP directories for which this process has created an adapter. */
  static final Set<Path> OPENED = ConcurrentHashMap.newKeySet();

  /** The line that the plugin prints when a node creates it. */
  static final String IN_USE = "my-crypto is in use";

  private final CryptoProvider example = new Ed25519CryptoProvider();

  @Override
  public String name() {
    return "my-crypto";
  }

  @Override
  public String keyAlgorithm() {
    return example.keyAlgorithm();
  }

  @Override
  public CryptoAdapter create(ConfiguredNode node) {
    OPENED.add(node.mspFolder());
    System.out.println(IN_USE);
    CryptoAdapter adapter = example.create(node);
    return new CryptoAdapter(
        withoutNames(adapter.service()), adapter.advisor(), adapter.channels());
  }

  private static MessageCryptoService withoutNames(MessageCryptoService service) {
    InvocationHandler handler =
        (self, method, arguments) ->
            method.getName().equals("nameOf")
                ? InvocationHandler.invokeDefault(self, method, arguments)
                : MethodHandles.publicLookup()
                    .unreflect(method)
                    .bindTo(service)
                    .invokeWithArguments(arguments);
    Class<?>[] port = {MessageCryptoService.class};
    return (MessageCryptoService)
        Proxy.newProxyInstance(MyCrypto.class.getClassLoader(), port, handler);
  }
}
