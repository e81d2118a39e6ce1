version: v2
modules:
  - path: proto
lint:
  use:
    - STANDARD
  ignore:
    # The original's names are what its clients know.
    - proto/io
    # Likewise.
    - proto/grpc
  except:
    # `EventLog` is what it is.
    - SERVICE_SUFFIX
  ignore_only:
    # ReadEvents takes the request of Read, and streams plain events.
    RPC_REQUEST_RESPONSE_UNIQUE: [proto/goethe/v1/event_log.proto]
    RPC_REQUEST_STANDARD_NAME: [proto/goethe/v1/event_log.proto]
    RPC_RESPONSE_STANDARD_NAME: [proto/goethe/v1/event_log.proto]
breaking:
  use:
    - WIRE_JSON
