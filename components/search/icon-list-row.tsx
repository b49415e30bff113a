import type { ReactNode } from 'react'
import { TextLink } from '#components/ui/text-link.tsx'
import { directionOf } from '#lib/text/unicode'
import { type IconKind, ItemKindIcon } from './item-kind-icon.tsx'

type Props = {
  kind: IconKind
  title: string
  href: string | null
  as?: 'p' | 'h2' | 'h3'
  facts: ReactNode
  children?: ReactNode
  /** The direction of `children`, if they aren't a string. */
  textDirection?: 'ltr' | 'rtl'
}

/** An item of a `ul.entry-rows` list: an icon, a title, one line of details and an optional short text. */
export function IconListRow({ kind, title, href, as: Title = 'p', facts, children, textDirection }: Props): ReactNode {
  return (
    <li className="entry-row">
      <ItemKindIcon kind={kind} />
      <div>
        <Title className="entry-title">
          {href === null ? (
            <bdi dir={directionOf(title)}>{title}</bdi>
          ) : (
            <TextLink href={href} className="title-link">
              <bdi dir={directionOf(title)}>{title}</bdi>
            </TextLink>
          )}
        </Title>
        <p className="fact text-muted">{facts}</p>
        {children ? (
          <p
            dir={typeof children === 'string' ? directionOf(children) : (textDirection ?? 'auto')}
            className="entry-line"
          >
            {children}
          </p>
        ) : null}
      </div>
    </li>
  )
}
