// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.acceptance;

import static dev.hearsay.application.acceptance.RunningNodes.ORG;
import static dev.hearsay.application.acceptance.RunningNodes.config;
import static dev.hearsay.application.acceptance.RunningNodes.internal;

import dev.hearsay.application.node.Interest;
import dev.hearsay.application.service.GapPolicy;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.InMemoryChannelStore;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.TagRules;
import java.lang.reflect.Array;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Proxy;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Makes up arguments of any type that the API takes: ordinary ones, extreme ones and nulls. */
final class CarelessArguments {

  /** The channel in which the careless calls may do damage. */
  static final ChannelId PLAYGROUND = ChannelId.of("playground");

  private static final OrgId GUEST = new OrgId("Org2MSP");
  private static final Bytes LARGE = Bytes.wrap(new byte[70_000]);
  private static final int MAX_DEPTH = 6;

  /** What the callbacks throw. */
  static final class Planted extends Error {
    private static final long serialVersionUID = 1L;

    private final boolean isPrintable;

    Planted(boolean isPrintable) {
      super(null, null, false, false);
      this.isPrintable = isPrintable;
    }

    @Override
    public String getMessage() {
      if (!isPrintable) {
        throw new IllegalStateException("not even the message works");
      }
      return "planted";
    }
  }

  private final Random random;
  private final RunningNodes nodes;
  private final Supplier<GossipService> node;
  private final PkiId peer;

  CarelessArguments(Random random, RunningNodes nodes, Supplier<GossipService> node, PkiId peer) {
    this.random = random;
    this.nodes = nodes;
    this.node = node;
    this.peer = peer;
  }

  static ChannelConfig playground(long sequence) {
    return config(PLAYGROUND, sequence, GUEST);
  }

  /** Returns a block that the playground's members accept. */
  GossipMessage block(long number) {
    byte[] data = new byte[oneOf(10, 10, 200_000)];
    random.nextBytes(data);
    Bytes block = nodes.authority().newBlock(PLAYGROUND, number, Bytes.wrap(data));
    return inPlayground(new Content.DataMessage(new Content.Payload(number, block, List.of())));
  }

  static GossipMessage inPlayground(Content content) {
    return new GossipMessage(0, PLAYGROUND, TagRules.tagFor(content), content);
  }

  @Nullable Object of(Type type) {
    return random.nextInt(8) == 0 && !rawTypeOf(type).isPrimitive() ? null : present(type, 0);
  }

  private @Nullable Object part(Type type, int depth) {
    boolean isNull = depth > MAX_DEPTH || random.nextInt(30) == 0;
    return isNull && !rawTypeOf(type).isPrimitive() ? null : present(type, depth + 1);
  }

  private @Nullable Object present(Type type, int depth) {
    Class<?> raw = rawTypeOf(type);
    Object known = ofKnownType(raw);
    if (known != null) {
      return known;
    } else if (raw == List.class) {
      return elements(argumentOf(type), depth);
    } else if (raw == Map.class) {
      return Map.of();
    } else if (raw == Optional.class) {
      return Optional.ofNullable(part(argumentOf(type), depth));
    } else if (raw.isArray()) {
      Object[] none = (Object[]) Array.newInstance(raw.getComponentType(), 0);
      return elements(raw.getComponentType(), depth).toArray(none);
    } else if (raw.isEnum()) {
      return oneOf((Object[]) raw.getEnumConstants());
    } else if (raw.isSealed()) {
      return present(oneOf(raw.getPermittedSubclasses()), depth);
    } else if (raw.isRecord()) {
      return construct(raw, depth);
    } else if (raw.isInterface()) {
      return callback(raw);
    }
    throw new AssertionError("teach this class to make up a " + type);
  }

  private @Nullable Object ofKnownType(Class<?> type) {
    boolean isOrdinary = random.nextInt(3) > 0;
    return switch (type.getSimpleName()) {
      case "boolean" -> random.nextBoolean();
      case "ChannelStore" -> new InMemoryChannelStore();
      case "GapPolicy" -> oneOf(GapPolicy.waitForEveryBlock(), GapPolicy.startAt(-1));
      case "int" -> oneOf(0, 1, 1, 2, -1, Integer.MAX_VALUE, Integer.MIN_VALUE);
      case "long" -> oneOf(0L, 1L, 2L, 9L, -1L, -2L, Long.MAX_VALUE, Long.MIN_VALUE);
      case "String" -> oneOf("", "text", "\0\n\ud800", "x".repeat(70_000));
      case "Bytes" -> oneOf(Bytes.EMPTY, Bytes.utf8("bytes"), Bytes.utf8("bytes"), LARGE);
      case "Instant" -> oneOf(Instant.EPOCH, Instant.MIN, Instant.MAX);
      case "Duration" ->
          oneOf(
              Duration.ZERO,
              Duration.ofNanos(1),
              Duration.ofMillis(5),
              ChronoUnit.FOREVER.getDuration(),
              Duration.ofSeconds(Long.MIN_VALUE));
      case "ChannelId" ->
          isOrdinary
              ? PLAYGROUND
              : oneOf(
                  ChannelId.NONE,
                  ChannelId.of("../etc"),
                  new ChannelId(LARGE),
                  RunningNodes.UNKNOWN);
      case "PkiId" ->
          isOrdinary
              ? peer
              : oneOf(PkiId.NONE, node.get().selfMembershipInfo().pkiId(), new PkiId(LARGE));
      case "Endpoint" ->
          oneOf(
              Endpoint.NONE,
              internal("alice"),
              internal("bob"),
              internal("nobody"),
              new Endpoint("[:"));
      case "Envelope" -> Envelope.unsigned(oneOf(Bytes.EMPTY, LARGE));
      case "Class" ->
          oneOf(Content.DataMessage.class, Content.PrivateDataMessage.class, Content.class);
      case "OrgId" -> isOrdinary ? ORG : null;
      case "ChannelConfig" -> isOrdinary ? playground(random.nextInt(3)) : null;
      case "GossipMessage" ->
          isOrdinary
              ? block(oneOf(0L, 1L, 2L, 3L, 500L, -1L, Long.MAX_VALUE, Long.MIN_VALUE))
              : null;
      case "Interest" -> isOrdinary ? Interest.EVERYTHING : null;
      default -> null;
    };
  }

  private List<@Nullable Object> elements(Type type, int depth) {
    List<@Nullable Object> elements = new ArrayList<>();
    for (int i = random.nextInt(3); i > 0; i--) {
      elements.add(part(type, depth));
    }
    return elements;
  }

  /** Returns null if the record's constructor keeps rejecting the components. */
  private @Nullable Object construct(Class<?> record, int depth) {
    List<RecordComponent> components = List.of(record.getRecordComponents());
    for (int attempt = 0; attempt < 8 - depth; attempt++) {
      try {
        return record
            .getConstructor(
                components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new))
            .newInstance(
                components.stream().map(each -> part(each.getGenericType(), depth)).toArray());
      } catch (InvocationTargetException rejected) {
        // An application could not create this value either.
      } catch (ReflectiveOperationException inaccessible) {
        throw new LinkageError("cannot create " + record, inaccessible);
      }
    }
    return null;
  }

  /** Returns a predicate, consumer, listener or ledger that misbehaves in one way. */
  <T> T callback(Class<T> type) {
    int kind = random.nextInt(7);
    return type.cast(
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> {
              switch (kind) {
                case 0, 1 -> throw new Planted(kind == 0);
                case 2 -> Thread.currentThread().interrupt();
                case 3 ->
                    node.get()
                        .queuedMessages()
                        .toCompletableFuture()
                        .handle((any, failure) -> true)
                        .join();
                default -> {}
              }
              if (method.getReturnType() == Optional.class) {
                return kind == 4 ? null : Optional.of(LARGE);
              }
              return method.getReturnType() == boolean.class ? kind != 4 : null;
            }));
  }

  @SafeVarargs
  private <T> T oneOf(T... values) {
    return values[random.nextInt(values.length)];
  }

  private static Type argumentOf(Type type) {
    return ((ParameterizedType) type).getActualTypeArguments()[0];
  }

  private static Class<?> rawTypeOf(Type type) {
    return (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
  }
}
