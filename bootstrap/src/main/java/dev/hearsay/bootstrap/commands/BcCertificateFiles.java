// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.commands;

import dev.hearsay.bootstrap.plugin.PluginAlgorithms;
import dev.hearsay.cli.generate.CertificateFiles;
import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.crypto.generate.CryptoGenerator;
import dev.hearsay.crypto.generate.GeneratedNetwork;
import dev.hearsay.crypto.generate.GeneratorSettings;
import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.crypto.generate.NodeHosts;
import dev.hearsay.crypto.generate.OrganizationPlan;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.crypto.x509.Certificate;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Writes the files of {@code hearsay crypto generate} with the Bouncy Castle adapter. */
public final class BcCertificateFiles implements CertificateFiles {
  private final PluginAlgorithms algorithms = new PluginAlgorithms();

  @Override
  public Iterator<String> iterator() {
    return algorithms.names().iterator();
  }

  @Override
  public Map<String, Path> generate(Request network, boolean ifMissing) {
    Plan plan = plan(network);
    Map<String, Path> written = new LinkedHashMap<>();
    try {
      if (!ifMissing || !CryptoGenerator.isFilled(network.out())) {
        GeneratedNetwork generated =
            generator().generate(plan.settings(), plan.keys(), plan.hosts());
        Stream.concat(
                generated.peerOrganizations().stream(), generated.ordererOrganizations().stream())
            .forEach(org -> written.put(org.plan().mspId(), parent(org.mspFolder())));
      }
    } catch (CryptoConfigurationException e) {
      if (!ifMissing || !CryptoGenerator.isFilled(network.out())) {
        throw e;
      }
      // Another process filled the directory first.
    }
    return written;
  }

  @Override
  public Map<String, Path> extend(Request network) {
    Plan plan = plan(network);
    return byName(
        generator().extend(plan.settings(), plan.keys(), plan.hosts(), this::pluginAlgorithm));
  }

  @Override
  public Map<String, Path> renew(Request network, List<String> nodes) {
    Plan plan = plan(network);
    return byName(generator().renew(plan.settings(), nodes, plan.hosts(), this::pluginAlgorithm));
  }

  private record Plan(GeneratorSettings settings, SignatureAlgorithm keys, NodeHosts hosts) {}

  private Plan plan(Request network) {
    SignatureAlgorithm keys = algorithms.named("--algorithm", network.algorithm());
    String orderer = network.ordererOrg();
    GeneratorSettings settings =
        new GeneratorSettings(
            network.out(),
            network.orgs().stream()
                .map(org -> OrganizationPlan.of(org.mspId(), org.count()))
                .toList(),
            orderer == null ? List.of() : List.of(OrganizationPlan.of(orderer, 1)),
            KeyAlgorithm.P256,
            List.of());
    return new Plan(settings, keys, NodeHosts.parse(network.hosts(), settings));
  }

  private static CryptoGenerator generator() {
    return new CryptoGenerator(Clock.systemUTC());
  }

  private Optional<SignatureAlgorithm> pluginAlgorithm(Certificate authority) {
    return algorithms.neededFor(List.of(authority));
  }

  private static Map<String, Path> byName(List<GeneratedNetwork.Member> nodes) {
    Map<String, Path> directories = new LinkedHashMap<>();
    nodes.forEach(node -> directories.put(node.name(), parent(node.mspFolder())));
    return directories;
  }

  private static Path parent(Path mspFolder) {
    return mspFolder.resolveSibling("").normalize();
  }
}
