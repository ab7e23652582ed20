# SPDX-License-Identifier: Apache-2.0
"""Starts and stops the orderer, the nodes, and the sender of one trial."""
import re
import sys
import time
from pathlib import Path

from channel import NAME, OPERATIONS, ORDERER_ADMIN, ORDERER_PORT, write_yaml
from network import Network
from processes import ENVIRONMENT, Failure, Process, now, run, uninterrupted

ORDERER_BLOCK = rb"Writing block \[(\d+)\]"
FABRIC_BLOCK = rb"Received block \[(\d+)\] from buffer"
HEARSAY_BLOCK = rb"(?m)^%s #(\d+) " % NAME.encode()


class Testbed:
    def __init__(self, channel, scenario, contender, home, logs, limit):
        self.channel, self.scenario, self.contender, self.home, self.logs = channel, scenario, contender, home, logs
        self.deadline = now() + limit
        self.network = Network(max(scenario.nodes + scenario.late, scenario.orderer_host + 1), scenario.rate)
        self.processes, self.nodes, self.stopped = [], [], []
        self.orderer = self.sender = None

    def __enter__(self):
        return self

    def __exit__(self, *_):
        with uninterrupted():
            for process in self.processes:
                process.kill()
            self.network.remove()

    def start(self, transactions_per_block):
        nodes, host = range(self.scenario.nodes), self.scenario.orderer_host
        self.network.create()
        self._start_orderer(host)
        self.sender = self._spawn("sender", host, None, sys.executable, Path(__file__).with_name("sender.py"),
                                  ORDERER_PORT, self.channel.orderer / "tls/ca.crt", transactions_per_block)
        self.start_nodes(nodes)
        self.wait_for_membership(nodes, 0.3)

    def wait_for_membership(self, nodes, poll_seconds):
        for node in nodes:
            self.wait(f"node {node} to discover the others",
                      lambda: self.peers_known(node) >= len(nodes) - 1, poll_seconds)

    def peers_known(self, node):
        return self.gauge(node, "gossip_membership_total_peers_known")

    def _start_orderer(self, host):
        directory, tls = self.home / "orderer", self.channel.orderer / "tls"
        write_yaml(directory / "orderer.yaml", self.channel.orderer_yaml(directory))
        self.orderer = self._spawn("orderer", host, ORDERER_BLOCK, self.channel.fabric / "orderer")
        self._retry(host, self.channel.fabric / "osnadmin", "channel", "join", "--channelID", NAME,
                    "--config-block", self.channel.genesis, "-o", ORDERER_ADMIN, "--ca-file", tls / "ca.crt",
                    "--client-cert", tls / "server.crt", "--client-key", tls / "server.key")
        self.wait("the orderer to become the leader", lambda: "Start accepting requests" in self.orderer.output())

    def start_nodes(self, nodes):
        peer = self.channel.fabric / "peer"
        for node in nodes:
            name = f"node{node}"
            directory = self.home / name
            core = write_yaml(directory / "core.yaml", self._core_yaml(node, directory))
            if self.contender.is_fabric(node):
                process = self._spawn(name, node, FABRIC_BLOCK, peer, "node", "start")
            else:
                process = self._spawn(name, node, HEARSAY_BLOCK, self.contender.checkout / "hearsay", "node",
                                      "--config", core, "--channel", f"{NAME}={self.channel.genesis}", "--tail")
            self.nodes.append(process)
        for node in filter(self.contender.is_fabric, nodes):
            self._retry(node, peer, "channel", "join", "-b", self.channel.genesis,
                        FABRIC_CFG_PATH=self.home / f"node{node}", CORE_PEER_MSPCONFIGPATH=self.channel.admin(node))

    def _core_yaml(self, node, directory):
        elects = bool(self.scenario.faults) and not self.contender.direct
        core = self.channel.core_yaml(node, directory, self.contender, elects)
        if self.scenario.has_one_source:
            core["peer"]["gossip"]["orgLeader"] = node == 0
        if self.scenario.is_membership:
            # This setting only determines how often the number of known peers is reported.
            core["peer"]["gossip"]["membershipTrackerInterval"] = "100ms"
        return core

    def _spawn(self, name, node, block_pattern, *words):
        env = {**ENVIRONMENT, "FABRIC_CFG_PATH": self.home / name}
        with uninterrupted():
            process = Process([*self.network.inside(node), *words], env, self.logs / f"{name}.log", block_pattern)
            self.processes.append(process)
        return process

    def stop(self, node):
        """Asks a node to shut down. Returns immediately."""
        self.stopped.append(self.nodes[node])
        self.nodes[node].child.terminate()

    def kill(self, node):
        self.nodes[node].kill()
        self.processes.remove(self.nodes[node])

    def _retry(self, node, *words, **env):
        while True:
            try:
                return run(*self.network.inside(node), *words, env={**ENVIRONMENT, **env})
            except Failure as failure:
                self._pause(f"a command to succeed: {failure}", 0.3)

    def metrics(self, node):
        return self._retry(node, "curl", "-sSf", "-m", "20", f"http://{OPERATIONS}/metrics")

    def save_metrics(self, nodes):
        for node in nodes:
            (self.logs / f"node{node}.metrics").write_text(self.metrics(node))

    def gauge(self, node, name):
        return sum(map(float, re.findall(rf"(?m)^{name}\b.* (\S+)$", self.metrics(node))))

    def order(self, file, blocks, interval):
        """Makes the orderer cut blocks from the next transactions in a file. Returns immediately."""
        self.sender.child.stdin.write(f"{blocks} {interval} {file}\n".encode())

    def wait(self, what, condition, poll_seconds=0.1):
        while not (result := condition()):
            self._pause(what, poll_seconds)
        return result

    def _pause(self, what, seconds):
        for process in self.processes:
            if process not in self.stopped:
                process.require_running()
        if now() > self.deadline:
            raise Failure(f"reached --limit while waiting for {what}")
        time.sleep(seconds)
