import { basename, dirname } from 'node:path'
import type { Source } from '#tests/architecture/files'
import { importsOf } from '#tests/architecture/files'
import { isPure, placeOf } from '#tests/architecture/imports'
import { exemptFiles } from '#tests/architecture/layout'

// Each check returns one line per violation.

/** Strips comments, so that a word in one is not a violation. */
export const withoutComments = (text: string) => text.replace(/\/\*[\s\S]*?\*\/|(?<=^|\s)\/\/.*$/gm, '')

/** Handlers under app/api must be made by `handle` or `handleForm`. */
export function unwrappedHandlers({ path, text }: Source): string[] {
  if (!/^app\/api\/.*route\.tsx?$/.test(path)) return []
  const exports = [...text.matchAll(/^export\s+(?!type\b)(.*)$/gm)].map((match) => match[1] ?? '')
  const fine =
    /^const (?:GET|POST|PUT|PATCH|DELETE) = handle(?:Form)?\($|^const (?:GET|POST|PUT|PATCH|DELETE) = handle(?:Form)?\(.|^const (?:dynamic|maxDuration) = /
  return exports.filter((line) => !fine.test(line)).map((line) => `${path}: export ${line}`)
}

/** Pure files must not read the clock, random numbers or the environment; they get them as arguments. */
export function impurities({ path, text }: Source): string[] {
  if (placeOf(path)?.room !== 'pure') return []
  const found =
    withoutComments(text).match(
      /Date\.now\b|new Date\(\)|Math\.random|process\.|performance\.|\bcrypto\b|\bfetch\(|globalThis|\bsingleton[<(]/g,
    ) ?? []
  return found.map((what) => `${path}: ${what}`)
}

/** Only server files in lib/ may query the database. */
export function strayQueries({ path, text }: Source): string[] {
  if (!/^(?:app|components)\//.test(path) && !isPure(path)) return []
  const found = withoutComments(text).match(
    /\b(?:tx|db\(\)|boardDb\(\))\.(?:\$(?:query|execute)Raw\w*|\w+\.(?:find|create|update|upsert|delete|count|aggregate|groupBy)\w*)/g,
  )
  return (found ?? []).map((what) => `${path}: ${what} outside of a server file in lib/`)
}

/** Finds unused `_actor` parameters (rule 9), which make a function look as if it checked permissions. */
export function ignoredActors({ path, text }: Source): string[] {
  return path.startsWith('lib/') && /\b_actor\b/.test(text) ? [`${path}: takes an actor that it ignores`] : []
}

/** User text must never become HTML. */
export function dangerousHtml({ path, text }: Source): string[] {
  if (!/^(?:app|components|lib)\//.test(path) || exemptFiles.dangerousHtml.includes(path)) return []
  return /dangerouslySetInnerHTML|\.(?:inner|outer)HTML\b|insertAdjacentHTML/.test(text) ? [`${path}: raw HTML`] : []
}

/** Browsers cut pasted text at a field's `maxLength` without saying so. Keep the text, and say what is too long. */
export function maxLengthAttributes({ path, text }: Source): string[] {
  return /^(?:app|components)\//.test(path) && /\bmaxLength\b/i.test(text) ? [`${path}: maxLength`] : []
}

/** Barrel files hide where code is. */
export function barrels({ path, text }: Source): string[] {
  return /^export \* from/m.test(text) ? [`${path}: export *`] : []
}

/** A file imports from its own folder with `./`, and from any other with `#`. Only `.mjs` files have no alias. */
export function otherImportStyles(source: Source): string[] {
  const { path, text } = source
  if (!/^(?:app|components|lib)\/.*\.tsx?$/.test(path)) return []
  const relative = text.match(/(?<=(?:from |import\(|import )')\.\.?\/(?:[^']*\/)?[^'/]*\.tsx?(?=')/g) ?? []
  const siblings = importsOf(source).filter(({ target }) => dirname(target) === dirname(path))
  const byAlias = siblings.filter(({ target }) => !text.includes(`'./${basename(target)}'`)).map(({ target }) => target)
  const domainsAsLib = text.match(/(?<=')#lib\/domains\/[^']*/g) ?? []
  return [...relative.filter((one) => dirname(one) !== '.'), ...byAlias, ...domainsAsLib].map(
    (one) => `${path}: ${one}`,
  )
}

/** Browser tests must use our `test`, which waits for hydration, or the evenings' or boards' extension of it. Others must say why they skip. */
export function testsWithoutHelpers({ path, text }: Source): string[] {
  if (!/^tests\/.+\/.*\.(?:spec|test)\.tsx?$/.test(path)) return []
  const ourTest = /\btest\b.* from '(?:#tests\/e2e\/(?:support\/browser|evening\/setup)|\.\/boards\.ts)'/
  if (path.endsWith('.spec.ts') && !ourTest.test(text)) return [`${path}: import test from #tests/e2e/support/browser`]
  return /\.(?:skipIf|runIf|skip)\(/.test(text) ? [`${path}: skip with needs()`] : []
}

/** Files share their worker's modules, so a mock would otherwise depend on the order of files. */
export function mocksWithoutReset({ path, text }: Source): string[] {
  if (!/^tests\/.+\/.*\.test\.tsx?$/.test(path) || !/^vi\.mock\(/m.test(text)) return []

  const resets = ['vi.hoisted(() => vi.resetModules())', 'afterAll(() => void vi.resetModules())']
  return resets.filter((line) => !text.includes(line)).map((line) => `${path}: add ${line}`)
}

/** Only `overAt` says whether an event is over. On a board, `endsAt` is mostly that of a timer. */
export function comparedEnds({ path, text }: Source): string[] {
  if (!/^(?:app|components|lib)\/(?!(?:domains\/)?board\/)/.test(path) || exemptFiles.plannedEnd.includes(path))
    return []
  const found = withoutComments(text).match(
    /\bendsAt"?\)? (?:[<>]=?|BETWEEN) | [<>]=? (?:new Date\(|Date\.parse\()?[\w.]*"?\bendsAt|\bendsAt: \{ [gl]te?:/g,
  )
  return (found ?? []).map((what) => `${path}: ${what.trim()}`)
}

/** The names of an event's guests come from `joinPersonVisibleToViewerSql`, which knows what the viewer may see. */
export function guestNames({ path, text }: Source): string[] {
  if (!path.startsWith('lib/') || exemptFiles.guestNames.includes(path)) return []
  const joins = withoutComments(text)
    .split(/\n(?=\S)/)
    .filter((part) => /"Rsvp"/.test(part) && /JOIN "Person"/.test(part) && /"name"/.test(part))
  return joins.map((part) => `${path}: ${part.split('\n')[0]}`)
}
