import { setFlagsFromString } from 'node:v8'

/**
 * Lets the heap grow to five times the size of the live objects before V8 does a full garbage
 * collection.
 *
 * V8 counts the bytes of events, which are outside the heap and short-lived. But a full collection
 * first scans the heap, where nearly everything is long-lived. With the default rules, a busy server
 * does this several times a second, and frees almost nothing in the heap.
 *
 * The price is memory under load: the heap and the bytes that it counts can reach five times the
 * size of the live objects, about 150 MB.
 */
export function collectSeldom(): void {
  setFlagsFromString('--heap-growing-percent=400')
}
