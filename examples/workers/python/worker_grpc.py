"""A worker over gRPC: python worker_grpc.py http://127.0.0.1:1337"""

import json
import logging
import os
import queue
import signal
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime, timezone
from pathlib import Path
from typing import Callable, Iterable
from urllib.parse import urlsplit

import grpc
from goethe.v1.consume_pb2 import ConsumeOpen, ConsumeRequest, ConsumeResponse, Delivery, Nack
from goethe.v1.event_log_pb2_grpc import EventLogStub
from goethe.v1.read_pb2 import Position

from job import handle

START = datetime(2019, 5, 3, tzinfo=timezone.utc)  # This applies only to a new consumer.
OPEN = ConsumeOpen(
    topic="orders",
    consumer="billing",
    max_attempts=int(os.environ.get("MAX_ATTEMPTS", 0)),  # 0 means the default.
    ack_timeout_ms=int(os.environ.get("ACK_TIMEOUT_MS", 30_000)),
    **{"from": Position(id=int(START.timestamp()) * 10**9)},  # `from` is a keyword of Python.
)
TOKEN = os.environ.get("GOETHE_TOKEN")
# A proxy may report a restart of the server as INTERNAL.
TEMPORARY = {"UNAVAILABLE", "CANCELLED", "INTERNAL", "UNKNOWN", "DEADLINE_EXCEEDED", "RESOURCE_EXHAUSTED"}
stopping = threading.Event()


def main() -> None:
    if len(sys.argv) != 2 or not sys.argv[1].startswith(("http://", "https://")):
        sys.exit("Pass the server's URL, such as http://127.0.0.1:1337")
    for number in signal.SIGTERM, signal.SIGINT:
        signal.signal(number, lambda *_: stopping.set())
    with connect(sys.argv[1]) as channel:
        while not stopping.is_set():
            try:
                consume(EventLogStub(channel))
            except grpc.RpcError as error:
                # A seek fences all workers. The next stream continues at the new position.
                details = dict(error.trailing_metadata() or ()).get("grpc-status-details-bin", b"")
                if error.code().name not in TEMPORARY and b"GOETHE_FENCED" not in details:
                    raise
                logging.warning("A request failed: %s %s", error.code().name, error.details())
            if not stopping.is_set():
                time.sleep(1)


def connect(url: str) -> grpc.Channel:
    options = [
        ("grpc.max_receive_message_length", -1),  # An event can exceed the default of 4 MiB.
        ("grpc.max_reconnect_backoff_ms", 2000),
        ("grpc.keepalive_time_ms", 10_000),  # Pings detect a dead connection.
        ("grpc.http2.max_pings_without_data", 0),
    ]
    if url.startswith("http://"):
        return grpc.insecure_channel(urlsplit(url).netloc, options)
    ca_file = os.environ.get("GOETHE_TLS_CA")
    credentials = grpc.ssl_channel_credentials(Path(ca_file).read_bytes() if ca_file else None)
    return grpc.secure_channel(urlsplit(url).netloc, credentials, options)


def consume(log: EventLogStub) -> None:
    """Runs the jobs of one stream, until the stream ends or the worker stops."""
    requests, jobs = queue.SimpleQueue(), queue.SimpleQueue()
    # The worker asks for one event at a time, because a timeout starts when the server sends it.
    requests.put(ConsumeRequest(open=OPEN, credit=1))
    metadata = [("authorization", f"Bearer {TOKEN}")] if TOKEN else []
    stream = log.Consume(iter(requests.get, None), metadata=metadata)
    received = 0
    with ThreadPoolExecutor(1) as pool:
        receiving = pool.submit(receive, stream, jobs)
        try:
            while not stopping.is_set() and not receiving.done():
                try:
                    delivery, lost = jobs.get(timeout=0.2)
                except queue.Empty:
                    continue
                received = delivery.number
                run(delivery, lost, requests.put)
                if not stopping.is_set():
                    requests.put(ConsumeRequest(credit=1))
        finally:
            # The server takes back whatever it has sent after `received`, without counting an attempt.
            requests.put(ConsumeRequest(open=ConsumeOpen(received=received)))
            requests.put(None)
        receiving.result()  # The server stores the last ack before it ends the stream.


def receive(stream: Iterable[ConsumeResponse], jobs: queue.SimpleQueue) -> None:
    """Reads the stream, also during a job, so that the job learns when it has lost its delivery."""
    number, lost = 0, threading.Event()
    try:
        for response in stream:
            for warning in response.warnings:
                logging.warning(warning)
            for delivery in response.deliveries:
                number, lost = delivery.number, threading.Event()
                jobs.put((delivery, lost))
            for settlement in response.settlements:
                if settlement.HasField("error"):
                    logging.warning(settlement.error.message)
                    if number in settlement.numbers:
                        lost.set()
    finally:
        lost.set()


def run(delivery: Delivery, lost: threading.Event, send: Callable[[ConsumeRequest], None]) -> None:
    """Runs one job, extends its lease meanwhile, and reports its result."""
    done = threading.Event()

    def extend() -> None:
        while not done.wait(OPEN.ack_timeout_ms / 3000) and not lost.is_set():
            send(ConsumeRequest(extends=[delivery.number]))

    threading.Thread(target=extend, daemon=True).start()
    try:
        # A redaction cancels the job.
        if delivery.payload or "redacted" not in json.loads(delivery.metadata or "{}"):
            handle(delivery.id, delivery.payload, lost)
        result = ConsumeRequest(acks=[delivery.number])
    except Exception as error:
        logging.exception("The job of event %s failed", delivery.id)
        result = ConsumeRequest(nacks=[Nack(number=delivery.number, error=repr(error)[:1000])])
    finally:
        done.set()
    if lost.is_set():
        logging.warning("The worker lost event %s, so it may come again", delivery.id)
    else:
        send(result)


if __name__ == "__main__":
    main()
