// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.it;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.Cli;
import dev.hearsay.bootstrap.Repository;
import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.crypto.generate.GeneratedNetwork.Member;
import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.Sha256;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Content.Payload;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.PullType;
import dev.hearsay.fixtures.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows {@code docs/protocol/implement-a-node.md} with a {@link NewcomerNode}, against a real
 * node on free ports. As in the tutorial, a code block marked "first" belongs to the node's
 * terminal.
 */
class ImplementANodePageTest {
  private static final String PAGE = Repository.read("docs/protocol/implement-a-node.md");
  private static final Pattern BLOCK = Pattern.compile("(?ms)^```([^\\n]+)\\n(.+?)^```$");
  private static final Pattern PORT = Pattern.compile("\\b(?:7051|7061|9444)\\b");
  private static final Pattern READERS_FILE = Pattern.compile("^crypto.*|mychannel\\.block");

  @TempDir private Path directory;
  private final Map<String, Integer> ports =
      Map.of("7051", TestPorts.next(), "7061", TestPorts.next(), "9444", TestPorts.next());
  private final List<MatchResult> remaining =
      new ArrayList<>(BLOCK.matcher(withFreePorts(PAGE)).results().toList());

  @Test
  void pageIsShort() {
    assertThat(PAGE.split("\\s+", -1)).hasSizeLessThanOrEqualTo(900);
  }

  @Test
  @Tag("slow")
  @Timeout(600)
  void everyCheckpointPrintsTheQuotedOutput() throws IOException {
    for (String command : next("sh").lines().toList()) {
      run(command);
    }
    try (ChildProcess hearsay = Cli.process().arguments(arguments(next("sh first"))).start()) {
      hearsay.awaitOutput("serving at");
      assertThat(matches(next("text first"), hearsay.output())).as(hearsay.output()).isTrue();

      try (NewcomerNode node = start(1)) {
        expectCommandOutput(node);
        node.join();
        expectCommandOutput(node);
        exchangeIdentities(node);
        node.publishHeight(1);
        expectCommandOutput(node);
        run(next("sh"));
        expectBlock(node, hearsay, node.receive(Content.DataMessage.class).payload());
      }
      run(next("sh"));
      try (NewcomerNode node = start(2)) {
        node.join();
        node.publishHeight(2);
        node.answerUntil("height 2", () -> run("./hearsay members").contains("mychannel 2"));
        expectBlock(node, hearsay, pull(node));
        assertThat(transfer(node, 2, 10)).isEqualTo(numbers(2, 10));
        node.publishHeight(22);
        expectCommandOutput(node);

        var hello = new Content.GossipHello(9, Bytes.EMPTY, PullType.IDENTITY);
        node.send(
            new GossipMessage(0, ChannelId.NONE, dev.hearsay.domain.message.Tag.UNDEFINED, hello));
        expectCommandOutput(node);

        // The mistakes that Hearsay forgives.
        assertThat(transfer(node, 2, 21)).isEqualTo(numbers(2, 12));
        try (NewcomerNode second = start(3)) {
          assertThat(transfer(second, 2, 2)).containsExactly(2L);
        }
      }
    }
    assertThat(remaining).map(MatchResult::group).as("unchecked code blocks").isEmpty();
  }

  private NewcomerNode start(long incarnation) {
    Path peer = directory.resolve("crypto/peerOrganizations/org1/peers/peer1.org1");
    SigningPeer keys =
        SigningPeer.of(
            new Member("peer1.org1", peer.resolve("msp"), peer.resolve("tls")),
            "Org1MSP",
            SignatureProvider.select(ProviderPreference.AUTO),
            Instant.now());
    return new NewcomerNode(
        keys, Endpoint.of("localhost", port("7061")), port("7051"), incarnation);
  }

  private void exchangeIdentities(NewcomerNode node) {
    node.receive(Content.DataRequest.class);
    node.answerUntil(
        "both identities",
        () -> {
          node.send(GossipMessage.of(new Content.GossipHello(5, Bytes.EMPTY, PullType.IDENTITY)));
          return node.receive(Content.DataDigest.class).digests().size() == 2;
        });
    expectCommandOutput(node);
  }

  /** Checks which blocks are offered, and returns the newest one. */
  private static Payload pull(NewcomerNode node) {
    node.sendInChannel(0, new Content.GossipHello(6, Bytes.EMPTY, PullType.BLOCK));
    List<Bytes> digests = node.receive(Content.DataDigest.class).digests();
    assertThat(digests)
        .map(digest -> Long.valueOf(digest.toUtf8()))
        .containsExactlyInAnyOrderElementsOf(numbers(11, 21));
    node.sendInChannel(0, new Content.DataRequest(6, List.of(Bytes.utf8("21")), PullType.BLOCK));
    Envelope item = node.receive(Content.DataUpdate.class).data().getFirst();
    return ((Content.DataMessage) NewcomerNode.decode(item).content()).payload();
  }

  private static List<Long> transfer(NewcomerNode node, long first, long last) {
    node.sendInChannel(8, new Content.RemoteStateRequest(first, last));
    return node.receive(Content.RemoteStateResponse.class).payloads().stream()
        .map(Payload::number)
        .toList();
  }

  private static List<Long> numbers(long first, long last) {
    return LongStream.rangeClosed(first, last).boxed().toList();
  }

  private void expectBlock(NewcomerNode node, ChildProcess hearsay, Payload block) {
    expect(node, next("text first"), hearsay::output);
    assertThat(hearsay.output())
        .contains("#" + block.number() + " " + headerHash(block).substring(0, 16));
  }

  /** Follows identities §7.1 for a block whose number is between 1 and 127. */
  private static String headerHash(Payload block) {
    // The header is the first field, and each of its two hashes follows a tag and a length.
    String previous = block.block().slice(6, 32).toHex();
    String data = block.block().slice(40, 32).toHex();
    String der =
        String.format(Locale.ROOT, "30470201%02x0420%s0420%s", block.number(), previous, data);
    return HexFormat.of().formatHex(Sha256.digest().digest(Bytes.hex(der).toArray()));
  }

  private void expectCommandOutput(NewcomerNode node) {
    String command = next("sh");
    expect(node, next("text"), () -> run(command));
  }

  // ---- the page's code blocks

  private String next(String language) {
    MatchResult block = remaining.removeFirst();
    assertThat(block.group(1)).isEqualTo(language);
    return block.group(2).strip();
  }

  private static void expect(NewcomerNode node, String quoted, Callable<String> output) {
    node.answerUntil(quoted, () -> matches(quoted, output.call()));
  }

  /** Returns whether every quoted line is in the output, where "…" stands for any text. */
  private static boolean matches(String quoted, String output) {
    List<String> lines = masked(output).toList();
    return masked(quoted).allMatch(quote -> lines.stream().anyMatch(line -> fits(quote, line)));
  }

  private static boolean fits(String quote, String line) {
    int gap = quote.indexOf('…');
    return gap < 0
        ? line.equals(quote)
        : line.startsWith(quote.substring(0, gap)) && line.endsWith(quote.substring(gap + 1));
  }

  /** Replaces everything that differs between runs. */
  private static Stream<String> masked(String text) {
    return text.lines()
        .map(line ->
            line.strip()
                .replaceAll(" +", " ")
                .replaceAll("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z", "TIME")
                .replaceAll("\\b[0-9a-f]{12,16}\\b", "ID")
                .replaceAll("\\b2\\d{3} bytes", "SIZE"));
  }

  /** Runs a command in this JVM, and returns its output. */
  private String run(String command) throws IOException {
    List<String> arguments = arguments(command);
    if (command.startsWith("cp ")) {
      String configuration = withFreePorts(Repository.read(arguments.getFirst()));
      Files.writeString(Path.of(arguments.getLast()), configuration);
      return "";
    }
    if (!List.of("crypto", "channel").contains(arguments.getFirst())) {
      arguments.add("--admin=127.0.0.1:" + port("9444"));
    }
    return Cli.run(arguments).expectSuccess();
  }

  /** Returns a command's arguments, with the reader's files moved to the temporary directory. */
  private List<String> arguments(String command) {
    List<String> words = new ArrayList<>(List.of(command.split(" ", -1)));
    words.removeFirst();
    // The first word is the subcommand, which can be "crypto" too.
    words
        .subList(1, words.size())
        .replaceAll(word ->
            READERS_FILE
                .matcher(word)
                .replaceFirst(
                    file -> Matcher.quoteReplacement(directory.resolve(file.group()).toString())));
    return words;
  }

  private String withFreePorts(String text) {
    return PORT.matcher(text).replaceAll(found -> String.valueOf(port(found.group())));
  }

  private int port(String documented) {
    return requireNonNull(ports.get(documented));
  }
}
