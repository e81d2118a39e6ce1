import { useRef } from 'preact/hooks'

/** The value, which does not change while it is held. */
export function useHeld<Value>(value: Value, isHeld: boolean): Value {
  const held = useRef(value)
  if (!isHeld) held.current = value
  return held.current
}
