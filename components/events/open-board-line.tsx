import type { ReactNode } from 'react'
import { TextLink } from '#components/ui/text-link.tsx'
import type { EventPageView } from '#domains/events/view'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

/** The way to a live event's board, for someone whose main button does something else. */
export function OpenBoardLine({ event }: { event: Pick<EventPageView, 'slug' | 'mode'> }): ReactNode {
  const questions = {
    online: t('Already on the call?'),
    hybrid: t('In the room, or already on the call?'),
    'in-person': t('Already in the room?'),
  }

  return (
    <p>
      {questions[event.mode]} <TextLink href={paths.board(event.slug)}>{t('Open the board')}</TextLink>
    </p>
  )
}
