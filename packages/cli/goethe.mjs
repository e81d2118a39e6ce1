#!/usr/bin/env node
// The command inside the workspace, where pnpm links it before anything is built.
// The published package names dist/main.js itself: see `publishConfig` in package.json.
await import(new URL('dist/main.js', import.meta.url).href)
