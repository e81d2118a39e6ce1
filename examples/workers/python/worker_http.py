"""A worker over HTTP, with only the standard library: python worker_http.py http://127.0.0.1:1338"""

import base64
import http.client
import json
import logging
import os
import signal
import ssl
import sys
import threading
import time
import uuid
from urllib.error import HTTPError
from urllib.parse import quote, urlencode
from urllib.request import Request, urlopen

from job import handle

TOPIC, CONSUMER = "orders", "billing"
ACK_TIMEOUT_MS = int(os.environ.get("ACK_TIMEOUT_MS", 30_000))
OPTIONS = {
    "from": "2019-05-03",  # This applies only to a new consumer.
    "ackTimeoutMs": ACK_TIMEOUT_MS,
    "instance": str(uuid.uuid4()),
    "max": 1,  # The timeout of each event starts when the worker takes it.
    "waitMs": 2000,  # An idle worker needs up to this long to stop.
    "payload": "base64",
}
if "MAX_ATTEMPTS" in os.environ:
    OPTIONS["maxAttempts"] = os.environ["MAX_ATTEMPTS"]

if len(sys.argv) != 2 or not sys.argv[1].startswith(("http://", "https://")):
    sys.exit("Pass the server's URL, such as http://127.0.0.1:1338")
BASE = sys.argv[1].rstrip("/") + "/v1"
TOKEN = os.environ.get("GOETHE_TOKEN")
TLS = ssl.create_default_context(cafile=os.environ.get("GOETHE_TLS_CA"))
stopping = threading.Event()


def main() -> None:
    for number in signal.SIGTERM, signal.SIGINT:
        signal.signal(number, lambda *_: stopping.set())
    take = f"/topics/{quote(TOPIC, safe='')}/consumers/{quote(CONSUMER, safe='')}/take"
    # The server takes back whatever it has sent after this token, without counting an attempt.
    received = ""
    while not stopping.is_set():
        response = post(f"{take}?{urlencode(OPTIONS)}&received={received}", {})
        if response is None or stopping.is_set():
            continue
        for warning in response.get("warnings", []):
            logging.warning(warning)
        for delivery in response["deliveries"]:
            received = delivery["token"]
            run(received, delivery["event"])
    post(f"/deliveries/leave?received={received}", {"instance": OPTIONS["instance"]})


def run(token: str, event: dict) -> None:
    """Runs one job, extends its lease meanwhile, and reports its result."""
    done, lost = threading.Event(), threading.Event()

    def extend() -> None:
        while not lost.is_set() and not done.wait(ACK_TIMEOUT_MS / 3000):
            if not report("extend", token):
                lost.set()

    threading.Thread(target=extend, daemon=True).start()
    try:
        payload = base64.b64decode(event["payloadBase64"])
        if payload or "redacted" not in event.get("metadata", {}):  # A redaction cancels the job.
            handle(int(event["id"]), payload, lost)
        action, fields = "ack", {}
    except Exception as error:
        logging.exception("The job of event %s failed", event["id"])
        action, fields = "nack", {"error": repr(error)[:1000]}
    finally:
        done.set()
    if lost.is_set() or not report(action, token, **fields):
        logging.warning("The worker lost event %s, so it may come again", event["id"])


def report(action: str, token: str, **fields: str) -> bool:
    """Retries for as long as a lease lasts. Returns False if the worker has lost the delivery."""
    deadline = time.monotonic() + ACK_TIMEOUT_MS / 1000
    while time.monotonic() < deadline:
        response = post(f"/deliveries/{action}", {"tokens": [token], **fields})
        if response is not None:
            return not response["expired"]
    return False


def post(path: str, body: dict) -> dict | None:
    """After a temporary failure, this pauses and returns None. Other failures raise an error."""
    request = Request(BASE + path, json.dumps(body).encode(), {"content-type": "application/json"})
    if TOKEN:
        request.add_unredirected_header("authorization", f"Bearer {TOKEN}")
    try:
        try:
            with urlopen(request, timeout=10, context=TLS) as response:
                return json.load(response)
        except HTTPError as error:
            problem = error.read().decode(errors="replace")
            if error.code == 409 and json.loads(problem)["code"] == "GOETHE_FENCED":
                # A seek has ended all deliveries. The next take continues at the new position.
                logging.warning(problem)
                return {"deliveries": [], "expired": body.get("tokens")}
            if error.code < 500 and error.code not in (408, 429):
                raise RuntimeError(f"The server refused the request: {error.code} {problem}") from None
            logging.warning("A request failed: %s %s", error.code, problem)
    except (OSError, http.client.HTTPException) as error:
        logging.warning("A request failed: %s", error)
    time.sleep(1)
    return None


if __name__ == "__main__":
    main()
