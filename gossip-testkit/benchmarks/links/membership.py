# SPDX-License-Identifier: Apache-2.0
"""Measures what discovery and channel state cost, and how soon all nodes learn that a member has come or gone."""
import time
from statistics import mean

from processes import now

SETTLE_SECONDS = 15  # A node's heartbeats include its certificate for the first 10 s.
POLL_SECONDS = 0.1


class MembershipTrial:
    def __init__(self, testbed, workload):
        self.testbed, self.workload, self.scenario = testbed, workload, testbed.scenario

    def run(self, _size):
        self.testbed.start(self.workload.transactions_per_block)
        if self.scenario.block_interval:
            self.testbed.order(self.workload.file, 10 ** 9, self.scenario.block_interval)  # until the trial ends
        time.sleep(SETTLE_SECONDS)
        result = {"bytesPerSecond": self._traffic()}
        return result | self._changes() if self.scenario.late else result

    def _traffic(self):
        begin, before = now(), [node.sent_bytes() for node in self.testbed.nodes]
        time.sleep(self.scenario.seconds)
        return mean(node.sent_bytes() - old for node, old in zip(self.testbed.nodes, before)) / (now() - begin)

    def _changes(self):
        testbed, count = self.testbed, self.scenario.nodes
        testbed.start_nodes([count])
        if not testbed.contender.is_fabric(count):
            testbed.wait("the new node to start", lambda: "serving at" in testbed.nodes[count].output(), 0.02)
        join = self._time_until(observers=count, list_peers=count)
        time.sleep(SETTLE_SECONDS)
        testbed.stop(count)
        stop = self._time_until(observers=count, list_peers=count - 1)
        testbed.nodes[count - 1].freeze()
        freeze = self._time_until(observers=count - 1, list_peers=count - 2)
        return {"joinSeconds": join, "stopSeconds": stop, "freezeSeconds": freeze}

    def _time_until(self, observers, list_peers):
        begin = now()
        for node in range(observers):
            self.testbed.wait(f"node {node} to list {list_peers} peers",
                              lambda: self.testbed.peers_known(node) == list_peers, POLL_SECONDS)
        return now() - begin
