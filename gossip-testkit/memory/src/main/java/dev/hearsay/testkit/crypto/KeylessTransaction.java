// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.crypto;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.config.ConfigElement;
import dev.hearsay.domain.config.ConfigElements;
import dev.hearsay.domain.config.InvalidConfigException;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.port.BlockFormat.ConfigTransaction;
import dev.hearsay.domain.port.BlockFormat.SignedUpdate;
import dev.hearsay.domain.port.MessageCryptoService.SignedData;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The single transaction that a keyless configuration block contains. The transaction is plain
 * text, and each line consists of a tag and tab-separated fields. The first line holds the
 * creator's signature over all the other lines. Administrators sign the lines that make up the
 * configuration update.
 */
@InternalApi
public final class KeylessTransaction implements ConfigTransaction {

  private static final String CREATOR = "configuration by";
  private static final String SEQUENCE = "sequence";
  private static final String ELEMENT = "element";
  private static final String UPDATE = "update";
  private static final String READ = "read";
  private static final String WRITE = "write";
  private static final String SIGNATURE = "signature";
  private static final Bytes START = Bytes.utf8(CREATOR + "\t");

  private final ChannelId channel;
  private final List<String> lines;

  private KeylessTransaction(ChannelId channel, List<String> lines) {
    this.channel = channel;
    this.lines = lines;
  }

  // ---- writing

  /** Creates the transaction of a genesis block, which contains no update. */
  public static Bytes genesis(
      KeylessAuthority authority, ValidatedIdentity creator, KeylessConfig config) {
    return serialize(authority, creator, linesOf(config));
  }

  /**
   * Creates a transaction that changes the configuration.
   *
   * @param creator the signer of the transaction; the transaction is valid only if its creator is a
   *     channel member
   * @param signers the signers of the update; the update is authorized only if they include the
   *     required administrators
   */
  public static Bytes update(
      KeylessAuthority authority,
      ValidatedIdentity creator,
      KeylessConfig before,
      KeylessConfig after,
      List<ValidatedIdentity> signers) {
    List<String> update = new ArrayList<>(List.of(line(UPDATE, after.channel().name().toHex())));
    for (ConfigElement element : after.elements().all()) {
      boolean isSame = before.elements().find(element.name()).equals(Optional.of(element));
      update.add(line(isSame ? READ : WRITE, element));
    }
    List<String> body = new ArrayList<>(linesOf(after));
    body.addAll(update);
    signers.forEach(signer -> body.add(signatureLine(SIGNATURE, authority, signer, update)));
    return serialize(authority, creator, body);
  }

  private static List<String> linesOf(KeylessConfig config) {
    return Stream.concat(
            Stream.of(line(SEQUENCE, Long.toUnsignedString(config.sequence()))),
            config.elements().all().stream().map(element -> line(ELEMENT, element)))
        .toList();
  }

  private static Bytes serialize(
      KeylessAuthority authority, ValidatedIdentity creator, List<String> body) {
    String first = signatureLine(CREATOR, authority, creator, body);
    return join(Stream.concat(Stream.of(first), body.stream()).toList());
  }

  private static String signatureLine(
      String tag, KeylessAuthority authority, ValidatedIdentity signer, List<String> signed) {
    Bytes signature = authority.signature(signer.identity(), join(signed));
    return line(tag, signer.identity().serialized().toHex(), signature.toHex());
  }

  private static String line(String tag, ConfigElement element) {
    return line(
        tag,
        element.name(),
        element.group(),
        Long.toUnsignedString(element.version()),
        element.modPolicy(),
        String.join(",", element.members()),
        KeylessConfig.textOf(element));
  }

  private static String line(String tag, String... fields) {
    return tag + "\t" + String.join("\t", fields);
  }

  private static Bytes join(List<String> lines) {
    return Bytes.utf8(String.join("\n", lines));
  }

  // ---- reading

  /** Returns a block's transaction, or empty if the block does not contain a configuration. */
  static Optional<KeylessTransaction> in(KeylessBlock block) {
    Bytes data = block.data();
    return data.length() >= START.length() && data.slice(0, START.length()).equals(START)
        ? Optional.of(
            new KeylessTransaction(block.channel(), List.of(data.toUtf8().split("\n", -1))))
        : Optional.empty();
  }

  KeylessConfig config() {
    return new KeylessConfig(channel, sequence(), elements());
  }

  @Override
  public ChannelId channel() {
    return channel;
  }

  @Override
  public Optional<SignedData> signature() {
    try {
      return signatures(CREATOR, join(lines.subList(1, lines.size()))).stream().findFirst();
    } catch (InvalidConfigException malformed) {
      return Optional.empty();
    }
  }

  @Override
  public long sequence() {
    return read(SEQUENCE, fields -> Long.parseUnsignedLong(fields[1])).stream()
        .findFirst()
        .orElseThrow(() -> new InvalidConfigException("the sequence number is missing"));
  }

  @Override
  public ConfigElements elements() {
    return elementsOf(ELEMENT);
  }

  @Override
  public Optional<SignedUpdate> lastUpdate() {
    return read(UPDATE, fields -> new ChannelId(Bytes.hex(fields[1]))).stream()
        .findFirst()
        .map(target ->
            new SignedUpdate(
                target,
                elementsOf(READ),
                elementsOf(WRITE),
                signatures(SIGNATURE, join(tagged(UPDATE, READ, WRITE)))));
  }

  @Override
  public String mspId(String group) {
    return config().mspId(group);
  }

  private ConfigElements elementsOf(String tag) {
    return new ConfigElements(
        read(
            tag,
            fields ->
                new ConfigElement(
                    fields[1],
                    fields[2],
                    Long.parseUnsignedLong(fields[3]),
                    fields[4],
                    fields[5].isEmpty() ? List.of() : List.of(fields[5].split(",", -1)),
                    new KeylessConfig.Text(fields[6]))));
  }

  private List<SignedData> signatures(String tag, Bytes signed) {
    return read(
        tag,
        fields ->
            new SignedData(new PeerIdentity(Bytes.hex(fields[1])), signed, Bytes.hex(fields[2])));
  }

  private <T> List<T> read(String tag, Function<String[], T> parser) {
    try {
      return tagged(tag).stream().map(line -> parser.apply(line.split("\t", -1))).toList();
    } catch (IllegalArgumentException | IndexOutOfBoundsException malformed) {
      throw new InvalidConfigException("a line with the tag '" + tag + "' is malformed");
    }
  }

  private List<String> tagged(String... tags) {
    return lines.stream()
        .filter(line -> Stream.of(tags).anyMatch(tag -> line.startsWith(tag + "\t")))
        .toList();
  }
}
