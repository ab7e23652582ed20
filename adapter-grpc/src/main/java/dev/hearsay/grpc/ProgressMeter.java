// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.grpc;

import dev.hearsay.domain.time.Progress;
import io.grpc.CallOptions;
import io.grpc.ClientStreamTracer;
import io.grpc.Metadata;
import java.util.function.IntConsumer;

/**
 * A meter that reports the progress of the large messages on one stream. gRPC delivers only
 * complete messages to a call's listener, but it reports each chunk of a requested message to the
 * stream's tracers. Only one thread calls this class at a time.
 */
final class ProgressMeter extends ClientStreamTracer {

  private final IntConsumer listener;
  private long unreported;

  ProgressMeter(IntConsumer listener) {
    this.listener = listener;
  }

  /** Returns options for a call whose responses are metered. */
  static CallOptions addTo(CallOptions options, IntConsumer listener) {
    return options.withStreamTracerFactory(
        new ClientStreamTracer.Factory() {
          @Override
          public ClientStreamTracer newClientStreamTracer(StreamInfo info, Metadata headers) {
            return new ProgressMeter(listener);
          }
        });
  }

  @Override
  public void inboundMessage(int number) {
    unreported = 0;
  }

  @Override
  public void inboundWireSize(long bytes) {
    unreported += bytes;
    if (unreported >= Progress.STEP_BYTES) {
      listener.accept(Math.toIntExact(unreported));
      unreported = 0;
    }
  }
}
