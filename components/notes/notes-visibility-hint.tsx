'use client'

import type { ReactNode } from 'react'
import { useIsMembersOnly } from '#components/ui/site-access.tsx'
import type { NotesVisibility } from '#domains/notes/view'
import { t } from '#lib/translation/t'

type PublishState = { visibility: NotesVisibility; mayPublish: boolean; eventIsDraft: boolean }

/** Says who can read the notes now, or after each button. */
export function NotesVisibilityHint(publishState: PublishState): ReactNode {
  const membersOnly = useIsMembersOnly()
  const publishedText = membersOnly ? whenMembersCanReadText : whenEveryoneCanReadText
  const { visibility, mayPublish, eventIsDraft } = publishState

  return (
    <p className="font-semibold">
      {publishedText(publishState)}{' '}
      {mayPublish && visibility !== 'published' && !eventIsDraft ? sharedText(visibility, membersOnly) : null}
    </p>
  )
}

function sharedText(visibility: 'draft' | 'shared', membersOnly: boolean): string {
  if (visibility === 'shared')
    return membersOnly
      ? t('Until then, only members with the link can.')
      : t('Until then, only people with the link can.')

  return membersOnly
    ? t('If you share them, only members with the link can.')
    : t('If you share them, only people with the link can.')
}

function whenEveryoneCanReadText({ visibility, mayPublish, eventIsDraft }: PublishState): string {
  if (eventIsDraft)
    return t(
      'Once these notes and their event are published, everyone on the web can read these notes and see their photos.',
    )
  if (visibility === 'published') return t('Right now, everyone on the web can read these notes and see their photos.')
  return mayPublish
    ? t('Once you publish, everyone on the web can read these notes and see their photos.')
    : t('Once an organizer publishes, everyone on the web can read these notes and see their photos.')
}

function whenMembersCanReadText({ visibility, mayPublish, eventIsDraft }: PublishState): string {
  if (eventIsDraft)
    return t('Once these notes and their event are published, all members can read these notes and see their photos.')
  if (visibility === 'published') return t('Right now, all members can read these notes and see their photos.')
  return mayPublish
    ? t('Once you publish, all members can read these notes and see their photos.')
    : t('Once an organizer publishes, all members can read these notes and see their photos.')
}
