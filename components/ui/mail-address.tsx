'use client'

import { type ReactNode, useEffect, useState } from 'react'
import { mailtoLink } from './mailto.ts'

/**
 * An email address that is hidden from address harvesters: it is sent in two parts, shown as "name (at) host" without
 * JavaScript, and as a link with it.
 */
export function ObfuscatedEmailAddress({ user, host }: { user: string; host: string }): ReactNode {
  const [hydrated, setHydrated] = useState(false)
  useEffect(() => setHydrated(true), [])
  if (!hydrated)
    return (
      <span className="wrap-anywhere">
        {user} (at) {host}
      </span>
    )
  return (
    <a href={mailtoLink(`${user}@${host}`)} className="wrap-anywhere">
      {user}@{host}
    </a>
  )
}
