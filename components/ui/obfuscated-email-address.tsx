'use client'

import { type ReactNode, useEffect, useState } from 'react'
import { t } from '#lib/translation/t'
import { mailtoLink } from './mailto.ts'

/** An email address, sent in two parts to hide it from spam bots. Without JavaScript, it reads "name (at) host". */
export function ObfuscatedEmailAddress({ user, host }: { user: string; host: string }): ReactNode {
  const [hydrated, setHydrated] = useState(false)
  useEffect(() => setHydrated(true), [])
  if (!hydrated) return <span className="wrap-anywhere">{t('{user} (at) {domain}', { user, domain: host })}</span>
  return (
    <a href={mailtoLink(`${user}@${host}`)} className="wrap-anywhere">
      {user}@{host}
    </a>
  )
}
