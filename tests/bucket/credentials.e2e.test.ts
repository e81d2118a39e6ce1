/** The providers of AWS in the built packages, and in a bundle of a user. */
import { execFile } from 'node:child_process'
import { symlink } from 'node:fs/promises'
import { join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { promisify } from 'node:util'
import { build } from 'esbuild'
import { beforeEach, expect, test, vi } from 'vitest'
import { type AwsMocks, awsMocks } from '../../packages/bucket/tests-support/aws-mocks.js'

const root = fileURLToPath(new URL('../../', import.meta.url))
const library = join(root, 'bundle/dist/index.js')
const run = promisify(execFile)
let aws: AwsMocks

beforeEach(async () => {
  aws = await awsMocks()
  vi.stubEnv('AWS_WEB_IDENTITY_TOKEN_FILE', await aws.write('token', 'WEB'))
  vi.stubEnv('AWS_ROLE_ARN', 'arn:aws:iam::111122223333:role/goethe')
})

/** A replica of the empty bucket gets in, and finds no log. */
function programWith(specifier: string): string {
  return `import { openLog } from ${JSON.stringify(specifier)}
    openLog('log', { bucket: 's3://company/orders', readOnly: true }).catch((error) => console.log(error.message))`
}

test('the package loads the providers only if it has no fixed keys', async () => {
  const program = await aws.write('program.mjs', programWith(pathToFileURL(library).href))
  const loadsProviders = async (more: object): Promise<boolean> => {
    const env = { ...process.env, NODE_DEBUG: 'esm', ...more }
    const options = { cwd: aws.folder, env, maxBuffer: 2 ** 26 }
    const { stdout, stderr } = await run(process.execPath, [program], options)
    expect(stdout).toContain('it has no log')
    return stderr.includes('/aws-credentials-')
  }
  expect(await loadsProviders({})).toBe(true)
  expect(await loadsProviders({ AWS_ACCESS_KEY_ID: 'A', AWS_SECRET_ACCESS_KEY: 'b' })).toBe(false)
})

test.each(['cjs', 'esm'] as const)(
  'a bundle in %s uses a role without a warning',
  async (format) => {
    const outfile = join(aws.folder, format === 'cjs' ? 'bundle.cjs' : 'bundle.mjs')
    await symlink(join(root, 'node_modules'), join(aws.folder, 'node_modules'), 'junction')
    await build({
      stdin: { contents: programWith(library), resolveDir: root },
      bundle: true,
      platform: 'node',
      format,
      external: ['classic-level', 'fs-native-extensions'],
      outfile,
      logLevel: 'error',
    })
    expect(await run(process.execPath, [outfile], { cwd: aws.folder })).toEqual({
      stdout: expect.stringContaining('it has no log'),
      stderr: '',
    })
    expect(aws.signer()).toBe('WEB us-east-1')
    expect(aws.metadata.requests).toHaveLength(0)
  },
)
