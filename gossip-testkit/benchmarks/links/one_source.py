# SPDX-License-Identifier: Apache-2.0
"""Measures how long blocks take to reach an organization that has no source of its own."""
from trial import WARMUP_INTERVAL, Trial


class OneSourceTrial(Trial):
    def run(self, size):
        scenario = self.testbed.scenario
        self.testbed.start(self.workload.transactions_per_block)
        self._deliver(self.workload.warmup_file, self.workload.warmup_blocks, WARMUP_INTERVAL)
        first, cut = self.height + 1, self.testbed.orderer.blocks
        self._deliver(self.workload.file, round(scenario.seconds / scenario.block_interval), scenario.block_interval)
        self.testbed.save_metrics(range(len(self.nodes)))
        return {"otherOrgSeconds": [max(node.blocks[number] for node in self.nodes[1::scenario.orgs]) - cut[number]
                                    for number in range(first, self.height + 1)]}
