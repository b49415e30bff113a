import type { ReactNode } from 'react'
import { cx } from '#components/ui/cx.ts'
import { directionOf } from '#lib/text/unicode'
import { contentId } from './skip-link.tsx'

type PageProps = {
  width?: 'wide' | 'text' | 'narrow' | 'organize'
  /** Reduces the top padding, for pages that start with a picture or a `ListTitle`. */
  tight?: boolean
  className?: string
  children: ReactNode
}

/** The widths are `text` for reading, `narrow` for a form, and `organize` for the organizers’ pages. */
export function Page({ width = 'wide', tight = false, className, children }: PageProps): ReactNode {
  const classes = cx(
    'frame flex-1 pb-20 in-[.organize]:pt-2 sm:in-[.organize]:pt-5',
    tight ? 'pt-2 sm:pt-6' : 'pt-10 sm:pt-14',
    width !== 'wide' && `frame-${width}`,
  )
  return (
    <main id={contentId} tabIndex={-1} className={cx(classes, 'outline-none', className)}>
      {children}
    </main>
  )
}

type PageHeaderProps = {
  kicker?: ReactNode
  title: ReactNode
  lead?: ReactNode
  actions?: ReactNode
  className?: string
}

/** The header of a page: a short line above the title, the title, an introduction, and buttons. */
export function PageHeader({ kicker, title, lead, actions, className }: PageHeaderProps): ReactNode {
  return (
    <header
      className={cx(
        'mb-8 flex flex-wrap items-end justify-between gap-x-8 gap-y-5 sm:mb-10 in-[.organize]:mb-4 in-[.organize]:items-center in-[.organize]:gap-y-3 sm:in-[.organize]:mb-5',
        className,
      )}
    >
      <div className="min-w-0 max-w-[44rem]">
        {kicker ? <p className="fact mb-2 text-muted in-[.organize]:mb-0.5">{kicker}</p> : null}
        <h1
          dir={typeof title === 'string' ? directionOf(title) : 'auto'}
          className="heading-tight text-display wrap-anywhere in-[.organize]:text-title"
        >
          {title}
        </h1>
        {lead ? (
          <p className="mt-4 text-lead text-balance text-muted in-[.organize]:mt-2 in-[.organize]:text-body max-sm:in-[.organize]:text-fine">
            {lead}
          </p>
        ) : null}
      </div>
      {actions ? <div className="flex flex-wrap gap-3">{actions}</div> : null}
    </header>
  )
}

/** The title of Events, Notes, Library and Search. It stays at one height, whatever stands beside it. */
export function ListTitle({ children }: { children: ReactNode }): ReactNode {
  return <h1 className="heading-tight self-start py-1.5 text-display">{children}</h1>
}

type SectionProps = { title: ReactNode; aside?: ReactNode; id?: string; className?: string; children: ReactNode }

export function Section({ title, aside, id, className, children }: SectionProps): ReactNode {
  return (
    <section id={id} className={cx('mt-12 first:mt-0 sm:mt-16 in-[.organize]:not-first:mt-10', className)}>
      <div className="mb-5 flex flex-wrap items-baseline justify-between gap-x-6 gap-y-1">
        <h2 className="text-title in-[.organize]:text-lead">{title}</h2>
        {aside ? <div className="fact text-muted">{aside}</div> : null}
      </div>
      {children}
    </section>
  )
}
