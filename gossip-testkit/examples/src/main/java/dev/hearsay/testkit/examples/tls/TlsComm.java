// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.examples.tls;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.CommException;
import dev.hearsay.domain.port.ForwardingComm;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.port.TlsTrust;
import dev.hearsay.domain.provider.TlsCredentials;
import dev.hearsay.socket.StreamComm;
import dev.hearsay.socket.StreamSettings;
import dev.hearsay.socket.TcpTransport;
import java.util.List;

/** A {@link StreamComm} over {@link TcpTransport} that is configured with {@link TlsSettings}. */
public final class TlsComm extends ForwardingComm implements Comm, Comm.Resolver, TlsTrust {

  private final StreamComm comm;

  /**
   * Creates a transport without starting it.
   *
   * @param codec the codec for envelopes
   * @throws CommException if a certificate or key cannot be used; the message identifies the file
   */
  public TlsComm(TlsSettings settings, MessageCodec codec) {
    this(newTransport(settings, codec));
  }

  private TlsComm(StreamComm comm) {
    super(comm);
    this.comm = comm;
  }

  private static StreamComm newTransport(TlsSettings settings, MessageCodec codec) {
    TlsFiles files = settings.files();
    TlsCredentials tls =
        new TlsCredentials(
            files.certificate(), files.key(), files.certificate(), files.key(), files.roots());
    return new StreamComm(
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

  @InternalApi
  @Override
  public List<String> addressesOf(Endpoint name) {
    return comm.addressesOf(name);
  }

  @Override
  public void replaceTrusted(List<Bytes> certificates) {
    comm.replaceTrusted(certificates);
  }

  @Override
  public List<Bytes> configured() {
    return comm.configured();
  }
}
