// For `node --require`: lets V8 optimize only the functions that run very often, and inline little. Tests run
// much code a few thousand times, and to optimize all of it took a third of their CPU time.

// After a change of its flags, V8 rejects the compiled code of Node's own modules. So a process loads
// them first.
const startMs = 1000

// Later versions of Node.js lack the first flag.
if (process.versions.node.startsWith('20.')) {
  setTimeout(() => {
    const v8 = process.getBuiltinModule('node:v8')
    v8.setFlagsFromString('--interrupt-budget=400000')
    v8.setFlagsFromString('--max-inlined-bytecode-size-cumulative=200')
  }, startMs).unref()
}
