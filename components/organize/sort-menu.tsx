import { Check, ChevronDown } from 'lucide'
import type { ReactNode } from 'react'
import { DetailsMenu } from '#components/ui/details-menu.tsx'
import { Icon } from '#components/ui/icon.tsx'
import { Link } from '#components/ui/link.tsx'
import { t } from '#lib/translation/t'

export type SortOrder = { label: string; href: string; current: boolean }

/** The menu that sorts a list in Organize. It stands at the end of its line. Plain links, so it needs no JavaScript. */
export function SortMenu({ orders }: { orders: readonly SortOrder[] }): ReactNode {
  const summary = (
    <>
      <span className="sr-only">{t('Sort')}: </span>
      {orders.find(({ current }) => current)?.label}
      <Icon of={ChevronDown} size={14} />
    </>
  )

  return (
    <DetailsMenu summary={summary} summaryClass="chip" className="ms-auto">
      <div className="popup">
        <SortLinks orders={orders} />
      </div>
    </DetailsMenu>
  )
}

/** The orders of a list, as items of a menu. */
export function SortLinks({ orders }: { orders: readonly SortOrder[] }): ReactNode {
  return (
    <nav aria-label={t('Sort')}>
      {orders.map(({ label, href, current }) => (
        <Link
          key={href}
          href={href}
          scroll={false}
          aria-current={current ? 'true' : undefined}
          className="popup-item justify-between gap-4"
        >
          {label}
          {current ? <Icon of={Check} /> : null}
        </Link>
      ))}
    </nav>
  )
}
