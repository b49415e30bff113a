'use client'

import type { ReactNode } from 'react'
import { useIsMembersOnly } from '#components/ui/site-access.tsx'
import { t } from '#lib/translation/t'

type PublishState = { isPublished: boolean; mayPublish: boolean; eventIsDraft: boolean }

export function NotesVisibilityHint(publishState: PublishState): ReactNode {
  const textOf = useIsMembersOnly() ? whenMembersCanReadText : whenEveryoneCanReadText

  return <p className="font-semibold">{textOf(publishState)}</p>
}

function whenEveryoneCanReadText({ isPublished, mayPublish, eventIsDraft }: PublishState): string {
  if (eventIsDraft)
    return t(
      'Once these notes and their event are published, everyone on the web can read these notes and see their photos.',
    )
  if (isPublished) return t('Right now, everyone on the web can read these notes and see their photos.')
  return mayPublish
    ? t('Once you publish, everyone on the web can read these notes and see their photos.')
    : t('Once an organizer publishes, everyone on the web can read these notes and see their photos.')
}

function whenMembersCanReadText({ isPublished, mayPublish, eventIsDraft }: PublishState): string {
  if (eventIsDraft)
    return t('Once these notes and their event are published, all members can read these notes and see their photos.')
  if (isPublished) return t('Right now, all members can read these notes and see their photos.')
  return mayPublish
    ? t('Once you publish, all members can read these notes and see their photos.')
    : t('Once an organizer publishes, all members can read these notes and see their photos.')
}
