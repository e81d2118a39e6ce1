/**
 * Finds what the application has registered with OpenTelemetry. It reads the global object that all 1.x versions of the
 * API share, because our bundled copy of the API would ignore an application that has an earlier minor version.
 */
import {
  type ContextManager,
  type TextMapPropagator,
  type TracerProvider,
  context,
  propagation,
  trace,
} from '@opentelemetry/api'

const apiKey = Symbol.for('opentelemetry.js.api.1')

interface Registered {
  readonly trace: TracerProvider
  readonly context: Pick<ContextManager, 'active' | 'with'>
  readonly propagation: TextMapPropagator
}

type Global = { [apiKey]?: Partial<Registered> }

/** Our own copy does nothing where the application has registered nothing. */
const own: Registered = { trace, context, propagation }

/** False while the application has registered nothing, so that no span could be seen. */
export function hasRegistered(): boolean {
  return (globalThis as Global)[apiKey] !== undefined
}

export function registered<Part extends keyof Registered>(part: Part): Registered[Part] {
  return (globalThis as Global)[apiKey]?.[part] ?? own[part]
}
