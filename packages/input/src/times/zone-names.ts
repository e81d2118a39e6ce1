/** The abbreviations with which programs name the zone of a time, such as CEST. `Intl` parses none of them. */

/** A zone for each group of names, and their offsets in hours. A name in several zones does not tell its offset. */
const offsetsByZone: Readonly<Record<string, Readonly<Record<string, number>>>> = {
  'America/New_York': { EST: -5, EDT: -4 },
  'America/Chicago': { CST: -6, CDT: -5 },
  'America/Denver': { MST: -7, MDT: -6 },
  'America/Los_Angeles': { PST: -8, PDT: -7 },
  'America/Anchorage': { AKST: -9, AKDT: -8 },
  'America/Halifax': { AST: -4, ADT: -3 },
  'America/Havana': { CST: -5, CDT: -4 },
  'Europe/Lisbon': { WET: 0, WEST: 1 },
  'Europe/London': { BST: 1 },
  'Europe/Berlin': { CET: 1, CEST: 2, MEZ: 1, MESZ: 2 },
  'Europe/Athens': { EET: 2, EEST: 3 },
  'Asia/Kolkata': { IST: 5.5 },
  'Europe/Dublin': { IST: 1 },
  'Asia/Jerusalem': { IST: 2, IDT: 3 },
  'Asia/Riyadh': { AST: 3 },
  'Asia/Dhaka': { BST: 6 },
  'Asia/Shanghai': { CST: 8 },
  'Asia/Manila': { PST: 8 },
  'Asia/Tokyo': { JST: 9, KST: 9 },
  'Australia/Adelaide': { ACST: 9.5, ACDT: 10.5 },
  'Australia/Brisbane': { EST: 10 },
  'Australia/Sydney': { AEST: 10, AEDT: 11 },
  'Pacific/Auckland': { NZST: 12, NZDT: 13 },
}

/** The zones of further names, whose offsets may depend on the date. */
const zonesByName: Readonly<Record<string, string>> = {
  ET: 'America/New_York',
  CT: 'America/Chicago',
  MT: 'America/Denver',
  PT: 'America/Los_Angeles',
  HST: 'Pacific/Honolulu',
  BRT: 'America/Sao_Paulo',
  MSK: 'Europe/Moscow',
  SAST: 'Africa/Johannesburg',
  WIB: 'Asia/Jakarta',
  SGT: 'Asia/Singapore',
  HKT: 'Asia/Hong_Kong',
  AWST: 'Australia/Perth',
}

const offsetsMs = new Map<string, number[]>()
for (const [name, hours] of Object.values(offsetsByZone).flatMap((names) => Object.entries(names)))
  offsetsMs.set(name, [...offsetsMsOfName(name), hours * 3_600_000])

/** Finds the name of a zone other than UTC behind the time of day of a format. */
export const zoneNameInFormat =
  /(?<=%[HIMSfp].*)(?<=%\w|[^\w%])(?!GMT)(?:[A-Z]{2,4}T|[ECMP]T|MSK|MES?Z|WIB|WITA)\b/

/** The offsets that a name can mean. An unknown name has none. */
export function offsetsMsOfName(name: string): readonly number[] {
  return offsetsMs.get(name) ?? []
}

/** The zone of a name that has no fixed offset in this file. */
export function zoneOfName(name: string): string | undefined {
  return zonesByName[name]
}

/** Returns the choices of --time-zone that an input with this name needs, in any season. A clear name needs none. */
export function zonesNeededFor(name: string): string[] {
  const zones = Object.entries(offsetsByZone).filter(([, names]) => Object.hasOwn(names, name))
  if (zones.length === 0) return [zonesByName[name] ?? 'ZONE']
  const isClear = Object.keys(zones[0]![1]).every((one) => offsetsMsOfName(one).length === 1)
  return isClear ? [] : zones.map(([zone]) => zone)
}
