import { globSync } from 'node:fs'
import type { Source } from '#tests/architecture/files'
import { owners } from '#tests/architecture/layout'
import { withoutComments } from '#tests/architecture/text'

// What only one module may do. Each check returns one line per violation.

function matchesOutside(allowed: readonly string[], { path, text }: Source, patterns: readonly RegExp[]): string[] {
  if (!/^(?:app|components|lib)\//.test(path) || allowed.includes(path)) return []

  const code = withoutComments(text)
  return patterns
    .flatMap((pattern) => code.match(pattern) ?? [])
    .map((what) => `${path}: ${what} belongs in ${allowed[0]}`)
}

const setsProperty = String.raw`(?:Object|Reflect)\.(?:assign|set|setPrototypeOf|definePropert\w+)\(\s*`
const response = String.raw`\b(?:res|\w*[rR]esponse)\b`

export function responsePatches(source: Source): string[] {
  return matchesOutside(owners.responseMethods, source, [
    /\.(?:writeHead|flushHeaders|(?:set|append|remove)Headers?|write) =(?!=)/g,
    new RegExp(String.raw`${response}(?:\.(?!status)\w+|\[[^\]]+\]) =(?!=)`, 'g'),
    new RegExp(String.raw`${setsProperty}(?:\w+\.)?${response}`, 'g'),
    /\b(?:ServerResponse|OutgoingMessage)\.prototype/g,
  ])
}

export function fetchWrappers(source: Source): string[] {
  return matchesOutside(owners.fetch, source, [
    /(?:\.fetch|\['fetch'\]|^ *fetch) =(?!=)/gm,
    new RegExp(String.raw`${setsProperty}(?:window|globalThis|self),[^)]*\bfetch\b`, 'g'),
  ])
}

/** Finds an hour or a day in milliseconds, a day in seconds, and arithmetic with a minute in milliseconds. */
export function lengthsOfTime(source: Source): string[] {
  return matchesOutside(owners.lengthsOfTime, source, [/\b(?:86_?400(?:_?000)?|3_?600_?000)\b|[*/] 60_?000\b/g])
}

/** The first segments of the site's addresses, such as `events`. */
const firstSegments = globSync('app/**/{page.tsx,route.ts}')
  .flatMap(
    (file) =>
      file
        .split('/')
        .slice(1, -1)
        .find((name) => !name.startsWith('(')) ?? [],
  )
  .filter((name) => !name.startsWith('['))
const ownSegment = String.raw`(?:_next|${[...new Set(firstSegments)].join('|').replaceAll('.', String.raw`\\?\.`)})\b`

/** Finds a regular expression, `startsWith` or `endsWith` that begins with one of those segments. */
export function pathPatterns(source: Source): string[] {
  return matchesOutside(owners.pathClasses, source, [
    new RegExp(String.raw`\^\\?/(?:\((?:\?:)?)*${ownSegment}`, 'g'),
    new RegExp(String.raw`\.(?:starts|ends)With\((?:['\x60]/${ownSegment}|paths\.)`, 'g'),
  ])
}
