// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.bootstrap.lab.BcCryptoSource;
import dev.hearsay.bootstrap.lab.GrpcLinks;
import dev.hearsay.bootstrap.lab.LocalWiring;
import dev.hearsay.http.map.Observation;
import dev.hearsay.http.report.EventFeed;
import dev.hearsay.testkit.lab.network.LocalNetwork;
import dev.hearsay.testkit.lab.network.NetworkPlan;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the demo's network reports to the live map. */
@Tag("slow")
class DemoMapTest {

  @Test
  void pauseIsInTheStateAndInTheEvents() {
    EventFeed feed = new EventFeed(10_000);
    NetworkPlan plan = NetworkPlan.uniform(1, 2, NodeSettings.defaults());
    var wiring = new LocalWiring(new GrpcLinks(), new BcCryptoSource());
    try (LocalNetwork network = new LocalNetwork(plan, wiring, _ -> List.of(), feed)) {
      long _ = network.start();

      network.pause("peer1.org1");
      var views = network.observed().report().views();
      network.resume("peer1.org1");

      assertThat(views).extracting(view -> view.get("paused")).containsExactly(false, true);
      assertThat(feed.after(0, 10_000))
          .extracting(Observation::subject)
          .containsSubsequence(new Observation.Paused(true), new Observation.Paused(false));
    }
  }
}
