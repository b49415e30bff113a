'use client'

import { ChevronDown } from 'lucide'
import { lazy, type MouseEvent, type ReactNode, Suspense, useRef, useState } from 'react'
import { ForgetBrowserForm } from '#components/ui/forget-browser-form.tsx'
import { Icon } from '#components/ui/icon.tsx'
import { NavLink } from '#components/ui/nav-link.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

// The menu's code is loaded when its button is hovered or focused.
const fetchMenu = () => import('#components/ui/link-menu.tsx')
const LinkMenu = lazy(fetchMenu)

export type MenuLink = { label: string; href: string }

/** This menu is a plain `<details>` until its code loads and adds arrow keys, typeahead and Escape. */
export function AccountMenu({ name, links }: { name: string; links: readonly MenuLink[] }): ReactNode {
  const summary = useRef<HTMLElement>(null)
  const signOut = useRef<HTMLFormElement>(null)
  const wasOpen = useRef(false)
  const [ready, setReady] = useState(false)
  const [open, setOpen] = useState(false)
  const preloadMenu = (): void => {
    if (!ready)
      fetchMenu().then(
        () => setReady(true),
        () => undefined,
      )
  }
  const toggle = (event: MouseEvent<HTMLElement>): void => {
    const showsPlainList = event.currentTarget.closest('details')?.open && !open
    if (!ready || showsPlainList) return

    event.preventDefault()
    setOpen(!wasOpen.current)
  }
  return (
    // A summary tells screen readers whether its `<details>` is open, whatever `aria-expanded` says.
    <details className="account" open={open}>
      {/* biome-ignore lint/a11y/noStaticElementInteractions: a summary is the browser’s own control */}
      <summary
        ref={summary}
        className="nav-link"
        aria-haspopup={ready ? 'menu' : undefined}
        onPointerEnter={preloadMenu}
        onFocus={preloadMenu}
        // The menu closes on this press before it bubbles, and the click that follows must not open it again.
        onPointerDownCapture={() => {
          wasOpen.current = open
        }}
        onKeyDown={() => {
          wasOpen.current = false
        }}
        onClick={toggle}
      >
        {tRich('<hidden>Account of </hidden>{name}', {
          hidden: <span className="sr-only" />,
          name: (
            <span dir="auto" className="max-w-[12ch] truncate xl:max-w-[20ch]">
              {name}
            </span>
          ),
        })}
        <Icon of={ChevronDown} />
      </summary>
      <ul className="popup account-links" hidden={open}>
        {links.map(({ label, href }) => (
          <li key={label}>
            <NavLink href={href} className="popup-item">
              {label}
            </NavLink>
          </li>
        ))}
        <li>
          <ForgetBrowserForm ref={signOut} action={paths.api.signOut()}>
            <button type="submit" className="popup-item w-full">
              {t('Sign out')}
            </button>
          </ForgetBrowserForm>
        </li>
      </ul>
      {ready ? (
        <Suspense>
          <LinkMenu
            anchor={summary}
            open={open}
            onOpenChange={setOpen}
            links={links}
            label={t('Account')}
            last={{ label: t('Sign out'), act: () => signOut.current?.requestSubmit() }}
          />
        </Suspense>
      ) : null}
    </details>
  )
}
