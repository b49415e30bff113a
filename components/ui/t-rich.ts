import { cloneElement, createElement, Fragment, isValidElement, type ReactNode } from 'react'
import { t } from '#lib/translation/t'

/** Stands for a `<` in a value, so that users' text can't become a tag. */
const lessThan = '\uFDD3'

/**
 * Translates a sentence with markup. An element wraps the words of its tag, or takes the place of its placeholder:
 * `tRich('Read the <link>notes</link> of {name}.', { link: <a href={href} />, name: <bdi>{name}</bdi> })`.
 */
export function tRich(english: string, values: Record<string, ReactNode>): ReactNode {
  const plain = Object.entries(values).map(([name, value]) => {
    if (typeof value === 'string') return [name, value.replaceAll('<', lessThan)]
    return [name, typeof value === 'object' ? `<${name}></${name}>` : value]
  })
  // `split` returns groups of three: plain text, a tag's name, and the words inside that tag.
  const nodesOf = (text: string): ReactNode[] =>
    text.split(/<(\w+)>(.*?)<\/\1>/s).flatMap((part, at, parts): ReactNode[] => {
      if (at % 3 === 0) return part ? [part.replaceAll(lessThan, '<')] : []
      if (at % 3 === 2) return []
      const [value, words] = [values[part], parts[at + 1]]
      return [words && isValidElement(value) ? cloneElement(value, undefined, ...nodesOf(words)) : value]
    })
  return createElement(Fragment, null, ...nodesOf(t(english, Object.fromEntries(plain))))
}
