import { type CompiledMessage, compileMessageOrThrow } from '@lingui/message-utils/compileMessage'

/** A message compiled by Lingui; null if its syntax is wrong. */
export function tryCompiling(message: string, mapText?: (text: string) => string): CompiledMessage | null {
  try {
    return compileMessageOrThrow(message, mapText)
  } catch {
    return null
  }
}

type Token = CompiledMessage[number]

const casesOf = (token: Token): Record<string, unknown> | null =>
  typeof token[2] === 'object' ? (token[2] as Record<string, unknown>) : null

/** A message's tokens, with those in the cases of its plurals and selects. */
const allTokensOf = (message: CompiledMessage): Token[] =>
  message.flatMap((token) => [
    token,
    ...Object.values(casesOf(token) ?? {})
      .filter(Array.isArray)
      .flatMap(allTokensOf),
  ])

/** The names of a message's placeholders, and its tags, sorted. */
export function placeholdersOf(message: CompiledMessage): string[] {
  const names = allTokensOf(message).flatMap((token) =>
    typeof token === 'string' ? (token.match(/<\/?\w+>/g) ?? []) : token[0],
  )
  return [...new Set(names)].sort()
}

/** The cases that each translation needs too: all of a select, and a plural's exact numbers. */
const neededCasesOf = (message: CompiledMessage) =>
  allTokensOf(message).flatMap((token) =>
    Object.keys(casesOf(token) ?? {}).flatMap((key) =>
      token[1] === 'select' || /^\d/.test(key) ? `${token[0]} ${key}` : [],
    ),
  )

/** Why a translation can't be used; null if it can. `pluralForms` are those of its language, such as `one` and `other`. */
export function translationProblemOf(
  english: string,
  translation: string,
  pluralForms: readonly string[],
): string | null {
  if (!/[{}<]/.test(english + translation)) return null
  const [source, message] = [tryCompiling(english) ?? [], tryCompiling(translation)]
  if (!message) return 'Its braces or cases are wrong.'
  if (placeholdersOf(message).join() !== placeholdersOf(source).join())
    return `It needs exactly these placeholders and tags: ${placeholdersOf(source).join(' ')}`
  const isOutOfOrder = ([, tag]: string[]) => translation.indexOf(`</${tag}>`) < translation.indexOf(`<${tag}>`)
  if ([...english.matchAll(/<\/(\w+)>/g)].some(isOutOfOrder)) return 'A tag closes before it opens.'
  const lacking = neededCasesOf(source).find((one) => !neededCasesOf(message).includes(one))
  if (lacking) return `It lacks the case ${lacking}.`
  for (const token of allTokensOf(message)) {
    if (typeof token === 'string' || !token[1] || (token[1] === 'number' && !token[2])) continue
    if (!/^(?:plural|select|selectordinal)$/.test(token[1])) return `It can't format ${token[0]} in that way.`
    const form = (token[1] === 'plural' ? [...pluralForms, 'other'] : ['other']).find((one) => !casesOf(token)?.[one])
    if (form) return `It lacks the form “${form}” for ${token[0]}.`
  }
  return null
}

/** The plural forms that a language uses for counts below 200. Its form for millions falls back to `other`. */
export function pluralFormsOf(language: string): string[] {
  const rules = new Intl.PluralRules(language)
  return [...new Set(Array.from({ length: 200 }, (_, count) => rules.select(count)))]
}
