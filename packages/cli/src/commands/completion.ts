import { Argument, Command } from 'commander'
import {
  type CompletionShell,
  completionScript,
  completionShells,
} from '../arguments/completion.js'
import { withManual } from '../output/manual.js'
import type { Shell } from '../shell.js'

export function completionCommand(shell: Shell): Command {
  const command = new Command('completion')
    .description('Print a completion script for your shell.')
    .addArgument(new Argument('<shell>', 'name of the shell').choices(completionShells))
    .action(async (name: CompletionShell) => {
      await shell.output.write(completionScript(name, command.parent!))
    })
  return withManual(command, {
    examples: [
      [`echo 'eval "$(goethe completion bash)"' >> ~/.bashrc`, 'bash'],
      [
        `echo 'eval "$(goethe completion zsh)"' >> ~/.zshrc`,
        'zsh; the line must come after compinit',
      ],
      ['goethe completion fish > ~/.config/fish/completions/goethe.fish', 'fish'],
    ],
  })
}
