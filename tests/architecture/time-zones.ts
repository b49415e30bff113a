import { importsOf, lazyImportsOf, type Source } from '#tests/architecture/files'
import { owners } from '#tests/architecture/layout'
import { withoutComments } from '#tests/architecture/text'

// Rule 7: one module has the rules of time zones, and browsers don't load it.

const options = String.raw`(?:[^()]|\([^()]*\))*`
const notInUtc = String.raw`\((?!${options}timeZone: 'UTC')`

const otherWays = [
  new RegExp(String.raw`DateTimeFormat${notInUtc}(?!${options}\)\.resolvedOptions)`, 'g'),
  new RegExp(String.raw`\.toLocale(?:Date|Time)String${notInUtc}`, 'g'),
  // Numbers have this method too, so its options must show that it formats a date.
  new RegExp(String.raw`\.toLocaleString${notInUtc}${options}\b(?:timeZone|\w+Style|month|day|hour)\b`, 'g'),
  /\.(?:[gs]et(?:FullYear|Month|Date|Day|Hours|Minutes)|getTimezoneOffset|to(?:Date|Time)String)\(/g,
  /\bTemporal\.|\bgetTimeZones\b|OffsetInMinutes\b|from '(?:moment|luxon|temporal)/g,
  /\bAT TIME ZONE (?!'UTC')/g,
]

/** Finds code that asks Node, a browser, PostgreSQL or a package for a zone's rules. */
export function otherZoneRules({ path, text }: Source): string[] {
  const allowed: readonly string[] = owners.zoneRules
  if (!/^(?:app|components|lib|prisma)\//.test(path) || allowed.includes(path)) return []

  const code = withoutComments(text)
  return otherWays
    .flatMap((way) => code.match(way) ?? [])
    .map((what) => `${path}: use ${allowed[0]} instead of ${what}`)
}

/** The chains of imports that lead from a client component to the rules. */
export function zoneRulesInBrowsers(sources: readonly Source[]): string[] {
  const byPath = new Map(sources.map((source) => [source.path, source]))
  const clients = sources.filter(({ text }) => /^'use client'/m.test(text))
  const chains = new Map(clients.map(({ path }) => [path, path]))

  // The loop also visits the entries that it adds.
  for (const [path, chain] of chains) {
    const source = byPath.get(path)
    if (!source || /^'use server'/m.test(source.text)) continue

    const loaded = importsOf(source).flatMap(({ target, typeOnly }) => (typeOnly ? [] : target))
    for (const target of [...loaded, ...lazyImportsOf(source)])
      if (!chains.has(target)) chains.set(target, `${chain} -> ${target}`)
  }

  return [...chains].flatMap(([path, chain]) => (path.startsWith('moment') ? chain : []))
}
