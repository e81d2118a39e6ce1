/** The types of what value.ts makes of a value. */

type Kept =
  | string
  | number
  | boolean
  | bigint
  | null
  | undefined
  | Date
  | ArrayBuffer
  | ArrayBufferView

type Code = ((...args: never[]) => unknown) | symbol

/** A value as the journal gives it back. An instance of a class has become its `toJSON()`, or has lost its methods. */
export type Stored<Value> = Value extends Kept
  ? Value
  : Value extends Code
    ? undefined
    : Value extends object
      ? StoredObject<Value>
      : Value

type StoredObject<Value> = Value extends readonly (infer Item)[]
  ? number extends Value['length']
    ? Stored<Item>[]
    : { [Index in keyof Value]: Stored<Value[Index]> }
  : Value extends ReadonlyMap<infer Key, infer Item>
    ? Map<Stored<Key>, Stored<Item>>
    : Value extends ReadonlySet<infer Item>
      ? Set<Stored<Item>>
      : Value extends { toJSON(): infer Json }
        ? Json
        : { [Key in keyof Value as DataKey<Key, Value[Key]>]: Stored<Value[Key]> }

type DataKey<Key, Member> = unknown extends Member ? Key : [Member] extends [Code] ? never : Key

/**
 * Enables an overload only for a value that the journal changes. Other values keep their own types, and so do type
 * parameters, of which the compiler cannot tell. It first tries an overload with `unknown`.
 */
export type IfChanged<Value, Argument> = unknown extends Value
  ? Argument
  : [Stored<Value>] extends [Value]
    ? never
    : Argument
