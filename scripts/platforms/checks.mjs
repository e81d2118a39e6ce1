// The steps of `npm run platforms`.

/** @type {import('../smoke/run-checks.mjs').Checks} */
export const checks = {}
