// Asks the registry whether this user or this workflow may publish the package. It changes nothing.
import { run } from '../support/run.ts'

/**
 * Resolves with a sentence for each right that is missing, or whose check has failed. If the registry lists no
 * maintainers of the package, this only prints a warning, because a refusal would shut out the owner too.
 *
 * @param name the published name of the package `goethe`
 * @param options for npm
 */
export async function missingRights(name: string, options: string[]): Promise<string[]> {
  try {
    return process.env['ACTIONS_ID_TOKEN_REQUEST_URL']
      ? await missingForWorkflow(name, options)
      : await missingForUser(name, options)
  } catch (error) {
    const reason = String(error).split('\n').slice(0, 3).join(' ')
    return [`The right to publish could not be checked. ${reason}`]
  }
}

async function missingForUser(name: string, options: string[]): Promise<string[]> {
  const user = await ask(['whoami', ...options], /code (ENEEDAUTH|E401)/)
  const refusal = await refusalOf(name, user, options)
  return [
    user === undefined && 'Run `npm login`, so that the right to the name can be checked.',
    refusal !== undefined &&
      `${refusal} If you cannot get the right to it, run \`npm pkg set publishConfig.name=NAME\`.`,
  ].filter((sentence) => sentence !== false)
}

async function refusalOf(name: string, user: string | undefined, options: string[]) {
  const known = await ask(['view', name, ...options], /code E404/)
  if (known !== undefined) {
    // npm may print an array of versions, and prints a person as "name <address>".
    const people = [[known].flat().at(-1).maintainers ?? []].flat()
    const owners = people.map((person) => person.name ?? person.split(' ')[0])
    if (owners.includes(user)) return undefined
    if (owners.length > 0) return `The name ${name} belongs to ${owners.join(', ')}.`
    console.warn(
      `The registry lists no maintainers of ${name}, so this check cannot tell whether you may publish it.`,
    )
    return undefined
  }
  const [, scope] = /^@(.*)\//.exec(name) ?? []
  if (scope === undefined || user === undefined || scope === user) return undefined
  const roles = await ask(['org', 'ls', scope, user, ...options], /code E40[34]/)
  return roles?.[user]
    ? undefined
    : `The user ${user} is not a member of the organization @${scope}.`
}

/** Resolves with the answer of npm, or with undefined after an expected error. */
async function ask(args: string[], expected: RegExp) {
  try {
    // `npm run --silent` would hide the code of the error.
    return JSON.parse(await run('npm', [...args, '--json', '--loglevel=error']))
  } catch (error) {
    if (expected.test(String(error))) return undefined
    throw error
  }
}

/** Makes the exchange of tokens with which `npm publish` begins. npm has no command that reports its result. */
async function missingForWorkflow(name: string, options: string[]) {
  const registry = new URL((await run('npm', ['config', 'get', 'registry', ...options])).trim())
  const source = new URL(process.env['ACTIONS_ID_TOKEN_REQUEST_URL'] ?? '')
  source.searchParams.append('audience', `npm:${registry.hostname}`)
  const identity = await request('GET', source, process.env['ACTIONS_ID_TOKEN_REQUEST_TOKEN'])
  if (!identity.ok) throw new Error(`GitHub gives no identity token: status ${identity.status}.`)
  const path = `/-/npm/v1/oidc/token/exchange/package/${name.replace('/', '%2f')}`
  const { ok, status } = await request(
    'POST',
    new URL(path, registry),
    JSON.parse(identity.text).value,
  )
  return ok
    ? []
    : [`This workflow must be a trusted publisher of ${name}, but npm answers ${status}.`]
}

async function request(method: string, url: URL, token: string | undefined) {
  const response = await fetch(url, { method, headers: { authorization: `Bearer ${token}` } })
  return { ok: response.ok, status: response.status, text: await response.text() }
}
