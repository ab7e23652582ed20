# SPDX-License-Identifier: Apache-2.0
"""Runs commands, and observes long-running processes through their output and /proc."""
import contextlib
import os
import re
import signal
import subprocess
import sys
import threading
from pathlib import Path
from time import monotonic as now, sleep

STOP_SIGNALS = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)
INVALID_TRANSACTION = re.compile(rb"committer.txvalidator|marked as invalid")
# Proxies are unreachable from the namespaces, and Fabric's variables would override the generated configuration.
ENVIRONMENT = {name: value for name, value in os.environ.items()
               if not name.lower().endswith("_proxy") and not name.startswith(("CORE_", "ORDERER_", "FABRIC_"))}


class Failure(Exception):
    """A problem that stops the benchmark and is reported without a stack trace."""


def progress(text):
    print(text, file=sys.stderr, flush=True)


def run(*words, timeout=60, env=ENVIRONMENT, **options):
    """Runs a command and returns its output."""
    words = [str(word) for word in words]
    name = " ".join(words[:6])
    try:
        done = subprocess.run(words, capture_output=True, text=True, timeout=timeout, env=env, **options)
    except subprocess.TimeoutExpired:
        raise Failure(f"'{name}' did not finish within {timeout} s") from None
    if done.returncode:
        raise Failure(f"'{name}' failed: {(done.stderr or done.stdout).strip()[-800:]}")
    return done.stdout


@contextlib.contextmanager
def uninterrupted():
    """Postpones stop signals, so that they cannot leave a process or namespace behind."""
    received = []
    handlers = {each: signal.signal(each, lambda number, _: received.append(number)) for each in STOP_SIGNALS}
    try:
        yield
    finally:
        for each, handler in handlers.items():
            signal.signal(each, handler)
        if received:
            signal.raise_signal(received[0])


class Process:
    """A child process. `blocks` maps each block number to the time when the output first reported it."""

    def __init__(self, words, env, log, block_pattern):
        self.blocks, self.log = {}, log
        self.child = subprocess.Popen(
            [str(word) for word in words], env=env, start_new_session=True, bufsize=0,
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        self.reader = threading.Thread(target=self._read, args=(log.open("wb", 0), block_pattern), daemon=True)
        self.reader.start()

    def _read(self, log, block_pattern):
        rest = b""
        with log:
            while chunk := self.child.stdout.read(1 << 16):
                time = now()
                lines, newline, rest = (rest + chunk).rpartition(b"\n")
                for number in re.findall(block_pattern, lines) if block_pattern else ():
                    self.blocks.setdefault(int(number), time)
                if newline:
                    stamp = b"%.3f " % time
                    log.write(stamp + lines.replace(b"\n", b"\n" + stamp) + b"\n")
                # A Fabric peer logs every invalid transaction. Waking up for each line would slow down the nodes.
                if INVALID_TRANSACTION.search(lines.rpartition(b"\n")[2]):
                    sleep(0.005)
            log.write(rest)

    def output(self):
        return self.log.read_text(errors="replace")

    def require_running(self):
        if self.child.poll() is not None:
            self.reader.join(1)
            raise Failure(f"{self.log.stem} exited with {self.child.returncode}: {self.output()[-800:]}")

    def _proc(self, name):
        self.require_running()
        return Path(f"/proc/{self.child.pid}/{name}").read_text()

    def sent_bytes(self):
        """Returns the bytes that the process's whole namespace has sent on its uplink."""
        return int(self._proc("net/dev").split("eth0:")[1].split()[8])

    def cpu_seconds(self):
        return sum(map(int, self._proc("stat").rsplit(")")[-1].split()[11:13])) / os.sysconf("SC_CLK_TCK")

    def peak_mb(self):
        return int(re.search(r"VmHWM:\s*(\d+)", self._proc("status"))[1]) // 1024

    def freeze(self):
        self.child.send_signal(signal.SIGSTOP)

    @contextlib.contextmanager
    def frozen(self):
        self.freeze()
        yield
        self.child.send_signal(signal.SIGCONT)

    def kill(self):
        with contextlib.suppress(ProcessLookupError):
            os.killpg(self.child.pid, signal.SIGKILL)
        self.child.wait()
        self.reader.join(1)
