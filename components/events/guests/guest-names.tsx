import { createElement, type ReactNode } from 'react'
import { tRich } from '#components/ui/t-rich.ts'
import { perLanguage } from '#lib/language'
import { t } from '#lib/translation/t'

/** How many names the summary shows. The rest are collapsed. */
const maxShownNames = 2

const listFormat = perLanguage((language) => new Intl.ListFormat(language))

/** The guests who chose to show their names, and how many others are going: "Ana, Bo, and 12 others are going." */
export function GuestNames({ names, going }: { names: readonly string[]; going: number }): ReactNode {
  const shown = names.slice(0, maxShownNames)
  // `going` and `names` come from separate queries, so `going` can be lower if a guest canceled in between. Plus-ones
  // count as others.
  const others = Math.max(going, names.length) - shown.length
  const rest = others === 0 ? [] : [t('{count, plural, one {# other} other {# others}}', { count: others })]
  const sentence = tRich('{names} {count, plural, one {is} other {are}} going.', {
    names: joinNames([...shown, ...rest]),
    count: shown.length + others,
  })
  if (names.length <= maxShownNames) return <span className="wrap-anywhere">{sentence}</span>
  return (
    <details className="fold fold-head">
      <summary className="text-[length:inherit] wrap-anywhere">
        <span>{sentence}</span>
      </summary>
      <p className="wrap-anywhere">{joinNames(names)}</p>
    </details>
  )
}

/** Joins names into a list, each in a `<bdi>` for its text direction. Spreading avoids keys, as names can repeat. */
function joinNames(names: readonly string[]): ReactNode {
  const parts = listFormat().formatToParts(names)
  return createElement(
    'span',
    null,
    ...parts.map(({ type, value }) => (type === 'element' ? createElement('bdi', null, value) : value)),
  )
}
