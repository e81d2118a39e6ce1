/** With `exact: false`, an append stores the given data with its defaults. Readers run the schema on it. */
import { dataOfJson } from './data-fields.js'
import { hasLongNumber } from './long-numbers.js'
import { markName } from './output-mark.js'
import { noteName } from './output-note.js'
import { isSameOutput } from './same-output.js'
import { withDefaults } from './stored-defaults.js'
import { type CheckedData, type StoredForm, versionField } from './stored-form.js'

export function storedInput(data: CheckedData): StoredForm {
  // Long numbers would lose digits if the JSON were written anew.
  const isUntouched = isSameOutput(dataOfJson(data.json), data.output) || hasLongNumber(data.json)
  return {
    json: isUntouched ? data.json : withDefaults(data),
    metadata: {
      schemaVersion: versionField(data.version),
      [markName]: undefined,
      [noteName]: undefined,
    },
  }
}
