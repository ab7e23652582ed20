# SPDX-License-Identifier: Apache-2.0
"""Signs all transactions before the first trial, so that sending them takes almost no CPU time."""
from dataclasses import dataclass
from pathlib import Path

from channel import NAME, msp_id
from processes import run
from programs import java

TRANSACTION_BYTES = 4300  # approximately


@dataclass(frozen=True)
class Workload:
    file: Path
    transactions_per_block: int
    block_bytes: float
    warmup_file: Path
    warmup_blocks: int
    content: str


def prepare(channel, blocks, size, random):
    def sign(name, count, random_bytes):
        members = [member / "msp" for member in channel.peers[::len(channel.orgs)][:2] + channel.clients]
        run(*java(), "dev.hearsay.testkit.lab.load.TransactionFile",
            channel.home / name, count, random_bytes, NAME, msp_id(0), *members, timeout=600)
        return channel.home / name

    if random:
        file, warmup = sign("random", blocks, size), 30
        return Workload(file, 1, file.stat().st_size / blocks, sign("warmup", warmup, 20_000), warmup, "random bytes")
    # The orderer cuts blocks by counting transactions, so the warm-up blocks have the full size.
    per_block, warmup = max(1, round(size / TRANSACTION_BYTES)), 2
    file = sign("transactions", (warmup + blocks) * per_block, 0)
    return Workload(file, per_block, file.stat().st_size / (warmup + blocks), file, warmup,
                    f"{per_block} transactions (clients: {len(channel.clients)}, endorsers: 2)")
