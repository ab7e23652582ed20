// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.benchmarks;

import dev.hearsay.crypto.BcCrypto;
import dev.hearsay.crypto.CryptoSettings;
import dev.hearsay.crypto.generate.CryptoGenerator;
import dev.hearsay.crypto.generate.GeneratedNetwork;
import dev.hearsay.crypto.generate.GeneratorSettings;
import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.crypto.generate.OrganizationPlan;
import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.port.MessageCryptoService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.TearDown;

/** Measures the cost of signing a 1 KiB message with a P-256 key and of verifying the signature. */
@OutputTimeUnit(TimeUnit.MICROSECONDS)
public class SignatureBenchmark extends Microbenchmark {

  private static final int MESSAGE_BYTES = 1_024;

  /** The library that creates and verifies the signatures. */
  @Param({"AUTO", "BC"})
  private ProviderPreference provider = ProviderPreference.AUTO;

  private final Bytes message = BenchmarkData.bytes(1, MESSAGE_BYTES);
  private Path folder;
  private MessageCryptoService crypto;
  private ValidatedIdentity self;
  private Bytes signature;

  @Setup
  public void open() throws IOException {
    folder = Files.createTempDirectory("hearsay-benchmark-");
    OrganizationPlan plan = OrganizationPlan.of("Org1MSP", 1);
    GeneratedNetwork network =
        new CryptoGenerator(Clock.systemUTC())
            .generate(
                new GeneratorSettings(
                    folder, List.of(plan), List.of(), KeyAlgorithm.P256, List.of()));
    Path msp = network.peerOrganizations().getFirst().nodes().getFirst().mspFolder();
    crypto =
        BcCrypto.open(
                CryptoSettings.of(msp, "Org1MSP"),
                SignatureProvider.select(provider),
                Instant.now())
            .service();
    self = crypto.self();
    signature = crypto.sign(message);
  }

  @TearDown
  public void remove() throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }

  @Benchmark
  public Bytes sign() {
    return crypto.sign(message);
  }

  @Benchmark
  public boolean verify() {
    return crypto.verify(self, signature, message);
  }
}
