'use client'

import type { ReactNode } from 'react'
import { useBrowserValue } from '#components/ui/use-browser-value.ts'

const currentFragment = () => location.hash

/** The path to return to after signing in. The server never sees a link's fragment, but browsers keep it in a redirect. */
export function ReturnPathField({ to = '' }: { to?: string | undefined }): ReactNode {
  const fragment = useBrowserValue(currentFragment, '')

  return <input type="hidden" name="to" value={to && !to.includes('#') ? to + fragment : to} />
}
