import { analyse } from 'scslre'
import { expect, it } from 'vitest'
import { parseAst } from 'vitest/node'
import { readSources, type Source } from '#tests/architecture/files'

type Literal = { pattern: string; flags: string }

function literalsIn(node: unknown): Literal[] {
  if (typeof node !== 'object' || node === null) return []
  return 'regex' in node ? [node.regex as Literal] : Object.values(node).flatMap(literalsIn)
}

/** The regular expression literals of a file whose time grows faster than the text, with the character that causes it. */
function slowExpressions({ path, text }: Source): string[] {
  return literalsIn(parseAst(text, { lang: path.endsWith('.tsx') ? 'tsx' : 'ts' })).flatMap(({ pattern, flags }) =>
    analyse({ source: pattern, flags }, { maxReports: 1 }).reports.map(
      ({ character }) => `${path}: /${pattern}/${flags} is slow on many ${JSON.stringify(character.pick)}`,
    ),
  )
}

// To fix one, anchor it, give its repetition a limit, or keep neighboring repetitions from matching the same character.
it('has no regular expression that a long text can stall', () => {
  const shipped = readSources().filter(({ path }) => /^(?:app|components|lib)\//.test(path))
  expect(shipped.length).toBeGreaterThan(0)
  expect(shipped.flatMap(slowExpressions)).toEqual([])
})

it.each([/^\w+:\s*(.*)$/, /\s+$/, /^(?:a+)+$/])('recognizes %s as slow', (expression) => {
  expect(slowExpressions({ path: 'a.tsx', text: `const a = <p>{${expression}.test(b)}</p>` })).toHaveLength(1)
})
