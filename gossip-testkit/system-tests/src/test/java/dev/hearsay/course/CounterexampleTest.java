// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.course;

import static dev.hearsay.course.CourseProject.reasonOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;
import org.xml.sax.SAXException;

/** A failed check of exercise 9 writes the events that led to its counterexample. */
@Tag("slow")
class CounterexampleTest {
  private static final String PROTOCOL = "src/main/java/course/OwnGossip.java";
  private static final String SVG = "target/counterexamples/9.3.svg";
  private static final String TEXT = "target/counterexamples/9.3.txt";
  private static final String REPLAY = "9.3 --run 1";

  @TempDir private Path directory;

  private CourseProject withShortTimeout() throws IOException {
    return CourseProject.solved(directory).edit(PROTOCOL, "8_000", "2_000");
  }

  @Test
  void pageShowsTheDiagramThatTheCheckDraws() throws IOException {
    CourseProject project = withShortTimeout();

    reasonOf(project.check(REPLAY));

    assertThat(project.file(SVG))
        .hasSameTextualContentAs(Repository.file("docs/course/pictures/9-counterexample.svg"));
  }

  @Test
  void textShowsFaultsAndLossesOfOnlyTheNodesThatMatter() throws IOException {
    CourseProject project =
        CourseProject.solved(directory).edit(PROTOCOL, "> counters[peer]", ">= counters[peer]");

    assertThat(reasonOf(project.check(REPLAY)))
        .endsWith(
            "at 40.000 s, node 0 does not suspect node 7, which hangs and has been silent for 20"
                + " s");
    assertThat(project.file(TEXT))
        .content()
        .contains("node 7 hangs", "LOST (receiver hangs)", "LOST (at random)", " #7=");
    assertThat(Files.readAllLines(project.file(TEXT)))
        .filteredOn(line -> line.contains("->"))
        .allMatch(line -> line.matches(" *(2[5-9]|3\\d)\\.\\d{3} s.*( [07] ->|->  [07] ).*"));
  }

  @Test
  void replayChecksOnlyItsRunAndAPassDeletesTheFiles() throws IOException {
    CourseProject project = withShortTimeout();
    assertThat(project.check("9.3 --run 2").out())
        .contains("Repeat:   ./check 9.3 --run 2", "FAIL 9.3: Run 2: ");

    project.edit(PROTOCOL, "2_000", "8_000");

    assertThat(project.check("9.3 --run 2").expectSuccess())
        .isEqualToIgnoringNewLines("PASS 9.3, but only run 2 was checked");
    assertThat(project.file(SVG).getParent()).isEmptyDirectory();
  }

  @Test
  void markupStaysTextAndAFloodOfLargeMessagesStaysSmall()
      throws IOException, ParserConfigurationException, SAXException {
    String flood =
        """
        var numbers = java.util.Collections.nCopies(1_000, Long.MIN_VALUE);
        for (int i = 0; true; i++) {
          String type = "<script>&]]>\\0\\033\\uD800\\uFFFF\\n" + i + "x".repeat(1_000);
          node.send(node.peers().getFirst(), new Message(type, numbers));
        }
        """;
    CourseProject project =
        CourseProject.solved(directory)
            .edit(
                PROTOCOL,
                "gossip(1, \"heartbeats\", Arrays.stream(counters).boxed().toList());",
                flood);

    assertThat(reasonOf(project.check(REPLAY))).contains("do not stop sending");

    Document svg =
        DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(project.file(SVG).toFile());
    assertThat(svg.getElementsByTagName("script").getLength()).isZero();
    assertThat(svg.getDocumentElement().getTextContent())
        .contains("<script>&]]>?????", "(1000 numbers in all)");
    assertThat(Files.size(project.file(SVG))).isLessThan(30_000);
    assertThat(Files.size(project.file(TEXT))).isLessThan(100_000);
  }

  @Test
  void failureIsReportedEvenIfTheFilesCannotBeWritten() throws IOException {
    CourseProject project = withShortTimeout().write("target/counterexamples", "a file");

    assertThat(project.check(REPLAY).out()).contains("Cannot write the diagram", "false positive");
  }
}
