# SPDX-License-Identifier: Apache-2.0
"""Defines what is measured (scenarios) and what is compared (contenders)."""
from dataclasses import dataclass
from pathlib import Path

from programs import CHECKOUT


@dataclass(frozen=True)
class Scenario:
    nodes: int = 8
    rate: float = 20  # Mbit/s
    singles: int = 5
    load: tuple = ()
    seconds: float = 20
    late: bool = False
    faults = ()
    orgs = 1
    is_overload = False
    is_membership = False
    has_one_source = False
    orderer_host = 0  # The orderer shares the first node's namespace.

    def copy_seconds(self, size):
        return size * 8 / (self.rate * 1e6)

    def stream_blocks(self, size, load):
        return max(4, round(self.seconds * load / self.copy_seconds(size)))

    def blocks(self, size):
        return self.singles + sum(self.stream_blocks(size, load) for load in self.load)


@dataclass(frozen=True)
class OverloadScenario(Scenario):
    """Warms the nodes up, and then offers more than they can carry. The blocks hold random bytes, because Fabric would
    otherwise be limited by validating transactions, which Hearsay does not do."""
    nodes: int = 3
    rate: float = 1000
    singles: int = 0
    load: tuple = (0.05, 0.05, 0.6)
    seconds: float = 6
    is_overload = True


@dataclass(frozen=True)
class MembershipScenario(Scenario):
    """Measures the traffic between nodes. With `late`, a node then joins and stops, and another node freezes."""
    rate: float = 1000
    seconds: float = 30
    orgs: int = 1
    block_interval: float = 0  # seconds; 0 for an idle channel
    is_membership = True

    @property
    def orderer_host(self):
        """The orderer has its own namespace, so that its traffic is not counted."""
        return self.nodes + self.late


@dataclass(frozen=True)
class OneSourceScenario(Scenario):
    """Only the first of two organizations has a leader, so the other one gets its blocks by state transfer."""
    nodes: int = 4
    rate: float = 1000
    seconds: float = 30
    orgs = 2
    block_interval = 0.5  # seconds
    has_one_source = True


MEASURES = {"A": Scenario(), "B": Scenario(nodes=4, rate=1000, singles=1, load=(0.016,) * 3), "C": OverloadScenario(),
            "D": MembershipScenario(nodes=10, late=True), "E": MembershipScenario(nodes=12, orgs=6, block_interval=1),
            "F": OneSourceScenario()}
DEFAULT_MEASURES = ("A", "B", "C")
SMALL_BLOCK_BYTES = 1000

# The default duration of each fault, in seconds. Faults run in this order, because a killed leader does not return.
FAULTS = {"none": 30, "loss": 30, "freeze": 30, "cut": 30, "offline": 30, "throttle": 30,
          "freeze-leader": 30, "starve-leader": 150, "kill-leader": 30}


@dataclass(frozen=True)
class FaultScenario(Scenario):
    nodes: int = 6
    rate: float = 100
    seconds: float | None = None
    faults: tuple = tuple(FAULTS)

    @property
    def orderer_host(self):
        """The orderer has its own namespace, so that a node's fault does not affect it."""
        return self.nodes

    def duration(self, fault):
        return self.seconds or FAULTS[fault]

    def interval(self, size):
        return self.copy_seconds(size) / self.load[0] if self.load else 0.5

    def blocks(self, size):
        return 20  # The sender repeats their transactions.


@dataclass(frozen=True)
class Contender:
    title: str
    checkout: Path | None = None  # None if all nodes are Fabric peers
    settings: dict | None = None  # the `hearsay` section of core.yaml
    direct: bool = False  # Every node fetches from the orderer.
    among_fabric: bool = False  # Only node 0 is a Hearsay node.
    behind_fabric: bool = False  # Nodes 0, 2 and so on are Fabric peers: the first of two organizations.
    hearsay_gossips: bool = True

    def is_fabric(self, node):
        return self.checkout is None or self.among_fabric and node > 0 or self.behind_fabric and node % 2 == 0

    def gossips(self, node):
        return not self.direct if self.is_fabric(node) else self.hearsay_gossips


def contenders(baseline=None, settings=None):
    return {
        "hearsay": Contender("Hearsay, gossip", CHECKOUT, settings),
        "hearsay-whole": Contender("Hearsay, whole blocks", CHECKOUT,
                                   (settings or {}) | {"dissemination": "prefix-tree-whole"}),
        "hearsay-direct": Contender("Hearsay, direct", CHECKOUT, settings, direct=True, hearsay_gossips=False),
        "baseline": Contender("Hearsay, baseline", baseline),
        "fabric": Contender("Fabric, gossip"),
        "fabric-direct": Contender("Fabric, direct", direct=True),
        "behind-fabric": Contender("Hearsay behind Fabric", CHECKOUT, settings, behind_fabric=True),
        "among-direct": Contender("Hearsay among direct peers", CHECKOUT, settings, direct=True, among_fabric=True),
        "among-direct-quiet": Contender("Hearsay among direct peers, no block gossip", CHECKOUT, settings,
                                        direct=True, among_fabric=True, hearsay_gossips=False),
    }
