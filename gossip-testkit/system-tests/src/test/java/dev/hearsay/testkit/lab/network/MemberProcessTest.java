// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.bootstrap.lab.Lab;
import dev.hearsay.fixtures.process.ChildProcess;
import dev.hearsay.testkit.lab.TestTimers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@Timeout(300)
@Tag("nightly")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs /proc")
class MemberProcessTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  @Test
  void joinsAndEndsWithTheNetworkAlthoughItIsSuspended() {
    ProcessHandle process;
    try (LocalNetwork network =
        new LocalNetwork(
            NetworkPlan.uniform(1, 1, TestTimers.shortIntervals()).withMemberProcess(),
            new Lab().wiring(LabHost.GRPC, LabHost.BC),
            slot -> List.of(),
            null)) {
      network.start();
      MemberProcess member = network.startMemberProcess(new Lab());
      process = ProcessHandle.of(member.pid()).orElseThrow();
      await()
          .atMost(TIMEOUT)
          .failFast(() -> assertThat(member.isAlive()).as(member.lastWords()).isTrue())
          .until(() -> network.isSeen(member));

      assertThat(member.suspend()).isTrue();

      Path status = Path.of("/proc/" + member.pid() + "/status");
      await()
          .atMost(TIMEOUT)
          .until(() -> Files.readString(status).lines().anyMatch("State:\tT (stopped)"::equals));
      assertThat(member.isAlive()).isTrue();
      assertThat(network.names()).containsExactly("peer0.org1");
    }
    assertThat(process.isAlive()).isFalse();
  }

  @Test
  void endsWithAProgramThatIsKilled() {
    String bench = "bench dissemination --nodes=1 --blocks=1000000 --warmup=0 --stopped-member";
    try (ChildProcess program =
        ChildProcess.of(new Lab().command(List.of(bench.split(" ")))).start()) {
      program.awaitOutput("measuring");
      ProcessHandle member = program.handle().children().findFirst().orElseThrow();

      program.kill();

      member.onExit().orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
      assertThat(member.isAlive()).isFalse();
    }
  }
}
