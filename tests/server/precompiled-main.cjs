// Runs the program that precompile.ts has put beside a copy of this file.
const { existsSync, readFileSync, writeFileSync } = process.getBuiltinModule('node:fs')
const { join } = process.getBuiltinModule('node:path')
const { Script } = process.getBuiltinModule('node:vm')

const filename = join(__dirname, 'program.js')
const cache = join(__dirname, 'program.cache')
const cachedData = existsSync(cache) ? readFileSync(cache) : undefined
const script = new Script(readFileSync(filename, 'latin1'), { filename, cachedData })
if (cachedData === undefined) {
  // V8 accepts a cache only with the flags that it had when it wrote the cache.
  process.getBuiltinModule('node:v8').setFlagsFromString = () => undefined
  // At the end, the cache also has the functions that V8 compiles at their first call.
  process.on('exit', () => writeFileSync(cache, script.createCachedData()))
}
void script.runInThisContext()()
