import { ArrowLeft } from 'lucide'
import { Fragment, type ReactNode } from 'react'
import { directionOf } from '#lib/text/unicode'
import { Icon } from './icon.tsx'
import { TextLink } from './text-link.tsx'

/** Breadcrumb links to the parent pages, outermost first. Pass it as the `kicker` of a `PageHeader`. */
export function BackLink({ to }: { to: readonly (readonly [label: string, href: string])[] }): ReactNode {
  return (
    <span className="back-link">
      <Icon of={ArrowLeft} />
      {to.map(([label, href], at) => (
        <Fragment key={href}>
          {at > 0 ? <span aria-hidden="true">/</span> : null}
          <TextLink href={href} className="title-link touch">
            <bdi dir={directionOf(label)}>{label}</bdi>
          </TextLink>
        </Fragment>
      ))}
    </span>
  )
}
