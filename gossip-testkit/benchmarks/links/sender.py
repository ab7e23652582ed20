# SPDX-License-Identifier: Apache-2.0
"""Sends prepared transactions to the local orderer. This program runs in the orderer's namespace.

The arguments are the orderer's port, its TLS CA certificate, and the number of transactions per block. Each input line
is a request: the number of blocks, the seconds between them, and the file from which to continue reading. At the end
of a file, reading starts over.
"""
import functools
import socket
import ssl
import struct
import sys
import time

DATA, HEADERS, RST_STREAM, SETTINGS, PING, GOAWAY, WINDOW_UPDATE = 0, 1, 3, 4, 6, 7, 8
ACK, END_STREAM, END_HEADERS = 1, 1, 4
CONNECTION, STREAM = 0, 1
INITIAL_WINDOW_SIZE = 4
DEFAULT_WINDOW, LARGE_WINDOW, MAX_FRAME = 65_535, 1 << 30, 16_384
SUCCESS = bytes.fromhex("00 00000003 08c801")  # a gRPC message with a BroadcastResponse whose status is 200


class Broadcast:
    """Just enough HTTP/2 for one gRPC stream, so that the benchmark needs no Python packages."""

    def __init__(self, port, ca):
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.load_verify_locations(ca)
        context.set_alpn_protocols(["h2"])
        self.socket = context.wrap_socket(socket.create_connection(("127.0.0.1", port)), server_hostname="127.0.0.1")
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.input = self.socket.makefile("rb")
        self.initial_window = DEFAULT_WINDOW
        self.windows = [DEFAULT_WINDOW, DEFAULT_WINDOW]  # indexed by CONNECTION and STREAM
        self.unanswered = 0
        self.socket.sendall(b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n")
        # Responses are so small that they never use up these windows.
        self._write(SETTINGS, 0, CONNECTION, struct.pack(">HI", INITIAL_WINDOW_SIZE, LARGE_WINDOW))
        self._write(WINDOW_UPDATE, 0, CONNECTION, struct.pack(">I", LARGE_WINDOW))
        headers = {b":method": b"POST", b":scheme": b"https", b":path": b"/orderer.AtomicBroadcast/Broadcast",
                   b":authority": b"127.0.0.1", b"content-type": b"application/grpc", b"te": b"trailers"}
        self._write(HEADERS, END_HEADERS, STREAM, b"".join(
            bytes([0, len(name), *name, len(value), *value]) for name, value in headers.items()))

    def send(self, messages):
        """Sends gRPC messages, and waits until the orderer has accepted all of them."""
        self.unanswered += len(messages)
        rest = memoryview(b"".join(messages))
        while rest or self.unanswered:
            count = min(len(rest), MAX_FRAME, *self.windows)
            if count > 0:
                self._write(DATA, 0, STREAM, rest[:count])
                self.windows = [window - count for window in self.windows]
                rest = rest[count:]
            else:
                self._read_frame()

    def _write(self, kind, flags, stream, payload=b""):
        self.socket.sendall(struct.pack(">IBI", len(payload) << 8 | kind, flags, stream) + payload)

    def _read_frame(self):
        header = self.input.read(9)
        if len(header) < 9:
            sys.exit("the orderer closed the connection")
        kind, flags, stream = struct.unpack(">3xBBI", header)
        payload = self.input.read(int.from_bytes(header[:3], "big"))
        if kind == DATA:
            if payload.replace(SUCCESS, b""):
                sys.exit(f"the orderer rejected a transaction: {payload!r}")
            self.unanswered -= payload.count(SUCCESS)
        elif kind == WINDOW_UPDATE:
            self.windows[stream] += int.from_bytes(payload, "big")
        elif kind == SETTINGS and not flags & ACK:
            window = dict(struct.iter_unpack(">HI", payload)).get(INITIAL_WINDOW_SIZE, self.initial_window)
            self.windows[STREAM] += window - self.initial_window
            self.initial_window = window
            self._write(SETTINGS, ACK, CONNECTION)
        elif kind == PING and not flags & ACK:
            self._write(PING, ACK, CONNECTION, payload)
        elif kind in (RST_STREAM, GOAWAY) or kind == HEADERS and flags & END_STREAM:
            sys.exit(f"the orderer closed the stream: {payload!r}")


def read_message(file):
    if not file.peek(1):
        file.seek(0)
    prefix = file.read(5)
    return prefix + file.read(struct.unpack(">xI", prefix)[0])


def main(port, ca, per_block):
    orderer = Broadcast(int(port), ca)
    opened = functools.cache(lambda name: open(name, "rb"))
    for request in sys.stdin:
        blocks, interval, name = request.rstrip("\n").split(" ", 2)
        start = time.monotonic()
        for block in range(int(blocks)):
            time.sleep(max(0, start + block * float(interval) - time.monotonic()))
            orderer.send([read_message(opened(name)) for _ in range(int(per_block))])


if __name__ == "__main__":
    main(*sys.argv[1:])
