"""Appends events, reads from a time, follows, and continues from a cursor."""

import json
import sys
import time

import grpc
from goethe.v1.append_pb2 import AppendRequest, NewEvent
from goethe.v1.cursors_pb2 import CommitCursorRequest, OpenCursorRequest
from goethe.v1.event_log_pb2_grpc import EventLogStub
from goethe.v1.read_pb2 import Position, ReadRequest, Selector

# An event can be larger than the 4 MiB that gRPC accepts by default.
channel = grpc.insecure_channel(sys.argv[1], [("grpc.max_receive_message_length", -1)])
log = EventLogStub(channel)


def append(item):
    event = NewEvent(type="Ordered", payload=json.dumps({"item": item}).encode())
    return log.Append(AppendRequest(topic="orders", events=[event])).receipt


def read(start, **options):
    options["from"] = start  # `from` is a keyword of Python
    return log.ReadEvents(ReadRequest(topics=Selector(topic="orders"), **options))


def item_of(event):
    try:
        return json.loads(event.payload)["item"]
    except (ValueError, KeyError, TypeError):
        # A payload can be any bytes, and other programs may append to this topic too.
        return event.payload


receipt = append("Faust")

# Ids and times are both UNIX nanoseconds.
an_hour_ago = time.time_ns() - 3600 * 10**9
print("recent:", [item_of(event) for event in read(Position(id=an_hour_ago))])

# With `follow`, a read waits for new events. If it breaks, read again after the last id.
live = read(Position(after=receipt.first_id), follow=True)
append("Egmont")
print("live:", item_of(next(live)))
live.cancel()

# A cursor continues after its last commit. Run this again, and you get Egmont.
name = {"topic": "orders", "consumer": "billing"}
cursor = log.OpenCursor(OpenCursorRequest(**name))
for event in read(Position(after=cursor.id), limit=1):
    print("billed:", item_of(event))
    log.CommitCursor(
        CommitCursorRequest(**name, id=event.id, sequence=event.sequence, session=cursor.session)
    )

channel.close()
