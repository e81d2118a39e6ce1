import type { VerifyStep } from '@goethe/core'
import { formatCount, plural } from '@goethe/core/internal/text'
import type { Command } from 'commander'
import { Failure } from '../output/failure.js'
import { type LogCommandOptions, isJson, logCommand } from '../opening/log-command.js'
import { placeOf } from '../opening/log-place.js'
import { withManual } from '../output/manual.js'
import { withLog } from '../opening/open-log.js'
import { escapeControls } from '../output/payload.js'
import { Progress } from '../output/progress.js'
import type { Shell } from '../shell.js'

export function verifyCommand(shell: Shell): Command {
  const command = logCommand('verify', 'Check all stored data for damage.').action(
    async (options: LogCommandOptions) => {
      await withLog(shell, options, { create: false }, async (log) => {
        const { output, signal } = shell
        const json = isJson(options, output)
        const progress = new Progress(shell, { title: 'Verifying', unit: 'entries' })
        let problems = 0
        let checked = 0
        try {
          for await (const step of log.verify({ signal })) {
            if (step.type === 'progress') {
              checked = step.checked
              progress.update(checked)
            } else {
              problems++
              await (json ? output.json(step) : output.line(problemLine(step)))
            }
          }
        } finally {
          progress.stop()
        }
        if (json) await output.json({ type: 'result', checked, problems })
        if (problems > 0) {
          throw new Failure(`${plural(problems, 'problem')} in ${formatCount(checked)} entries`, {
            advice:
              placeOf(options, shell.environment).type === 'postgres'
                ? '`goethe restore` restores a backup into a new schema'
                : '`goethe repair` saves all that is intact; `goethe restore` restores a backup',
          })
        }
        if (!json) await output.line(`${formatCount(checked)} entries checked, no problem found`)
      })
    },
  )
  return withManual(command, {
    details: [
      `The command checks every file and every entry, and compares each index with the events. It
prints each problem and continues. If it finds a problem, the exit code is 1.`,
    ],
    examples: [['goethe verify', 'check the whole log']],
  })
}

function problemLine(step: Extract<VerifyStep, { type: 'problem' }>): string {
  if (step.file !== undefined) return `${step.file}: ${step.message}`
  const topic = step.topic === undefined ? '' : ` of ${escapeControls(step.topic)}`
  return `${step.keyspace}${topic}: ${step.message} (key ${step.key})`
}
