import type { ReactNode } from 'react'
import { CurrentSiteShell } from '#app/current-site-shell.tsx'
import { SampleNotice } from '#app/sample-notice.tsx'
import { EditorActionsProvider } from '#components/editor/editor-actions.tsx'
import { NoticeBar } from '#components/layout/notice-bar.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { TextLink } from '#components/ui/text-link.tsx'
import { env } from '#lib/env'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { autosave, findLinks, preview, upload } from './editor-actions.ts'

export default function Layout({ children }: { children: ReactNode }): ReactNode {
  return (
    <CurrentSiteShell>
      <NoticeBar>
        <SampleNotice />
        {env().mailUrl ? null : <LocalMailNotice />}
      </NoticeBar>
      <EditorActionsProvider actions={{ autosave, findLinks, preview, upload }}>{children}</EditorActionsProvider>
    </CurrentSiteShell>
  )
}

/** Phones have room for one line. After the sample's notice, which says enough, they show only the link. */
function LocalMailNotice(): ReactNode {
  return (
    <aside aria-label={t('Local mode')}>
      <span className="max-sm:[aside+aside>&]:hidden">
        {tRich('No one gets emails<wideOnly> from this site until it’s online</wideOnly>.', {
          wideOnly: <span className="max-sm:hidden" />,
        })}{' '}
      </span>
      <TextLink href={paths.localMail()} className="-my-0.5 inline-flex min-h-6 items-center">
        {t('Local mailbox')}
      </TextLink>
    </aside>
  )
}
