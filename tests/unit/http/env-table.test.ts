import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { environmentNames } from '#lib/env'
import { readSources } from '#tests/architecture/files'

/** Variables that operators do not set: those of tools, tests, and between our own processes. */
const ours =
  /^(?:NODE_ENV|NODE_OPTIONS|PATH|COMSPEC|INIT_CWD|SUDO_USER|DEBUG|FAKETIME(?:_TIMESTAMP_FILE)?|CHROMIUM_PATH|QUORUM_(?:STARTED_AT|BUILDS?|CONTAINER|DEPLOY(?:_DOMAIN)?|ENV_FILE|HOME|KEEPER|NEEDS_SITE_URL|PROGRAMS|SUCCEEDS|TYPED_IN|VOLUME)|MAMBA_ROOT_PREFIX|npm_\w+|PRISMA_\w+|__NEXT_\w+|NEXT\w*)$/

const readme = readFileSync('docs/settings.md', 'utf8')
const rows = readme.split('\n').flatMap((line) => /^\| (`[A-Z_`, ]+`) +\|/.exec(line)?.[1] ?? [])
const inTable = rows.flatMap((cell) => [...cell.matchAll(/`([A-Z_]+)`/g)].map((match) => match[1] ?? ''))

it('documents exactly the variables that the site reads', () => {
  expect(inTable.toSorted()).toEqual(environmentNames.toSorted())
})

it('reads the environment only in these files', () => {
  const code = readSources().filter(({ path }) => /^(?:app|components|lib|prisma)\/|^[\w.]+\.(?:ts|mjs)$/.test(path))
  const read = code
    .filter(({ path }) => !/^(?:playwright|vitest)\.config\.ts$/.test(path))
    .flatMap(({ path, text }) =>
      [...text.matchAll(/process\.env\.(\w+)|(?<![.\w])source\.([A-Z_]+)/g)].map((match) => ({
        path,
        name: match[1] ?? match[2] ?? '',
      })),
    )
  expect(read.length).toBeGreaterThan(5)
  expect(read.filter(({ name }) => !ours.test(name) && !environmentNames.includes(name))).toEqual([])
})
