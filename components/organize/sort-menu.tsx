'use client'

import { Check, ChevronDown } from 'lucide'
import { type ReactNode, useEffect, useRef, useState } from 'react'
import { Icon } from '#components/ui/icon.tsx'
import { Link } from '#components/ui/link.tsx'
import { t } from '#lib/translation/t'

export type SortOrder = { label: string; href: string; current: boolean }

/** The menu that sorts a list in Organize. It stands at the end of its line. Plain links, so it needs no JavaScript. */
export function SortMenu({ orders }: { orders: readonly SortOrder[] }): ReactNode {
  const menu = useRef<HTMLDetailsElement>(null)
  const [open, setOpen] = useState(false)
  useEffect(() => (open && menu.current ? closeWhenLeft(menu.current) : undefined), [open])

  return (
    <details ref={menu} className="relative ms-auto w-fit shrink-0" onToggle={() => setOpen(!!menu.current?.open)}>
      <summary className="chip cursor-pointer select-none list-none [&::-webkit-details-marker]:hidden">
        <span className="sr-only">{t('Sort')}: </span>
        {orders.find(({ current }) => current)?.label}
        <Icon of={ChevronDown} size={14} />
      </summary>
      <nav aria-label={t('Sort')} className="popup absolute end-0 top-full z-30 mt-1.5 w-max">
        {orders.map(({ label, href, current }) => (
          <Link
            key={href}
            href={href}
            scroll={false}
            aria-current={current ? 'true' : undefined}
            className="popup-item justify-between gap-4"
            onClick={() => menu.current && closeAndFocus(menu.current)}
          >
            {label}
            {current ? <Icon of={Check} /> : null}
          </Link>
        ))}
      </nav>
    </details>
  )
}

function closeAndFocus(menu: HTMLDetailsElement): void {
  menu.open = false
  menu.querySelector('summary')?.focus()
}

/** Closes the menu on Escape, and on a press or the focus elsewhere. Returns a function that stops listening. */
function closeWhenLeft(menu: HTMLDetailsElement): () => void {
  const listening = new AbortController()
  const { signal } = listening
  const closeIfOutside = ({ target }: Event): void => {
    if (target instanceof Node && !menu.contains(target)) menu.open = false
  }

  document.addEventListener('pointerdown', closeIfOutside, { signal })
  document.addEventListener('focusin', closeIfOutside, { signal })
  document.addEventListener('keydown', ({ key }) => key === 'Escape' && closeAndFocus(menu), { signal })

  return () => listening.abort()
}
