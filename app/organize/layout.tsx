import type { ReactNode } from 'react'
import { SampleNotice } from '#app/sample-notice.tsx'
import { EditorActionsProvider } from '#components/editor/editor-actions.tsx'
import { SiteShell } from '#components/layout/site-shell.tsx'
import { currentActor, currentTheme } from '#lib/auth/current-request'
import { currentSite } from '#lib/site/cached-settings'
import { autosave, findLinks, preview, upload } from './editor-actions.ts'

export default async function Layout({ children }: { children: ReactNode }): Promise<ReactNode> {
  return (
    <SiteShell actor={await currentActor()} site={await currentSite()} theme={await currentTheme()}>
      <SampleNotice />
      <EditorActionsProvider actions={{ autosave, findLinks, preview, upload }}>{children}</EditorActionsProvider>
    </SiteShell>
  )
}
