import { AsyncLocalStorageContextManager } from '@opentelemetry/context-async-hooks'
import { context, propagation, trace } from '@opentelemetry/api'
import { TracerProvider, InMemorySpanExporter, SimpleSpanProcessor } from '@opentelemetry/sdk-trace'
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { Tracing, activeSpanHeaders } from './tracing.js'

const exporter = new InMemorySpanExporter()
const provider = new TracerProvider({ spanProcessors: [new SimpleSpanProcessor({ exporter })] })
const tracing = new Tracing(provider.getTracer('test'))
const contexts = new AsyncLocalStorageContextManager()

beforeAll(() => void context.setGlobalContextManager(contexts.enable()))
afterAll(() => {
  context.disable()
})
beforeEach(() => {
  exporter.reset()
})

const traceId = '0af7651916cd43dd8448eb211c80319c'
const parent = `00-${traceId}-b7ad6b7169203331-01`

function spanOf(traceparent: string | undefined, code = 'OK') {
  const headers: Record<string, string | undefined> = { traceparent }
  tracing.begin('Append', (name) => headers[name], { 'rpc.system': 'grpc' }).end(code)
  return exporter.getFinishedSpans()[0]!
}

test("a span is the child of the one in the caller's headers", () => {
  const span = spanOf(parent)
  expect(span.spanContext().traceId).toBe(traceId)
  expect(span.parentSpanContext).toMatchObject({ spanId: 'b7ad6b7169203331', isRemote: true })
  expect(span.attributes).toEqual({ 'rpc.system': 'grpc' })
})

test.each([
  undefined,
  '',
  'x',
  `00-${'0'.repeat(32)}-b7ad6b7169203331-01`,
  `ff-${traceId}-b7ad6b7169203331-01`,
  `${parent}-more`,
])('%s names no parent', (header) => {
  expect(spanOf(header).parentSpanContext).toBeUndefined()
})

test('the code of an error is on the span', () => {
  const span = spanOf(undefined, 'GOETHE_CONFLICT')
  expect(span.status).toMatchObject({ code: 2, message: 'GOETHE_CONFLICT' })
  expect(span.attributes).toMatchObject({ 'error.type': 'GOETHE_CONFLICT' })
})

test('work runs within its span', () => {
  const request = tracing.begin('Read', () => undefined)
  expect(request.run(() => trace.getActiveSpan())).toBe(request.span)
})

test('the span of a forwarded request is the child of the active span', () => {
  const headers: Record<string, string> = { traceparent: parent, tracestate: 'vendor=7,other=a' }
  const here = tracing.begin('Append', (name) => headers[name])
  const carried = here.run(() => activeSpanHeaders())
  const { spanId } = here.span.spanContext()
  expect(carried).toEqual({
    traceparent: `00-${traceId}-${spanId}-01`,
    tracestate: 'vendor=7,other=a',
  })
  const there = tracing.begin('Append', (name) => carried[name])
  there.end('OK')
  expect(exporter.getFinishedSpans()[0]).toMatchObject({
    parentSpanContext: { traceId, spanId, isRemote: true },
  })
  expect(there.span.spanContext().traceState?.get('vendor')).toBe('7')
})

test("a span is forwarded in the format of the process's propagator", () => {
  propagation.setGlobalPropagator({
    inject: (at, carrier, setter) => {
      setter.set(carrier, 'X-Span', trace.getSpanContext(at)!.spanId)
    },
    extract: (at) => at,
    fields: () => ['X-Span'],
  })
  const here = tracing.begin('Append', () => undefined)
  const carried = here.run(() => activeSpanHeaders())
  propagation.disable()
  expect(carried).toEqual({ 'x-span': here.span.spanContext().spanId })
})

test('spans are made and forwarded for an application that registers an earlier version of the API, even after the start', () => {
  const own = new Tracing()
  const api = { version: '1.9.0', trace: provider, context: contexts }
  vi.stubGlobal(Symbol.for('opentelemetry.js.api.1'), api)
  onTestFinished(() => void vi.unstubAllGlobals())
  const here = own.begin('Append', () => undefined)
  const { traceparent } = here.run(() => activeSpanHeaders())
  here.end('OK')
  expect(traceparent).toContain(exporter.getFinishedSpans()[0]!.spanContext().spanId)
})

test('nothing is forwarded without an active span', () => {
  expect(activeSpanHeaders()).toEqual({})
})

test('without an SDK, a request runs and its headers are not read', () => {
  vi.stubGlobal(Symbol.for('opentelemetry.js.api.1'), undefined)
  onTestFinished(() => void vi.unstubAllGlobals())
  const headerOf = vi.fn<() => undefined>()
  expect(new Tracing().begin('Append', headerOf).run(() => 'done')).toBe('done')
  expect(headerOf).not.toHaveBeenCalled()
})
