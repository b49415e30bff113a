import type { ReactNode } from 'react'
import { t } from '#lib/translation/t'

type PublishState = { isPublished: boolean; mayPublish: boolean; eventIsDraft: boolean }

export function NotesVisibilityHint(publishState: PublishState): ReactNode {
  return <p className="font-semibold">{whoCanReadNotesText(publishState)}</p>
}

function whoCanReadNotesText({ isPublished, mayPublish, eventIsDraft }: PublishState): string {
  if (eventIsDraft)
    return t(
      'Once these notes and their event are published, everyone on the web can read these notes and see their photos.',
    )
  if (isPublished) return t('Right now, everyone on the web can read these notes and see their photos.')
  return mayPublish
    ? t('Once you publish, everyone on the web can read these notes and see their photos.')
    : t('Once an organizer publishes, everyone on the web can read these notes and see their photos.')
}
