# SPDX-License-Identifier: Apache-2.0
"""Injects one fault after another into a stream of blocks, and measures how long each fault delays them."""
import contextlib
import math
import os
import time

from processes import now, progress
from trial import WARMUP_INTERVAL

STABLE_SECONDS = 5  # Fabric's interval between leadership declarations
ELECTION_TIMEOUT_SECONDS = 60


class FaultTrial:
    def __init__(self, testbed, workload):
        self.testbed, self.workload, self.scenario = testbed, workload, testbed.scenario
        self.running = list(range(self.scenario.nodes))

    def run(self, size):
        testbed, workload, interval = self.testbed, self.workload, self.scenario.interval(size)
        testbed.start(workload.transactions_per_block)
        self._leader()
        testbed.order(workload.warmup_file, workload.warmup_blocks, WARMUP_INTERVAL)
        testbed.order(workload.file, 10 ** 9, interval)  # The stream lasts until the trial ends.
        self._settle(workload.warmup_blocks)
        results = {}
        for fault in self.scenario.faults:
            results[fault] = self._measure(fault, interval)
            progress(f"  {fault}: {results[fault]['longestSeconds']:.2f} s")
        testbed.save_metrics(self.running)
        return {"faults": results, "peakMB": [testbed.nodes[node].peak_mb() for node in self.running]}

    def _measure(self, fault, interval):
        nodes, orderer, leader = self.testbed.nodes, self.testbed.orderer, self._leader()
        # Start shortly before a block is cut, so that this block waits for almost the whole outage.
        previous = max(orderer.blocks) + 1
        self.testbed.wait(f"the orderer to cut block {previous}", lambda: previous in orderer.blocks)
        time.sleep(max(0, orderer.blocks[previous] + 0.8 * interval - now()))
        with contextlib.ExitStack() as repairs:
            begin, first, sent = now(), max(orderer.blocks) + 1, orderer.sent_bytes()
            absent = self._inject(fault, leader, repairs.enter_context)
            cpu, end = self._cpu_seconds(), begin + self.scenario.duration(fault)
            self.testbed.wait(f"the end of '{fault}'", lambda: now() >= end and first in orderer.blocks, 0.05)
            sent, numbers = orderer.sent_bytes() - sent, range(first, max(orderer.blocks) + 1)
            cores, load_average = (self._cpu_seconds() - cpu) / (now() - begin), os.getloadavg()[0]
        leaders = self._settle(numbers[-1])
        # A node that skipped a block has an infinite delay.
        delays = {node: max(nodes[node].blocks.get(number, math.inf) - orderer.blocks[number] for number in numbers)
                  for node in self.running if node not in absent}
        return {"longestSeconds": max(delays.values()), "longestSecondsOfEachNode": delays,
                "leaderBefore": leader, "leadersAfter": leaders,
                "ordererBytes": sent, "ordererCopies": sent / len(numbers) / self.workload.block_bytes,
                "begin": begin, "end": end, "settled": now(), "cores": cores, "loadAverage": load_average}

    def _inject(self, fault, leader, apply):
        """Starts a fault, and returns the nodes that it freezes or takes offline."""
        nodes, network, orderer = self.testbed.nodes, self.testbed.network, self.scenario.orderer_host
        third = [node for node in self.running if node != leader][-max(1, len(nodes) // 3):]
        follower = third[-1]
        match fault:
            case "loss":
                for node in self.running:
                    apply(network.lossy(node, percent=5))
            case "freeze" | "freeze-leader":
                frozen = third if fault == "freeze" else [leader]
                for node in frozen:
                    apply(nodes[node].frozen())
                return frozen
            case "cut":
                apply(network.separated(leader, third))
            case "offline":
                apply(network.separated(follower, {orderer, *self.running} - {follower}))
                return [follower]
            case "throttle":
                apply(network.throttled(follower, self.scenario.rate / 100))
            case "starve-leader":
                apply(network.separated(leader, [orderer]))
            case "kill-leader":
                self.testbed.kill(leader)
                self.running.remove(leader)
        return []

    def _leaders(self):
        return [node for node in self.running if self.testbed.gauge(node, "gossip_leader_election_leader")]

    def _leader(self):
        """Waits for a single leader. With direct delivery, the first node suffers the leader's faults."""
        if self.testbed.contender.direct:
            return 0
        return self.testbed.wait("a single leader", lambda: len(found := self._leaders()) == 1 and found, 1)[0]

    def _settle(self, block):
        """Waits until the organization has recovered, and returns its leaders, or None for direct delivery."""
        self._wait_for(block)
        self.testbed.wait_for_membership(self.running, 1)
        leaders = None if self.testbed.contender.direct else self._stable_leaders()
        # Otherwise, a backlog would be attributed to the next fault.
        self._wait_for(max(self.testbed.orderer.blocks))
        return leaders

    def _wait_for(self, block):
        self.testbed.wait(f"block {block} to reach all nodes",
                          lambda: all(block in self.testbed.nodes[node].blocks for node in self.running))

    def _stable_leaders(self):
        deadline, leaders, since = now() + ELECTION_TIMEOUT_SECONDS, self._leaders(), now()
        while now() < deadline and (len(leaders) != 1 or now() < since + STABLE_SECONDS):
            time.sleep(STABLE_SECONDS / 3)
            if (current := self._leaders()) != leaders:
                leaders, since = current, now()
        return leaders

    def _cpu_seconds(self):
        return time.process_time() + sum(process.cpu_seconds() for process in self.testbed.processes)
