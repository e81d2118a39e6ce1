/**
 * Creates spans for requests with the API of OpenTelemetry. Without an SDK in the process, they
 * cost nothing and are not exported.
 */
import {
  type Attributes,
  type Context,
  INVALID_SPAN_CONTEXT,
  ROOT_CONTEXT,
  type Span,
  SpanKind,
  SpanStatusCode,
  type Tracer,
  createTraceState,
  isSpanContextValid,
  trace,
} from '@opentelemetry/api'
import { hasRegistered, registered } from './registered-api.js'

/** Returns a header or metadata entry by its name in lower case. */
type HeaderOf = (name: string) => string | undefined

/** An active span with the context in which its work runs. */
export interface RequestSpan {
  readonly span: Span
  readonly context: Context
  /** Runs work within the span, so that spans made there become its children. */
  run<Result>(work: () => Result): Result
  /** Ends the span; `code` is the error code of the request, or 'OK'. */
  end(code: string): void
}

/** Stands for every span while the process has no SDK. */
const noSpan: RequestSpan = {
  span: trace.wrapSpanContext(INVALID_SPAN_CONTEXT),
  context: ROOT_CONTEXT,
  run: (work) => work(),
  end: () => undefined,
}

export class Tracing {
  readonly #tracer: Tracer | undefined

  constructor(tracer?: Tracer) {
    this.#tracer = tracer
  }

  /** Starts the span of a request. It is a child of the caller's span, if the headers name one. */
  begin(name: string, headerOf: HeaderOf, attributes: Attributes = {}): RequestSpan {
    // The application may set up its SDK after the server has started.
    if (this.#tracer === undefined && !hasRegistered()) return noSpan
    const parent = parentOf(headerOf)
    const tracer = this.#tracer ?? registered('trace').getTracer('@goethe/server')
    const span = tracer.startSpan(name, { kind: SpanKind.SERVER, attributes }, parent)
    const own = trace.setSpan(parent, span)
    return {
      span,
      context: own,
      run: (work) => registered('context').with(own, work),
      end: (code) => {
        if (code !== 'OK') {
          span.setStatus({ code: SpanStatusCode.ERROR, message: code })
          span.setAttribute('error.type', code)
        }
        span.end()
      },
    }
  }
}

/** Runs work so that its spans are no children of the active one. */
export function outsideOfSpans<Result>(work: () => Result): Result {
  return hasRegistered() ? registered('context').with(ROOT_CONTEXT, work) : work()
}

/**
 * Returns the headers that make a remote span a child of the active one, or none if no span is
 * active.
 */
export function activeSpanHeaders(): Readonly<Record<string, string>> {
  const active = registered('context').active()
  const spanContext = trace.getSpanContext(active)
  if (spanContext === undefined || !isSpanContextValid(spanContext)) return {}
  const headers: Record<string, string> = {}
  registered('propagation').inject(active, headers, {
    set: (carrier: Record<string, string>, name, value) => {
      carrier[name.toLowerCase()] = value
    },
  })
  if (Object.keys(headers).length > 0) return headers
  // Without a propagator, W3C trace context is the default, as for incoming requests.
  const { traceId, spanId, traceFlags, traceState } = spanContext
  const flags = traceFlags.toString(16).padStart(2, '0')
  const tracestate = traceState?.serialize() ?? ''
  return {
    traceparent: `00-${traceId}-${spanId}-${flags}`,
    ...(tracestate !== '' && { tracestate }),
  }
}

/**
 * Returns the context of the caller's span. Propagators ask for the headers that they know, and all
 * of them read single values.
 */
function parentOf(headerOf: HeaderOf): Context {
  const getter = {
    get: (_carrier: unknown, name: string) => headerOf(name.toLowerCase()),
    keys: () => [],
  }
  const extracted = registered('propagation').extract(registered('context').active(), {}, getter)
  if (trace.getSpanContext(extracted) !== undefined) return extracted
  // Without a propagator, W3C trace context is the default.
  const spanContext = parseTraceparent(headerOf('traceparent'))
  if (spanContext === undefined) return extracted
  const tracestate = headerOf('tracestate')
  const traceState = tracestate === undefined ? undefined : createTraceState(tracestate)
  return trace.setSpanContext(extracted, { ...spanContext, ...(traceState && { traceState }) })
}

const traceparent = /^([0-9a-f]{2})-([0-9a-f]{32})-([0-9a-f]{16})-([0-9a-f]{2})(-.*)?$/

function parseTraceparent(header: string | undefined) {
  const match = header === undefined ? null : traceparent.exec(header.trim())
  if (match === null || match[1] === 'ff' || (match[1] === '00' && match[5] !== undefined)) {
    return undefined
  }
  const spanContext = {
    traceId: match[2]!,
    spanId: match[3]!,
    traceFlags: Number.parseInt(match[4]!, 16) & 1,
    isRemote: true,
  }
  return isSpanContextValid(spanContext) ? spanContext : undefined
}
