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
  : true extends HasCode<Value>
    ? Argument
    : never

/** It looks five levels deep, because a type may contain itself. */
type HasCode<Value, Depth extends 0[] = []> = unknown extends Value
  ? false
  : Depth['length'] extends 5
    ? false
    : Value extends Kept
      ? false
      : Value extends Code
        ? true
        : HasCode<MemberOf<Value>, [...Depth, 0]>

/** A symbol as a key usually is a brand, which exists only for the compiler. */
type MemberOf<Value> = Value extends
  | readonly (infer Item)[]
  | ReadonlyMap<unknown, infer Item>
  | ReadonlySet<infer Item>
  ? Item
  : { [Key in keyof Value]: unknown extends Value[Key] ? never : Value[Key] }[Exclude<
      keyof Value,
      symbol
    >]
