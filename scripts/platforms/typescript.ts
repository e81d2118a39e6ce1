// Compiles a program that passes payloads to web APIs. Since TypeScript 5.7, Uint8Array has a type parameter.
import { run } from '../support/run.ts'
import { copyPrograms, newProject, writeFiles } from './project.ts'

const versions = ['5.6.3', '5.9.3', '7.1.2']

export async function checkTypeScript(folder: string) {
  const compilers = versions.map((version) => `typescript-${version}@npm:typescript@${version}`)
  const project = await newProject(folder, 'typescript', [...compilers, '@types/node@26.6.13'])
  copyPrograms(project, 'payload-types.ts')
  const compilerOptions = {
    strict: true,
    noEmit: true,
    module: 'nodenext',
    target: 'es2022',
    types: ['node'],
  }
  writeFiles(project, { 'tsconfig.json': JSON.stringify({ compilerOptions }) })
  for (const version of versions) {
    await run(process.execPath, [`node_modules/typescript-${version}/bin/tsc`], { cwd: project })
  }
  return versions.join(', ')
}
