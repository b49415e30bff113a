import { existsSync } from 'node:fs'

/** Ends `npx vitest` or `npx playwright` with one line in a clone where they would fail with unrelated errors. */
export function requirePreparedClone(): void {
  if (process.features.typescript && existsSync('lib/db/generated')) return

  console.error('The tests need Node 26 and generated files. Run `npm run prepare` first, or use `npm test -- FILE`.')
  process.exit(1)
}
