// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.CommListener;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Records all calls. A busy link accepts one message and reports that it is not writable. */
final class RecordingComm implements Comm {

  /** One call of {@link Comm#ping}. */
  record Ping(long token, Endpoint endpoint) {}

  final Map<LinkId, Endpoint> dials = new LinkedHashMap<>();
  final Map<LinkId, Integer> requested = new LinkedHashMap<>();
  final Map<LinkId, List<Envelope>> written = new LinkedHashMap<>();
  final Map<LinkId, String> aborted = new LinkedHashMap<>();
  final Set<LinkId> finished = new LinkedHashSet<>();
  final Set<LinkId> busy = new LinkedHashSet<>();
  final List<Ping> pings = new ArrayList<>();
  final List<String> calls = new ArrayList<>();
  private @Nullable Comm network;

  /** Passes all further calls on to {@code network}, too. */
  void forwardTo(Comm network) {
    this.network = network;
  }

  private void forward(Consumer<Comm> call) {
    if (network != null) {
      call.accept(network);
    }
  }

  @Override
  public void start(CommListener listener) {}

  @Override
  public void dial(LinkId link, Endpoint endpoint) {
    calls.add("dial " + link + " " + endpoint);
    dials.put(link, endpoint);
    forward(target -> target.dial(link, endpoint));
  }

  @Override
  public void request(LinkId link, int messages) {
    calls.add("request " + link + " " + messages);
    requested.merge(link, messages, Integer::sum);
    forward(target -> target.request(link, messages));
  }

  @Override
  public boolean write(LinkId link, Envelope envelope) {
    calls.add("write " + link + " " + envelope.payload());
    written.computeIfAbsent(link, l -> new ArrayList<>()).add(envelope);
    return !busy.contains(link) && (network == null || network.write(link, envelope));
  }

  @Override
  public void finish(LinkId link) {
    calls.add("finish " + link);
    finished.add(link);
    forward(target -> target.finish(link));
  }

  @Override
  public void abort(LinkId link, String reason) {
    calls.add("abort " + link + " " + reason);
    aborted.put(link, reason);
    forward(target -> target.abort(link, reason));
  }

  @Override
  public void ping(long token, Endpoint endpoint) {
    calls.add("ping " + endpoint);
    pings.add(new Ping(token, endpoint));
  }

  @Override
  public void close() {}

  @Override
  public int maxMessageBytes() {
    return 100 << 20;
  }

  @Override
  public Optional<Resolver> resolver() {
    return Optional.empty();
  }

  /** The messages that were written to a link, the handshake first. */
  List<Envelope> written(LinkId link) {
    return written.getOrDefault(link, List.of());
  }

  /** The number of messages that were requested on a link. */
  int requested(LinkId link) {
    return requested.getOrDefault(link, 0);
  }
}
