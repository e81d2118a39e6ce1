import { ClassicLevel } from 'classic-level'
import { describe } from 'vitest'
import { testKilledProcess } from '../../tests-support/killed-process.js'
import { program } from '../../tests-support/programs.js'

describe('a process that is killed', () => {
  testKilledProcess({
    writer: () => program('crash-writer'),
    open: (folder) => new ClassicLevel(folder),
  })
})
