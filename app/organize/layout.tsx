import type { ReactNode } from 'react'
import { CurrentSiteShell } from '#app/current-site-shell.tsx'
import { SampleNotice } from '#app/sample-notice.tsx'
import { EditorActionsProvider } from '#components/editor/editor-actions.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { TextLink } from '#components/ui/text-link.tsx'
import { env } from '#lib/env'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { autosave, findLinks, preview, upload } from './editor-actions.ts'

export default function Layout({ children }: { children: ReactNode }): ReactNode {
  return (
    <CurrentSiteShell>
      <SampleNotice />
      {env().mailUrl ? null : (
        <aside aria-label={t('Local mode')} className="bg-surface/60 px-3 py-1.5 text-center text-fine">
          {tRich('No one gets emails from this site until it’s online. They go to the <link>local mailbox</link>.', {
            link: <TextLink href={paths.localMail()} />,
          })}
        </aside>
      )}
      <EditorActionsProvider actions={{ autosave, findLinks, preview, upload }}>{children}</EditorActionsProvider>
    </CurrentSiteShell>
  )
}
