# SPDX-License-Identifier: Apache-2.0
"""Measures one contender in one scenario."""
import os
import time

from processes import now

WARMUP_INTERVAL = 1 / 6
QUIET_SECONDS, QUIET_BYTES = 0.3, 20_000


class Trial:
    def __init__(self, testbed, workload):
        self.testbed, self.workload, self.nodes = testbed, workload, testbed.nodes
        self.copy_seconds = testbed.scenario.copy_seconds(workload.block_bytes)
        self.height = 0

    def run(self, size):
        scenario = self.testbed.scenario
        self.testbed.start(self.workload.transactions_per_block)
        self._deliver(self.workload.warmup_file, self.workload.warmup_blocks, WARMUP_INTERVAL)
        result = {
            "T": self.copy_seconds,
            "singles": self._phase([1] * scenario.singles, 0) if scenario.singles else None,
            "streams": [self._phase([scenario.stream_blocks(size, load)], self.copy_seconds / load)
                        for load in scenario.load],
            "late": self._catch_up() if scenario.late else None,
            "peakMB": [node.peak_mb() for node in self.nodes]}
        self.testbed.save_metrics(range(len(self.nodes)))
        return result

    def _deliver(self, file, blocks, interval):
        self.height += blocks
        self.testbed.order(file, blocks, interval)
        self._settle()

    def _settle(self):
        """Waits until all nodes have all blocks, and redundant copies have been sent too."""
        self.testbed.wait(f"block {self.height} to reach all nodes",
                          lambda: all(self.height in node.blocks for node in self.nodes))
        self.testbed.wait("the uplinks to become idle", self._is_quiet, 0)

    def _is_quiet(self):
        before = self._sent()
        time.sleep(QUIET_SECONDS)
        return max(self._sent_since(before)) < QUIET_BYTES

    def _sent(self):
        return [node.sent_bytes() for node in self.nodes]

    def _sent_since(self, before):
        return [new - old for old, new in zip(before, self._sent())]

    def _cpu_seconds(self):
        """Returns the CPU time of all nodes, of the sender, and of this process, which reads the logs."""
        return sum(node.cpu_seconds() for node in self.nodes), self.testbed.sender.cpu_seconds(), time.process_time()

    def _phase(self, runs, interval):
        """Delivers runs of blocks. Each run starts when the network is idle."""
        first, sent, cpu, start = self.height + 1, self._sent(), self._cpu_seconds(), now()
        for blocks in runs:
            self._deliver(self.workload.file, blocks, interval)
        nodes_cpu, sender_cpu, reader_cpu = (new - old for old, new in zip(cpu, self._cpu_seconds()))
        seconds, numbers, cut = now() - start, range(first, self.height + 1), self.testbed.orderer.blocks
        done = {number: max(node.blocks[number] for node in self.nodes) for number in numbers}
        total_bytes = len(numbers) * self.workload.block_bytes
        return {
            "lastNodeSeconds": [done[number] - cut[number] for number in numbers],
            "firstNodeSeconds": [min(node.blocks[number] for node in self.nodes) - cut[number] for number in numbers],
            "leaderSeconds": [self.nodes[0].blocks[number] - cut[number] for number in numbers],
            "copiesOfEachUplink": [count / total_bytes for count in self._sent_since(sent)],
            "carried": len(numbers) * self.copy_seconds / max(done[self.height] - cut[first], len(numbers) * interval),
            "cpuMillisPerMB": 1e9 * nodes_cpu / total_bytes / len(self.nodes),
            "cores": {"nodes": nodes_cpu / seconds, "sender": sender_cpu / seconds, "logReader": reader_cpu / seconds},
            "loadAverage": os.getloadavg()[0]}

    def _catch_up(self):
        sent, start = self._sent(), now()
        self.testbed.start_nodes([len(self.nodes)])
        self._settle()
        total_bytes = sum(file.stat().st_size for file in {self.workload.file, self.workload.warmup_file})
        return {"seconds": self.nodes[-1].blocks[self.height] - start,
                "copies": sum(self._sent_since(sent)) / total_bytes}
