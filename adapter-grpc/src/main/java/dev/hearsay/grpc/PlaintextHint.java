// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import static dev.hearsay.pki.FailureText.MAY_EXPECT_TLS;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientStreamTracer;
import io.grpc.ClientStreamTracer.StreamInfo;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;

/**
 * Explains why a connection without TLS has ended before HTTP/2 began. A TLS server closes such a
 * connection, or answers with an alert, and gRPC reports neither clearly.
 */
final class PlaintextHint implements ClientInterceptor {
  private final String hint;

  PlaintextHint(String remedy) {
    this.hint = remedy.isEmpty() ? MAY_EXPECT_TLS : MAY_EXPECT_TLS + "; " + remedy;
  }

  @Override
  public <Q, A> ClientCall<Q, A> interceptCall(
      MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
    SentHeaders headers = new SentHeaders();
    return new SimpleForwardingClientCall<>(
        next.newCall(method, options.withStreamTracerFactory(headers))) {
      @Override
      public void start(Listener<A> listener, Metadata metadata) {
        super.start(
            new SimpleForwardingClientCallListener<>(listener) {
              @Override
              public void onClose(Status status, Metadata trailers) {
                super.onClose(headers.wereSent ? status : explained(status), trailers);
              }
            },
            metadata);
      }
    };
  }

  private Status explained(Status status) {
    String text = StatusText.of(status);
    return text.contains("Network closed for unknown reason")
            || text.contains("First received frame was not SETTINGS")
            || text.contains("Connection reset")
        ? Status.UNAVAILABLE.withDescription("the connection was closed; " + hint)
        : status;
  }

  /** gRPC sends a call's headers only after the server's first frame. */
  private static final class SentHeaders extends ClientStreamTracer.Factory {
    private volatile boolean wereSent;

    @Override
    public ClientStreamTracer newClientStreamTracer(StreamInfo info, Metadata headers) {
      return new ClientStreamTracer() {
        @Override
        public void outboundHeaders() {
          wereSent = true;
        }
      };
    }
  }
}
