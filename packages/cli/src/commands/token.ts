import { Command, InvalidArgumentError } from 'commander'
import { type FormatOptions, formatOptions, isJson } from '../opening/log-command.js'
import { withManual } from '../output/manual.js'
import type { Shell } from '../shell.js'

interface Options extends FormatOptions {
  name: string
  grant?: Grant[]
}

interface Grant {
  topics: string
  rights: string[]
}

const rights = ['read', 'append', 'consume', 'admin']

export function tokenCommand(shell: Shell): Command {
  const command = new Command('token')
    .description('Create an access token and its entry for the server configuration.')
    .option(
      '--name <name>',
      'name of the caller, for the log and the rate limits of the server',
      parseName,
      'me',
    )
    .option(
      '-g, --grant <grant>',
      "rights and topics, such as read,append:orders or read:'sensor-*'; can be repeated",
      collectGrant,
    )
    .action(async ({ name, grant, ...format }: Options) => {
      const { output, notes } = shell
      // Loaded only now, because most commands do not need the server package.
      const { hashToken, newToken } = await import('@goethe/server')
      const token = newToken()
      const sha256 = hashToken(token)
      const grants = grant ?? [{ topics: '*', rights }]
      if (isJson(format, output)) return output.json({ token, name, sha256, grants })
      await output.line(token)
      await notes.lines([
        '',
        'The token is shown only once. Clients pass it in GOETHE_TOKEN or with --token. The server stores',
        'only its hash. Add this to its configuration file (goethe serve --config FILE). If the file',
        "already has a section 'auth', add the entry to the list 'tokens' in that section.",
        '',
        ...snippet(name, sha256, grants),
        '',
        'Use tokens only over TLS, because others could read them otherwise: see tls.cert and tls.key.',
      ])
    })
  for (const option of formatOptions()) command.addOption(option)
  return withManual(command, {
    details: [
      `The permissions are ${rights.join(', ')}. Topics are a name, 'prefix*' or '*'. Without --grant, the token
has all permissions on all topics. With admin, the holder can trim, delete and set retention; with admin on
'*', also back up, restore and verify the log, and manage a cluster.`,
    ],
    examples: [
      [
        'goethe token --name billing --grant read,consume:orders',
        'create a token for a consumer of one topic',
      ],
      ['goethe token --json > token.json', 'save the token and its server entry as JSON'],
    ],
  })
}

function parseName(text: string): string {
  if (text !== '') return text
  throw new InvalidArgumentError('It must have at least one character.')
}

function collectGrant(text: string, before: Grant[] | undefined): Grant[] {
  const [, list = '', topics = ''] = /^([^:]+):(.+)$/s.exec(text) ?? []
  const named = list.split(',')
  if (topics !== '' && named.every((right) => rights.includes(right))) {
    return [...(before ?? []), { topics, rights: named }]
  }
  throw new InvalidArgumentError(
    `It must be permissions, a colon and topics: read,append:orders. Permissions are ${rights.join(', ')}.`,
  )
}

/**
 * Creates the section for the configuration file in YAML. Names are written as JSON strings, which
 * are valid YAML whatever they contain.
 */
function snippet(name: string, sha256: string, grants: readonly Grant[]): string[] {
  return [
    'auth:',
    '  tokens:',
    `    - name: ${JSON.stringify(name)}`,
    `      sha256: ${sha256}`,
    '      grants:',
    ...grants.map(
      ({ topics, rights: granted }) =>
        `        - { topics: ${JSON.stringify(topics)}, rights: [${granted.join(', ')}] }`,
    ),
  ]
}
