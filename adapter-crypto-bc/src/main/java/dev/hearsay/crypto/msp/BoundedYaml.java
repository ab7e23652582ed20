// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.crypto.msp;

import dev.hearsay.domain.InternalApi;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.composer.Composer;
import org.snakeyaml.engine.v2.constructor.StandardConstructor;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.parser.Parser;
import org.snakeyaml.engine.v2.parser.ParserImpl;
import org.snakeyaml.engine.v2.resolver.ScalarResolver;
import org.snakeyaml.engine.v2.scanner.StreamReader;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/**
 * Loads a YAML document of limited size and depth. An alias counts as a copy of its anchor, so
 * callers can traverse or print the result without further checks.
 *
 * <p>The limits are checked against the parser's events, before the YAML library builds any objects
 * from those events. The library itself limits only the number of aliases. That is not sufficient,
 * because a few nested aliases can expand a small file exponentially.
 */
@InternalApi
public final class BoundedYaml implements Parser {
  /**
   * The maximum number of keys, values, lists, and sections. Fabric's {@code core.yaml} has about
   * 500.
   */
  private static final int MAX_NODES = 10_000;

  private static final int MAX_CHARACTERS = 2 << 20;
  private static final int MAX_DEPTH = 50;

  /**
   * The maximum length of a value tagged {@code !!int}. The YAML library takes quadratic time to
   * convert such a value.
   */
  private static final int MAX_DIGITS = 100;

  /** The expanded size of a node; a scalar has depth 0. */
  private record Size(int nodes, int characters, int depth) {}

  /**
   * A list or section whose end has not been read yet. It records the node and character counts at
   * the point where it started.
   */
  private final class OpenCollection {
    final CollectionStartEvent start;
    final String key;
    final int nodesBefore = nodes;
    final int charactersBefore = characters;
    int depth = 1;

    OpenCollection(CollectionStartEvent start, String key) {
      this.start = start;
      this.key = key;
    }
  }

  private final Parser parser;
  private final Consumer<String> anchorHolders;
  private final Deque<OpenCollection> open = new ArrayDeque<>();

  /** Contains only the anchors whose YAML nodes have been read completely. */
  private final Map<Anchor, Size> anchors = new HashMap<>();

  private String lastScalar = "";
  private int nodes;
  private int characters;

  private BoundedYaml(Parser parser, Consumer<String> anchorHolders) {
    this.parser = parser;
    this.anchorHolders = anchorHolders;
  }

  /**
   * Loads maps, lists, and strings. Values are kept as written, because the caller parses them
   * later. Only {@code null}, {@code ~}, and the merge key {@code <<} have a special meaning.
   *
   * @return the document, or null if it is empty
   * @throws YamlEngineException if the text is malformed or exceeds a limit
   */
  public static @Nullable Object load(String text) {
    return load(text, _ -> {});
  }

  /**
   * Works like {@link #load(String)}, and reports where anchors are defined.
   *
   * @param anchorHolders receives, for each anchor, the top-level key whose value defines it
   */
  public static @Nullable Object load(String text, Consumer<String> anchorHolders) {
    LoadSettings settings =
        LoadSettings.builder()
            .setAllowDuplicateKeys(false)
            .setMaxAliasesForCollections(MAX_NODES)
            // With a smaller buffer, the library copies a long value on every refill.
            .setBufferSize(text.length() + 1)
            .setSchema(new TextSchema())
            .build();
    Parser events =
        new BoundedYaml(new ParserImpl(settings, new StreamReader(settings, text)), anchorHolders);
    try {
      return new StandardConstructor(settings)
          .constructSingleDocument(new Composer(settings, events).getSingleNode());
    } catch (NumberFormatException e) {
      // The library lets this exception propagate if a code point is above 7FFFFFFF.
      throw new YamlEngineException("has an escape sequence that is out of range", e);
    }
  }

  @Override
  public boolean hasNext() {
    return parser.hasNext();
  }

  @Override
  public boolean checkEvent(Event.ID id) {
    return parser.checkEvent(id);
  }

  @Override
  public Event peekEvent() {
    return parser.peekEvent();
  }

  @Override
  public Event next() {
    Event event = parser.next();
    if (event instanceof NodeEvent n && n.getAnchor().isPresent() && !(n instanceof AliasEvent)) {
      var belowRoot = open.reversed().stream().skip(1).findFirst();
      anchorHolders.accept(belowRoot.map(section -> section.key).orElse(lastScalar));
    }
    switch (event) {
      case ScalarEvent scalar -> onScalar(scalar);
      case AliasEvent alias -> onAlias(alias.getAlias());
      case CollectionStartEvent start -> onStart(start);
      case CollectionEndEvent _ -> onEnd();
      default -> {}
    }
    return event;
  }

  private void onScalar(ScalarEvent scalar) {
    lastScalar = scalar.getValue();
    String tag = scalar.getTag().orElse("");
    if (tag.equals(Tag.INT.getValue()) && lastScalar.length() > MAX_DIGITS) {
      throw new YamlEngineException("has a number with more than " + MAX_DIGITS + " digits");
    }
    Size size = new Size(1, tag.length() + lastScalar.length(), 0);
    count(size);
    scalar.getAnchor().ifPresent(anchor -> anchors.put(anchor, size));
  }

  private void onAlias(Anchor anchor) {
    Size size = anchors.get(anchor);
    if (size != null) {
      count(size);
    } else {
      // The library itself reports anchors that are not defined at all.
      pathOfOpen(anchor)
          .ifPresent(path -> {
            throw new YamlEngineException(path + " contains itself");
          });
    }
  }

  private Optional<String> pathOfOpen(Anchor anchor) {
    StringBuilder path = new StringBuilder();
    for (OpenCollection collection : open.reversed()) {
      path.append(path.isEmpty() || collection.key.isEmpty() ? "" : ".").append(collection.key);
      if (collection.start.getAnchor().equals(Optional.of(anchor))) {
        return Optional.of(path.isEmpty() ? "the document" : path.toString());
      }
    }
    return Optional.empty();
  }

  private void onStart(CollectionStartEvent start) {
    boolean hasKey = !open.isEmpty() && open.getFirst().start instanceof MappingStartEvent;
    OpenCollection collection = new OpenCollection(start, hasKey ? lastScalar : "");
    count(new Size(1, start.getTag().orElse("").length(), 1));
    open.push(collection);
    start.getAnchor().ifPresent(anchors::remove);
  }

  private void onEnd() {
    OpenCollection ended = open.pop();
    Size size =
        new Size(nodes - ended.nodesBefore, characters - ended.charactersBefore, ended.depth);
    count(new Size(0, 0, ended.depth));
    // If the same anchor name was defined again inside the collection, that definition wins.
    ended.start.getAnchor().ifPresent(anchor -> anchors.putIfAbsent(anchor, size));
  }

  /** Adds a node to the innermost open collection. */
  private void count(Size size) {
    nodes += size.nodes();
    characters += size.characters();
    if (open.size() + size.depth() > MAX_DEPTH) {
      throw new YamlEngineException("is nested too deeply");
    }
    if (nodes > MAX_NODES) {
      throw tooLarge(MAX_NODES + " keys and values");
    }
    if (characters > MAX_CHARACTERS) {
      throw tooLarge(MAX_CHARACTERS + " characters");
    }
    OpenCollection parent = open.peek();
    if (parent != null) {
      parent.depth = Math.max(parent.depth, 1 + size.depth());
    }
  }

  private static YamlEngineException tooLarge(String limit) {
    return new YamlEngineException("has more than " + limit + ", counting each alias as a copy");
  }

  private static final class TextSchema extends CoreSchema {
    @Override
    public ScalarResolver getScalarResolver() {
      ScalarResolver core = super.getScalarResolver();
      return (text, implicit) -> {
        Tag tag = text.length() > "null".length() ? Tag.STR : core.resolve(text, implicit);
        return tag.equals(Tag.NULL) || tag.equals(Tag.MERGE) ? tag : Tag.STR;
      };
    }
  }
}
