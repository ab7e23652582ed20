// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.conventions;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SourceRulesTest {
  private static final String LICENCE = "// SPDX-License-Identifier: Apache-2.0\n";

  @Nested
  class InThisRepository {
    private final SourceTree tree = SourceTree.ofTheRepository();
    private final SourceRules rules = new SourceRules(tree);

    @Test
    void thereAreSourcesToCheck() {
      assertThat(tree.files()).hasSizeGreaterThan(150);
      assertThat(tree.production()).hasSizeGreaterThan(100);
    }

    @Test
    void everySourceNamesItsLicence() {
      assertThat(rules.withoutLicence()).isEmpty();
    }

    @Test
    void everyPackageHasADescription() {
      assertThat(rules.packagesWithoutDescription()).isEmpty();
    }

    @Test
    void noSourceHasForbiddenWords() {
      assertThat(rules.withForbiddenWords()).isEmpty();
    }

    @Test
    void serviceMentionsNothingThatOnlyThePeerHas() {
      assertThat(rules.serviceTextsWithPeerTerms()).isEmpty();
    }

    @Test
    void noNameBelongsToTwoPublicTypes() {
      assertThat(rules.duplicateNames()).isEmpty();
    }
  }

  @Nested
  class InMadeUpSources {
    @TempDir private Path root;

    @Test
    void reportsSourceWithoutLicence() throws IOException {
      write("a/src/test/java/x/Licensed.java", LICENCE + "class Licensed {}");
      Path bare = write("a/src/test/java/x/Bare.java", "\n" + LICENCE + "class Bare {}");

      assertThat(rules().withoutLicence()).containsExactly(bare);
    }

    @Test
    void reportsPackageWithoutDescription() throws IOException {
      write("a/src/main/java/good/A.java", LICENCE);
      write("a/src/main/java/good/package-info.java", "/** What it does. */ @NullMarked");
      write("a/src/main/java/bare/A.java", LICENCE);
      write("a/src/main/java/unmarked/A.java", LICENCE);
      write("a/src/main/java/unmarked/package-info.java", "/** What it does. */");

      assertThat(rules().packagesWithoutDescription())
          .containsExactlyInAnyOrder(
              Path.of("a/src/main/java/bare/package-info.java"),
              Path.of("a/src/main/java/unmarked/package-info.java"));
    }

    @Test
    void reportsForbiddenWords() throws IOException {
      write("a/src/test/java/x/Later.java", LICENCE + "// TODO one day");
      write("a/src/test/java/x/Sleepy.java", LICENCE + "Thread.sleep(1);");
      write("a/target/x/Generated.java", "// TODO not ours");

      assertThat(rules().withForbiddenWords())
          .containsExactly(
              "a/src/test/java/x/Later.java: TODO", "a/src/test/java/x/Sleepy.java: Thread.sleep(");
    }

    @Test
    void reportsPeerTermsInTheServicesStrings() throws IOException {
      write(
          "gossip-domain/src/main/java/x/A.java",
          """
          /** Like "peer.id". */ // See "core.yaml".
          log('"', "hearsay.node", "no peer. Retry", "the embedder");
          log("edit \\"core.yaml\\"", "set peer.id", "hearsay.crypto");
          """);
      write("bootstrap/src/main/java/x/B.java", "log(\"set peer.id\");");

      assertThat(rules().serviceTextsWithPeerTerms())
          .containsExactly(
              "A.java: \"the embedder\"",
              "A.java: \"edit \\\"core.yaml\\\"\"",
              "A.java: \"set peer.id\"",
              "A.java: \"hearsay.crypto\"");
    }

    @Test
    void reportsNameOfTwoPublicTypes() throws IOException {
      write("a/src/main/java/x/Inbox.java", LICENCE + "public class Inbox {}");
      write("b/src/main/java/y/Inbox.java", LICENCE + "public class Inbox {}");
      write("a/src/main/java/x/Outbox.java", LICENCE + "class Outbox {}");
      write("b/src/main/java/y/Outbox.java", LICENCE + "public class Outbox {}");
      write("b/src/test/java/y/Outbox.java", LICENCE + "public class Outbox {}");
      write("a/src/main/java/x/package-info.java", LICENCE);
      write("b/src/main/java/y/package-info.java", LICENCE);

      assertThat(rules().duplicateNames()).containsExactly("Inbox");
    }

    private SourceRules rules() {
      return new SourceRules(SourceTree.below(root));
    }

    private Path write(String name, String text) throws IOException {
      Path file = root.resolve(name);
      Files.createDirectories(file.getParent());
      Files.writeString(file, text);
      return Path.of(name);
    }
  }
}
