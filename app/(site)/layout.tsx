import type { ReactNode } from 'react'
import { CurrentSiteShell } from '#app/current-site-shell.tsx'
import { SampleNotice } from '#app/sample-notice.tsx'

export default function Layout({ children }: { children: ReactNode }): ReactNode {
  return (
    <CurrentSiteShell>
      <SampleNotice />
      {children}
    </CurrentSiteShell>
  )
}
