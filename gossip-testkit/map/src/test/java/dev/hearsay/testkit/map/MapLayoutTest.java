// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.map;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@WithChromium
class MapLayoutTest {
  private static SampleServer server;
  private static Chromium page;

  @BeforeAll
  static void start() throws IOException {
    server = new SampleServer();
    server.show(SampleNetwork.live(2, 1));
    page = new Chromium();
    page.open(server.address());
  }

  @AfterAll
  static void stop() throws IOException {
    page.close();
    server.close();
  }

  /** What is wrong with the places of up to 120 nodes on maps of several sizes. */
  private static @Nullable Object problems(String check) {
    return page.evaluate(
        """
        (async () => {
          const { labelBox, layout } = await import('/map/layout.js');
          const widthOf = (text) => 7 * text.length;
          const problems = [];
          for (const [width, height, wanted] of [[816, 700, 2], [816, 560, 2], [370, 390, 2], [1400, 900, 2],
              [816, 560, 3], [420, 480, 3], [370, 480, 3]]) {
            for (let count = 1; count <= 120; count++) {
              const nodes = Array.from({ length: count }, (_, i) => ({
                id: `${i}`, name: `peer${i}.org${i %% 3}`, organization: `Org${i %% 3}MSP`,
              }));
              const { labels, lines, places, radius, spacing } = layout(nodes, width, height, widthOf, wanted);
              const boxes = nodes.map(({ id, name }) => labelBox(places.get(id), radius, widthOf(name), lines));
              if (%s) {
                problems.push(`${count} nodes on ${width} x ${height}, labels ${labels}`);
              }
            }
          }
          return problems;
        })()
        """
            .formatted(check));
  }

  @Test
  void labelsBesideTheirNodesAreWithinTheMapAndDoNotOverlap() {
    assertThat(
            problems(
                """
                labels === 'beside' && boxes.some((a, i) =>
                    a.left < 0 || a.right > width || a.top < 0 || a.bottom > height
                    || boxes.slice(i + 1).some((b) => a.left < b.right && b.left < a.right
                        && a.top < b.bottom && b.top < a.bottom))
                """))
        .isEqualTo(List.of());
  }

  @Test
  void nodesDoNotOverlapAndFewOnesAlwaysHaveLabels() {
    assertThat(problems("count > 1 && 2 * radius > spacing || count <= 10 && labels !== 'beside'"))
        .isEqualTo(List.of());
  }

  @Test
  void longNamesOfDifferentNodesAreShortAndDiffer() {
    assertThat(
            page.evaluate(
                """
                (async () => {
                  const { shortNames } = await import('/map/names.js');
                  const names = ['manufacturing.europe', 'manufacturing.asia', 'sales.europe'].flatMap((unit) =>
                    ['peer0', 'peer1'].flatMap((peer) =>
                      [7051, 8051].map((port) => `${peer}.${unit}.example.com:${port}`)));
                  const pods = [0, 1].map((i) => `hearsay-manufacturing-europe-peer-${i}`);
                  const endings = [0, 1].map((i) => `${'a'.repeat(5000)}${i}`);
                  const fitting = ['peer0.org1', 'peer1.org1'];
                  return [names, pods, endings, fitting].flatMap((all) => {
                    const short = shortNames(all, 22);
                    return [new Set(short).size === all.length, short.every((name) => name.length < 46)];
                  }).concat(shortNames(fitting, 22));
                })()
                """))
        .isEqualTo(
            List.of(true, true, true, true, true, true, true, true, "peer0.org1", "peer1.org1"));
  }

  /** Evaluates an expression with {@code draw}, which draws named nodes on a new canvas. */
  private static @Nullable Object withDrawing(String expression) {
    return page.evaluate(
        """
        (async () => {
          const { Picture } = await import('/map/picture.js');
          const { stateOf } = await import('/map/state.js');
          const { Spread } = await import('/map/spread.js');
          const draw = (names, style) => {
            const canvas = document.body.appendChild(document.createElement('canvas'));
            canvas.style = `position: fixed; ${style}`;
            const picture = new Picture(canvas);
            const { context } = picture.pen;
            const labels = [];
            context.fillText = (text) => text && labels.push({ text, scale: context.getTransform().a });
            const nodes = names.map((name, i) => ({ id: `${i}`, name, organization: /org\\d+/.exec(name)[0] }));
            const views = nodes.map(({ id }) => ({ node: id, alive: [], dead: [], links: [], heights: {} }));
            picture.draw({ state: stateOf({ nodes, views }), spread: new Spread(), faulty: new Set(),
                notes: new Map(nodes.map(({ id }) => [id, []])), noteLines: 2 });
            canvas.remove();
            return { picture, labels };
          };
          return %s;
        })()
        """
            .formatted(expression));
  }

  @Test
  void labelsAndThePlacesOfNodesScaleWithTheFontSizeOfTheCanvas() {
    assertThat(
            withDrawing(
                """
                ['width: 400px; height: 300px', 'width: 800px; height: 600px; font-size: 24px'].map((style, i) => {
                  const { picture, labels } = draw(['org1-peer0'], style);
                  return `${labels[0].scale}, node ${picture.nodeAt(200 * (i + 1), 76 * (i + 1))}`;
                })
                """))
        .isEqualTo(List.of("1, node 0", "2, node 0"));
  }

  /** The sizes are those of two maps side by side on a projector. */
  @ParameterizedTest
  @CsvSource({
    "1, 338, p0 p1 p2 p3 p4 p5 p6 p7",
    "1, 210, p0 p1 p2 p3 p4 p5 p6 p7",
    "2, 210, o1-p0 o1-p1 o1-p2 o1-p3 o2-p0 o2-p1 o2-p2 o2-p3"
  })
  void smallMapsHaveShortNamesThatDifferAcrossOrganizations(int orgs, int height, String labels) {
    assertThat(
            withDrawing(
                """
                draw([...Array(8).keys()].map((i) => `org${1 + i %% %s}-peer${Math.floor(i / %s)}`),
                    'width: 292px; height: %spx').labels.map(({ text }) => text).join(' ')
                """
                    .formatted(orgs, orgs, height)))
        .isEqualTo(labels);
  }

  @ParameterizedTest
  @CsvSource({
    "peer0.sales.example.com peer0.supply.example.com peer10.sales.example.com, p0.sa p0.su p10.sa",
    "org1-peer0, org1-peer0",
    "a a-a, a a-a"
  })
  void initialsAreAsLongAsNeededToTellNodesApart(String names, String labels) {
    assertThat(
            page.evaluate(
                "import('/map/names.js').then(({ initials }) => initials('%s'.split(' ')).join(' '))"
                    .formatted(names)))
        .isEqualTo(labels);
  }
}
