/**
 * Finds the active span of OpenTelemetry. It reads the global object that all 1.x versions of the API share, because a
 * bundled copy of the API would ignore an application that has an earlier minor version.
 */
const apiKey = Symbol.for('opentelemetry.js.api.1')
const spanKey = Symbol.for('OpenTelemetry Context Key SPAN')

interface Span {
  spanContext(): { traceId: string; spanId: string; traceFlags: number }
}

interface WithApi {
  readonly [apiKey]?: { context?: { active(): { getValue(key: symbol): Span | undefined } } }
}

/** The value of the W3C header `traceparent` for a child of the active span; undefined outside of a trace. */
export function activeTraceparent(): string | undefined {
  const span = (globalThis as WithApi)[apiKey]?.context?.active().getValue(spanKey)
  if (span === undefined) return undefined
  const { traceId, spanId, traceFlags } = span.spanContext()
  // A span without an SDK has only zeros.
  if (!/[^0]/.test(traceId)) return undefined
  return `00-${traceId}-${spanId}-${traceFlags.toString(16).padStart(2, '0')}`
}
