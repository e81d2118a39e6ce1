/** Copies and builds the workers, as a user does. */
import { execFile, spawnSync } from 'node:child_process'
import { cp, readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { condaProgram } from '../../../scripts/programs/conda-programs.ts'

const run = promisify(execFile)
const python = condaProgram('python')
const proto = join(import.meta.dirname, '../../../packages/protocol/proto')

export const hasPython: boolean = python !== undefined
export const hasGo: boolean = spawnSync('go', ['version']).status === 0

export const programs = ['Python over HTTP', 'Python over gRPC', 'Go'] as const
export type Program = (typeof programs)[number]
export type Commands = Record<Program, string[]>

/** The test decides when and how a controlled job ends. */
export async function build(cwd: string, job: 'shipped' | 'controlled'): Promise<Commands> {
  for (const language of ['python', 'go'])
    await cp(join(import.meta.dirname, '..', language), cwd, { recursive: true })
  for (const file of job === 'controlled' ? ['job.py', 'job.go'] : [])
    await cp(join(import.meta.dirname, file), join(cwd, file))
  const files = (await readdir(join(proto, 'goethe/v1'))).map((name) => `goethe/v1/${name}`)
  const protoc = ['-m', 'grpc_tools.protoc', '-I', proto, '--python_out=.', '--grpc_python_out=.']
  await run(python!, [...protoc, ...files], { cwd })
  const env = { ...process.env, GOCACHE: join(cwd, '../go-cache'), GOPATH: join(cwd, '../go') }
  await run('go', ['build'], { cwd, env })
  return {
    'Python over HTTP': [python!, join(cwd, 'worker_http.py')],
    'Python over gRPC': [python!, join(cwd, 'worker_grpc.py')],
    Go: [join(cwd, 'worker')],
  }
}
