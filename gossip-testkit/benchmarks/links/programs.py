# SPDX-License-Identifier: Apache-2.0
"""Finds the required programs, and prepares Hearsay checkouts."""
import os
import shutil
import sys
import time
from pathlib import Path

from processes import Failure, run

CHECKOUT = Path(__file__).resolve().parents[3]
BUILD_SECONDS = 900


def check_system(faults):
    if sys.platform != "linux" or os.geteuid():
        raise Failure("run this benchmark as root on Linux, because it creates network namespaces")
    packages = {"ip": "iproute2", "tc": "iproute2", "curl": "curl"} | ({"nft": "nftables"} if faults else {})
    for program, package in packages.items():
        if not shutil.which(program):
            raise Failure(f"'{program}' is not on the PATH; install the package {package}")


def find_fabric(release):
    directory = Path(run(CHECKOUT / ".ci/find-fabric", release, env=os.environ).strip())
    if not os.access(directory / "cryptogen", os.X_OK):
        raise Failure(f"{directory} has no program 'cryptogen'; unpack the whole Fabric release")
    return directory


def java():
    """Returns the command that runs a class of this checkout."""
    home = Path(run(CHECKOUT / ".ci/find-jdk").strip())
    return [home / "bin/java", "-XX:+UseSerialGC", "-cp", CHECKOUT / "bootstrap/target/hearsay.jar"]


def prepare(checkout):
    """Builds a checkout and its ahead-of-time cache. Otherwise, the first node would do so during the measurement."""
    if not os.access(checkout / "hearsay", os.X_OK):
        raise Failure(f"{checkout} is not a Hearsay checkout")
    run(checkout / "hearsay", "node", "--help", env=os.environ, timeout=BUILD_SECONDS)
    training = checkout / "bootstrap/target/hearsay.aot.new"
    deadline = time.monotonic() + BUILD_SECONDS
    if training.exists():
        print(f"waiting for the training run; if none is running, delete {training}", file=sys.stderr)
    while training.exists():
        if time.monotonic() > deadline:
            raise Failure("the training run did not finish")
        time.sleep(0.5)
    if not any(training.parent.glob("hearsay-*.aot")):
        print(f"warning: {checkout} has no ahead-of-time cache, so its nodes warm up more slowly", file=sys.stderr)
