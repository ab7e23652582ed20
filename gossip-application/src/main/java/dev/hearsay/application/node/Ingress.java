// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.connection.Rejections;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.CommListener;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.LinkEnd;
import dev.hearsay.domain.port.LinkInfo;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.port.TlsFailure;
import java.util.function.Consumer;

/**
 * Converts transport events into node inputs. Messages are decoded here, on the transport's
 * threads.
 */
@InternalApi
public final class Ingress implements CommListener {

  private final MessageCodec codec;
  private final Consumer<? super Input> inputs;
  private final Rejections rejections;
  private final Consumer<String> deliverCalls;
  private final Consumer<String> acceptFailures;

  /**
   * Creates a listener for one node's transport.
   *
   * @param inputs receives the inputs; must not block
   * @param metrics receives reports of connections that the transport rejects; these reports bypass
   *     the input queue so that a flood of rejected connections cannot fill it
   */
  public Ingress(MessageCodec codec, Consumer<? super Input> inputs, GossipMetrics metrics) {
    this(codec, inputs, metrics, remoteHost -> {}, detail -> {});
  }

  /**
   * Creates a listener that also reports the remote host of each Deliver call, and each failure to
   * accept connections.
   */
  public Ingress(
      MessageCodec codec,
      Consumer<? super Input> inputs,
      GossipMetrics metrics,
      Consumer<String> deliverCalls,
      Consumer<String> acceptFailures) {
    this.acceptFailures = acceptFailures;
    this.deliverCalls = deliverCalls;
    this.codec = codec;
    this.inputs = inputs;
    this.rejections = new Rejections(metrics);
  }

  @Override
  public void linkUp(LinkId link, LinkInfo info) {
    inputs.accept(new Input.LinkUp(link, info));
  }

  @Override
  public void received(LinkId link, Envelope envelope) {
    inputs.accept(new Input.Received(link, codec.decode(envelope), envelope.weight()));
  }

  @Override
  public void receiving(LinkId link, int bytes) {
    inputs.accept(new Input.Receiving(link, bytes));
  }

  @Override
  public void writable(LinkId link) {
    inputs.accept(new Input.Writable(link));
  }

  /** Does nothing, because the detail of {@link #linkDown} describes the failure for the log. */
  @Override
  public void tlsFailed(LinkId link, TlsFailure cause) {}

  @Override
  public void linkDown(LinkId link, LinkEnd cause, String detail) {
    inputs.accept(new Input.LinkDown(link, cause, detail));
  }

  @Override
  public void pinged(long token, boolean answered, String detail) {
    inputs.accept(new Input.Pinged(token, answered, detail));
  }

  @Override
  public void refused(Rejection reason, String remoteHost, String detail) {
    rejections.add(reason, remoteHost, detail);
  }

  @Override
  public void deliverCalled(String remoteHost) {
    deliverCalls.accept(remoteHost);
  }

  @Override
  public void acceptFailed(String detail) {
    acceptFailures.accept(detail);
  }
}
