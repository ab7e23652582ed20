# SPDX-License-Identifier: Apache-2.0
"""Network namespaces with limited uplinks. They share a bridge and have no route to anything else."""
import contextlib
import os
import subprocess
from pathlib import Path

from processes import run


def address(node):
    return f"10.77.0.{node + 1}"


class Network:
    def __init__(self, nodes, megabits):
        self.megabits = megabits
        self.hub = f"hearsay{os.getpid()}-hub"
        self.namespaces = [f"hearsay{os.getpid()}-{node}" for node in range(nodes)]

    def create(self):
        run("ip", "netns", "add", self.hub)
        run("ip", "-n", self.hub, "link", "add", "br0", "up", "type", "bridge")
        for node, namespace in enumerate(self.namespaces):
            run("ip", "netns", "add", namespace)
            run("ip", "-n", self.hub, "-batch", "-", input=f"""
                link add port{node} type veth peer name eth0 netns {namespace}
                link set port{node} master br0 up\n""")
            run("ip", "-n", namespace, "-batch", "-", input=f"""
                link set lo up
                link set eth0 gso_max_segs 8 up
                address add {address(node)}/24 dev eth0 noprefixroute
                route add 10.77.0.0/24 dev eth0 congctl cubic\n""")
            self._limit(node, self.megabits)

    def _limit(self, node, megabits):
        run("tc", "-n", self.namespaces[node], "qdisc", "replace", "dev", "eth0", "root", "tbf",
            "rate", f"{megabits}mbit", "burst", "16kb", "latency", "50ms")

    @contextlib.contextmanager
    def throttled(self, node, megabits):
        self._limit(node, megabits)
        yield
        self._limit(node, self.megabits)

    def lossy(self, node, percent):
        return self._dropping({node: f'iifname "eth0" numgen random mod 100 < {percent}'})

    def separated(self, node, others):
        return self._dropping({node: f"ip saddr {{ {', '.join(map(address, others))} }}",
                               **dict.fromkeys(others, f"ip saddr {address(node)}")})

    @contextlib.contextmanager
    def _dropping(self, matches):
        """Drops the packets that match each node's nftables expression on arrival, so that senders get no error."""
        for node, match in matches.items():
            run(*self.inside(node), "nft",
                f"table ip fault {{ chain in {{ type filter hook input priority 0; {match} drop; }}; }}")
        yield
        for node in matches:
            run(*self.inside(node), "nft", "delete table ip fault")

    def inside(self, node):
        """Returns the prefix that runs a command in a node's namespace."""
        return ["ip", "netns", "exec", self.namespaces[node]]

    def remove(self):
        for namespace in [self.hub, *self.namespaces]:
            if Path("/run/netns", namespace).exists():
                subprocess.run(["ip", "netns", "delete", namespace], start_new_session=True)
