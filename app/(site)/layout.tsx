import type { ReactNode } from 'react'
import { SiteShell } from '#components/layout/site-shell.tsx'
import { currentActor, currentTheme } from '#lib/auth/current'
import { currentSite } from '#lib/site/current'
import { SampleNotice } from '../sample-notice.tsx'

export default async function Layout({ children }: { children: ReactNode }): Promise<ReactNode> {
  return (
    <SiteShell actor={await currentActor()} site={await currentSite()} theme={await currentTheme()}>
      <SampleNotice />
      {children}
    </SiteShell>
  )
}
