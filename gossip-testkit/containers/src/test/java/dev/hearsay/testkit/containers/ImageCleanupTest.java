// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.model.Image;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.testcontainers.shaded.com.fasterxml.jackson.databind.ObjectMapper;

final class ImageCleanupTest {
  private static final String CURRENT = "hearsay-local:new";
  private static final String OLD = "hearsay-local:old";
  private static final String ID = "sha256:1";

  @ParameterizedTest
  @ValueSource(strings = {"", "docker.io/library/", "localhost/", "registry.test:5000/mirror/"})
  void onlyAnOutdatedImageIsRemovedHoweverItsNameIsSpelled(String prefix) {
    assertThat(removed("", prefix + CURRENT)).isEmpty();
    assertThat(removed(OLD, prefix + OLD)).containsExactly(prefix + OLD);
  }

  @Test
  void imageOfAConcurrentBuildIsKeptUntilItIsOutdated() {
    assertThat(removed(CURRENT, "<none>:<none>")).isEmpty();
    assertThat(removed(OLD, "<none>:<none>")).containsExactly(ID);
    assertThat(removed(OLD)).containsExactly(ID);
  }

  @Test
  void namesThatTheUserHasGivenAreKept() {
    assertThat(removed(OLD, "my-node:1")).isEmpty();
    assertThat(removed(OLD, OLD, "my-node:1")).containsExactly(OLD);
  }

  private static List<String> removed(String builtAs, String... names) {
    Map<String, Object> json =
        Map.of("Id", ID, "RepoTags", names, "Labels", Map.of(ImageCleanup.NAME_LABEL, builtAs));
    return ImageCleanup.outdatedNames(new ObjectMapper().convertValue(json, Image.class), CURRENT);
  }
}
