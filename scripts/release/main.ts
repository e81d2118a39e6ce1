// `npm run release`: checks the release, packs the package, and publishes it unless its version is
// published already. So a release that broke off can be repeated.
//
//     npm run release -- --dry-run              does everything but publish, and lists what is left to do
//     npm run release -- --dry-run --no-smoke   also leaves out `npm run smoke`
//
// `--tag`, `--otp` and `--registry` go to npm. Without `--tag`, a prerelease gets the tag `next`.
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { obstacles, releaseState } from './obstacles.ts'
import { pack, publish } from './publish.ts'
import { missingRights } from './rights.ts'
import { releaseSettings } from './settings.ts'
import { run } from '../support/run.ts'
import { setUp } from '../build/set-up.ts'

const folder = mkdtempSync(join(tmpdir(), 'goethe-release-'))
try {
  await release()
} catch (error) {
  console.error(`Not released: ${error instanceof Error ? error.message : String(error)}`)
  process.exitCode = 1
} finally {
  rmSync(folder, { recursive: true, force: true })
}

async function release() {
  const { values } = parseArgs({
    options: {
      'dry-run': { type: 'boolean' },
      'no-smoke': { type: 'boolean' },
      tag: { type: 'string' },
      otp: { type: 'string' },
      registry: { type: 'string' },
    },
  })
  const { 'dry-run': hasOption, 'no-smoke': skipsSmoke, ...forNpm } = values
  // Without the `--` before it, npm takes the option for itself and passes on only this variable.
  const isDryRun = hasOption === true || process.env.npm_config_dry_run === 'true'
  // Otherwise npm would neither pack nor install in the checks.
  delete process.env.npm_config_dry_run

  const options = Object.entries(forNpm).map(([name, value]) => `--${name}=${value}`)
  const settings = releaseSettings()
  const found = [
    ...obstacles(await releaseState()),
    ...(await missingRights(settings.name, options)),
  ]
  if (!isDryRun && found.length > 0) throw new Error(found.join('\n'))

  const reports = await setUp()
  if (reports.some(({ result }) => result !== 'ok')) throw new Error('The build has failed.')
  if (!skipsSmoke) await run(process.execPath, ['scripts/smoke/main.ts'], { loud: true })

  const tarball = await pack(folder, settings)
  const outcome = isDryRun ? 'would be published' : await publish(tarball, options)
  console.log(`${tarball.name}@${tarball.version} ${outcome}, ${tarball.files.length} files`)
  if (!isDryRun) return
  if (found.length > 0)
    console.log(['\nA real release would stop for these reasons:', ...found].join('\n- '))
  console.log(`
The workflow also needs these settings, which this run cannot check:
- On npm, release.yml must be a trusted publisher of the package, with the permission to publish (npm trust github --allow-publish).
- On GitHub, set the variable IMAGE and the secrets IMAGE_REGISTRY_USER and IMAGE_REGISTRY_TOKEN.`)
}
