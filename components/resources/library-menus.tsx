'use client'

import { ChevronDown } from 'lucide'
import { useRouter } from 'next/navigation'
import { type ReactNode, startTransition, useOptimistic } from 'react'
import { Button } from '#components/ui/button.tsx'
import { Icon } from '#components/ui/icon.tsx'
import { t } from '#lib/translation/t'
import { KeptFilters } from './library-kept-filters.tsx'

/** `name` is the menu's query parameter, and each option's `href` the list with that choice. */
export type LibraryMenu = {
  name: string
  label: string
  value: string
  options: { value: string; label: string; href: string }[]
}

type Props = {
  /** The address of the list, whose other filters stay. */
  current: string
  menus: readonly LibraryMenu[]
}

/** Menus that change the list at once. Without JavaScript, they are a form with a button. */
export function LibraryMenus({ current, menus }: Props): ReactNode {
  return (
    <form method="get" action={current.split('?')[0]} className="library-menus">
      <KeptFilters from={current} except={menus.map(({ name }) => name)} />
      {menus.map((menu) => (
        <Menu key={menu.name} {...menu} />
      ))}
      <Button type="submit" variant="secondary" size="small" className="library-apply">
        {t('Apply')}
      </Button>
    </form>
  )
}

function Menu({ name, label, value, options }: LibraryMenu): ReactNode {
  const router = useRouter()
  const [shown, show] = useOptimistic(value)
  const choose = (chosen: string): void =>
    startTransition(() => {
      show(chosen)
      const href = options.find((option) => option.value === chosen)?.href
      // Scrolling would also move the focus, away from someone who goes through the options by keyboard.
      if (href) router.push(href, { scroll: false })
    })

  return (
    <span className="library-menu">
      <select name={name} aria-label={label} value={shown} onChange={({ target }) => choose(target.value)}>
        {options.map((option) => (
          <option key={option.value} value={option.value}>
            {option.label}
          </option>
        ))}
      </select>
      <Icon of={ChevronDown} size={14} />
    </span>
  )
}
