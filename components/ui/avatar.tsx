import type { ReactNode } from 'react'
import { charactersOf } from '#lib/text/unicode'
import { cx } from './cx.ts'
import { paleColorStyle } from './pale-color.ts'

type Size = 'small' | 'medium' | 'large'

const avatarClass = (size: Size) => cx('avatar', size !== 'medium' && `avatar-${size}`)

const pronoun = '(?:she|hers?|he|him|his|they|them|theirs?|it|xe|ze|any|sie|er|ella|elle|[eé]l|il|ela|ele)'

/** Patterns for what people add to their names, such as pronouns and titles. They are removed in this order. */
const additions = [
  /\([^()]*\)|\[[^[\]]*\]/g,
  new RegExp(String.raw`(?:^|[\s,])(?:${pronoun}(?: ?/ ?\p{L}+)+|(?:any|all) pronouns)`, 'giu'),
  // An employer or a role, as in "Ana Lima | Acme". A comma isn't a separator here, since "Lima, Ana" is one name.
  /(?:\s[-–—·•]\s|\s@|\|).*/,
  /^\s*(?:(?:[Dd]ra?|[Pp]rof|Professor|[Mm](?:rs?|s|x)|Miss|Rev|Sir)(?:\.\s*|\s+))+/,
  /[\s,](?:Jr|Sr|II|III|IV|Ph\.?D|M\.?D|MBA|Esq)\.?(?=,|\s|$)/g,
]

/** Removes titles, pronouns and the like, unless nothing would be left. */
function withoutAdditions(name: string): string {
  const bare = additions.reduce((rest, addition) => {
    const shorter = rest.replace(addition, ' ')
    return /[\p{L}\p{N}\p{So}]/u.test(shorter) ? shorter : rest
  }, name)
  // If two or more words come before a comma, they are the full name, so drop the rest: "Ana Lima, Acme".
  return /^\s*[^\s,]+\s+[^\s,][^,]*/.exec(bare)?.[0] ?? bare
}

/** The initials of a name's first and last word. A name without letters gives its first character. */
export function initialsOf(name: string): string {
  const words = withoutAdditions(name).split(/\s+/)
  const letters = words.flatMap((word) => charactersOf(word).find((one) => /\p{L}/u.test(one)) ?? [])
  const [first = charactersOf(name.trim())[0] ?? '', ...others] = letters.map((letter) => letter.toUpperCase())
  // In scripts without capitals, two initials would read as a word.
  return /\p{Lu}/u.test(first) ? first + (others.at(-1) ?? '') : first
}

/** A person's initials. Use it only where their name may be shown. Screen readers skip it, so put the name nearby. */
export function Avatar({ name, size = 'medium' }: { name: string; size?: Size }): ReactNode {
  return (
    <span
      aria-hidden="true"
      className={avatarClass(size)}
      style={paleColorStyle(name)}
      data-initials={initialsOf(name)}
    />
  )
}

type Props = { names: readonly string[]; total?: number; most?: number; size?: Size }

/** A row of the first few avatars, then "+N" for the rest of `total`. Renders nothing if there are no names. */
export function Avatars({ names, total = names.length, most = 5, size = 'medium' }: Props): ReactNode {
  const shown = names.slice(0, most)
  if (shown.length === 0) return null
  return (
    <span aria-hidden="true" className="avatars">
      {shown.map((name, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: two people can have the same name
        <Avatar key={at} name={name} size={size} />
      ))}
      {total > shown.length ? (
        <span className={cx(avatarClass(size), 'avatar-more')} data-initials={`+${total - shown.length}`} />
      ) : null}
    </span>
  )
}
