// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.PkiId;
import dev.hearsay.http.map.ObservationJson;
import dev.hearsay.http.report.EventFeed;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class EventStreamTest {
  /** Much more than it takes, and less than a second comment after ten seconds each. */
  private static final int SOON_SECONDS = 15;

  @Test
  void streamEndsSoonAfterItsClientHasGone() throws IOException, InterruptedException {
    EventStream stream = new EventStream(new EventFeed(10), new ObservationJson(PkiId::toString));
    CountDownLatch ended = new CountDownLatch(1);
    try (MapServer server =
        MapServer.start(
            0,
            Map.of(
                "/events",
                exchange -> {
                  try {
                    stream.handle(exchange);
                  } finally {
                    ended.countDown();
                  }
                }))) {
      try (Socket client =
          new Socket(InetAddress.getLoopbackAddress(), URI.create(server.url()).getPort())) {
        client
            .getOutputStream()
            .write(
                "GET /events HTTP/1.1\r\nHost: localhost\r\n\r\n"
                    .getBytes(StandardCharsets.US_ASCII));
        assertThat(client.getInputStream().read()).isPositive();
      }

      assertThat(ended.await(SOON_SECONDS, TimeUnit.SECONDS)).isTrue();
    }
  }
}
