'use client'

import { Hand } from 'lucide'
import type { ReactNode } from 'react'
import { haveSameItems } from '#components/board/live/board-lookup-maps.ts'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { mayRunDiscussion } from '#components/board/live/may-run-discussion.ts'
import { raisedHandsOf } from '#components/board/live/people.ts'
import { MoreButton } from '#components/board/parts/more-button.tsx'
import { OnCallBadge, PersonAvatar, PersonName, PersonStatus } from '#components/board/parts/person-name.tsx'
import { Icon } from '#components/ui/icon.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { t } from '#lib/translation/t'

/** Who is speaking and who is next, in a row that keeps its height. */
export function SpeakingQueue(): ReactNode {
  const speaker = useBoard(({ view, index }) => index.people.get(view.speakerId ?? ''))
  const hands = useBoard(({ view }) => raisedHandsOf(view), haveSameItems)
  const runs = useBoard(mayRunDiscussion)
  const joined = useBoard(({ me }) => me !== null)
  const [next] = hands
  return (
    <section aria-label={t('Speaking')} className="stage-edge speakers">
      {speaker ? <PersonAvatar id={speaker.id} /> : <Icon of={Hand} size={20} />}
      <div className="speakers-text">
        {speaker ? <p className="speaker">{tRich('{name} is speaking', { name: <bdi>{speaker.name}</bdi> })}</p> : null}
        {!speaker && next ? <p className="speaker">{t('Waiting to speak')}</p> : null}
        {next ? (
          <p className="next-speakers">
            {nextSpeakersText(
              <>
                {/* First, since a long name cuts off the rest of the row. */}
                <OnCallBadge id={next.id} iconOnly />
                <PersonName person={next} />
                {runs ? <PersonStatus id={next.id} /> : null}
              </>,
              hands.length - 1,
            )}
          </p>
        ) : null}
        {speaker || next ? null : (
          <p className="text-muted">
            {joined ? t('Raised hands show up here.') : t('Join the board to see who’s here.')}
          </p>
        )}
      </div>
      {runs || next ? <MoreButton label={t('Raised hands')} dialog={{ kind: 'speakers' }} /> : null}
    </section>
  )
}

function nextSpeakersText(name: ReactNode, count: number): ReactNode {
  return count > 0 ? tRich('Next: {name} and {count} more', { name, count }) : tRich('Next: {name}', { name })
}
