import type { CompiledMessage, CompiledMessageToken } from '@lingui/message-utils/compileMessage'

const compiled = new Map<string, CompiledMessage>()

/**
 * Compiles one of our English texts for Lingui, whose own compiler would add 7 KB to every page. It knows neither quoting nor
 * `offset`. A test checks that both compilers agree on all our texts.
 */
export function compileEnglish(english: string): CompiledMessage {
  const tokens = compiled.get(english) ?? readText(english.split(/([{}])/), false)
  compiled.set(english, tokens)
  return tokens
}

/** Consumes `parts`, in which texts and braces alternate, up to the brace that closes this text. */
function readText(parts: string[], inPlural: boolean): CompiledMessageToken[] {
  const tokens: CompiledMessageToken[] = []
  for (;;) {
    const text = parts.shift() ?? ''
    tokens.push(...(inPlural ? text.split(/(#)/) : [text]).filter(Boolean))
    if (parts.shift() !== '{') return tokens
    const [name = '', type, firstCase] = (parts.shift() ?? '').split(/, */)
    const cases: Record<string, CompiledMessageToken[]> = {}
    for (let key = firstCase; parts.shift() === '{'; key = parts.shift())
      cases[key?.replace('=', '').trim() ?? ''] = readText(parts, inPlural || type !== 'select')
    tokens.push(type ? (firstCase ? [name, type, cases] : [name, type]) : [name])
  }
}
