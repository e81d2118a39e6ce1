#!/usr/bin/env node
// The command inside the workspace, where pnpm links it before anything is built.
await import(new URL('dist/main.js', import.meta.url).href)
