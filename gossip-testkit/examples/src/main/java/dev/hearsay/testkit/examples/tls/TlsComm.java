// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.examples.tls;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.CommException;
import dev.hearsay.domain.port.CommListener;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.port.TlsTrust;
import dev.hearsay.domain.provider.TlsCredentials;
import dev.hearsay.socket.StreamComm;
import dev.hearsay.socket.StreamSettings;
import dev.hearsay.socket.TcpTransport;
import java.util.List;

/** A {@link StreamComm} over {@link TcpTransport} that is configured with {@link TlsSettings}. */
public final class TlsComm implements Comm, Comm.Resolver, TlsTrust {

  private final StreamComm comm;

  /**
   * Creates a transport without starting it.
   *
   * @param codec the codec for envelopes
   * @throws CommException if a certificate or key cannot be used; the message identifies the file
   */
  public TlsComm(TlsSettings settings, MessageCodec codec) {
    TlsFiles files = settings.files();
    TlsCredentials tls =
        new TlsCredentials(
            files.certificate(), files.key(), files.certificate(), files.key(), files.roots());
    this.comm =
        new StreamComm(
            new TcpTransport(), settings.host(), settings.port(), tls, codec, convert(settings));
  }

  private static StreamSettings convert(TlsSettings settings) {
    TlsLimits limits = settings.limits();
    return StreamSettings.defaults()
        .with(values -> {
          values.messageBytes = limits.messageBytes();
          values.firstMessageBytes = limits.firstMessageBytes();
          values.unsentBytes = limits.unsentBytes();
          values.connections = limits.connections();
          values.connectionsPerAddress = limits.connectionsPerAddress();
          values.openTimeout = settings.timeouts().establishment();
          values.closeTimeout = settings.timeouts().ending();
          values.tlsVersions = settings.versions();
        });
  }

  /**
   * Returns the port on which this transport listens.
   *
   * @throws IllegalStateException if the transport has not been started
   */
  public int port() {
    return comm.port();
  }

  @Override
  public void start(CommListener listener) {
    comm.start(listener);
  }

  @InternalApi
  @Override
  public List<String> addressesOf(Endpoint name) {
    return comm.addressesOf(name);
  }

  @Override
  public void dial(LinkId link, Endpoint endpoint) {
    comm.dial(link, endpoint);
  }

  @Override
  public void request(LinkId link, int messages) {
    comm.request(link, messages);
  }

  @Override
  public boolean write(LinkId link, Envelope envelope) {
    return comm.write(link, envelope);
  }

  @Override
  public int maxMessageBytes() {
    return comm.maxMessageBytes();
  }

  @Override
  public void finish(LinkId link) {
    comm.finish(link);
  }

  @Override
  public void abort(LinkId link, String reason) {
    comm.abort(link, reason);
  }

  @Override
  public void ping(long token, Endpoint endpoint) {
    comm.ping(token, endpoint);
  }

  @Override
  public void replaceTrusted(List<Bytes> certificates) {
    comm.replaceTrusted(certificates);
  }

  @Override
  public List<Bytes> configured() {
    return comm.configured();
  }

  @Override
  public void close() {
    comm.close();
  }
}
