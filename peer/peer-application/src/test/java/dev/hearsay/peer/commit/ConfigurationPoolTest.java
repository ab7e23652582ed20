// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.commit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.application.judge.ConfigurationPool;
import dev.hearsay.application.judge.ConfigurationPool.SharedBlock;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ConfigurationPoolTest {
  private final ConfigurationPool pool = new ConfigurationPool();

  private static ChannelConfig config(String... msps) {
    List<Organization> members =
        Stream.of(msps)
            .map(msp -> new Organization(new OrgId("Org1"), Bytes.utf8(msp), List.of(), List.of()))
            .toList();
    return new ChannelConfig(ChannelId.of("ch"), 0, members, List.of());
  }

  private static Bytes firstMsp(ChannelConfig config) {
    return config.applicationOrgs().getFirst().msp();
  }

  @Test
  void equalMspsAreKeptOnceUntilNoConfigurationUsesThem() {
    assertThat(pool.share(config("one", "two"))).isEqualTo(config("one", "two"));

    WeakReference<Bytes> msp = shareTwice();

    System.gc();
    assertThat(msp.get()).isNull();
  }

  private WeakReference<Bytes> shareTwice() {
    Bytes msp = firstMsp(pool.share(config("msp")));
    assertThat(firstMsp(pool.share(config("msp", "other")))).isSameAs(msp);
    return new WeakReference<>(msp);
  }

  @Test
  void loadedJoinBlockSharesItsMspsAndReturnsTheOriginalBytes() {
    ChannelConfig known = pool.share(config("msp"));

    JoinBlock loaded =
        SharedJoinBlock.load(new LoadedJoinBlock(config("msp"), Bytes.utf8("<msp>"), "file"), pool);

    assertThat(firstMsp(loaded.config())).isSameAs(firstMsp(known));
    assertThat(loaded.block()).isEqualTo(Bytes.utf8("<msp>"));
    assertThat(loaded.source()).isEqualTo("file");
  }

  @Test
  void blockRefersToEveryOccurrenceOfAnMsp() {
    ChannelConfig config = config("msp-a", "msp-b", "");

    List<Bytes> pieces = SharedBlock.of(Bytes.utf8("<mmsp-a|msp-c|msp-b|msp-a"), config).pieces();

    assertThat(pieces)
        .extracting(Bytes::toUtf8)
        .containsExactly("<m", "msp-a", "|msp-c|", "msp-b", "|", "msp-a", "");
    assertThat(pieces.get(1)).isSameAs(firstMsp(config)).isSameAs(pieces.get(5));
  }

  @Test
  void anyBlockIsPutTogetherUnchanged() {
    Random random = new Random(1);
    for (int i = 0; i < 500; i++) {
      Bytes block = Bytes.utf8(text(random, 40));
      ChannelConfig config = config(text(random, 6), text(random, 6), text(random, 6));

      assertThat(SharedBlock.of(block, config).bytes()).isEqualTo(block);
    }
  }

  private static String text(Random random, int maxLength) {
    return Stream.generate(() -> random.nextBoolean() ? "a" : "é")
        .limit(random.nextInt(maxLength))
        .collect(Collectors.joining());
  }

  @Test
  @Timeout(value = 10, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void blockThatNearlyMatchesEverywhereIsSplitQuickly() {
    Bytes block = Bytes.utf8("a".repeat(4_000_000));

    assertThat(SharedBlock.of(block, config("a".repeat(1_000_000) + "b")).bytes()).isEqualTo(block);
  }
}
