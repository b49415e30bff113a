'use client'

import type { ReactNode } from 'react'
import { haveSameItems } from '#components/board/live/board-lookup-maps.ts'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { useDiscussionControls } from '#components/board/parts/on-demand-controls.ts'
import { PersonAvatar, PersonName, PersonStatus } from '#components/board/parts/person-name.tsx'
import { RefusalMessage } from '#components/board/parts/refusal-message.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import type { Id } from '#lib/board/model/state'
import { t } from '#lib/translation/t'
import { raisedHandsOf } from './raise-hand-button.tsx'

export function SpeakingQueue({ topicId }: { topicId: Id }): ReactNode {
  const speaker = useBoard(({ view, index }) => index.people.get(view.speakerId ?? ''))
  const hands = useBoard(({ view }) => raisedHandsOf(view), haveSameItems)
  const takesPart = useBoard(({ me }) => me !== null && !me.removed)
  const controls = useDiscussionControls()
  const waiting = hands.length > 0
  const several = hands.length > 1
  return (
    // A long list scrolls, so it must be focusable for keyboard users.
    <section aria-labelledby="speakers" className="speakers" tabIndex={several ? 0 : undefined}>
      <h3 id="speakers" className={waiting && !speaker ? 'speakers-title' : 'sr-only'}>
        {waiting && !speaker ? t('Waiting to speak') : t('Speaking')}
      </h3>
      {speaker ? (
        <p className="speaker">
          <PersonAvatar id={speaker.id} />
          <span>{tRich('{name} is speaking', { name: <bdi>{speaker.name}</bdi> })}</span>
        </p>
      ) : null}
      {waiting ? (
        <ol className="hands">
          {hands.map((person) => (
            <li key={person.id}>
              {controls ? (
                <controls.RaisedHandButtons topicId={topicId} person={person} />
              ) : (
                <>
                  <PersonName person={person} />
                  <PersonStatus id={person.id} fresh={false} />
                </>
              )}
            </li>
          ))}
        </ol>
      ) : null}
      {several ? (
        <p className="fact text-muted">
          {controls ? t('New voices go first. Pick a name to skip ahead.') : t('New voices go first.')}
        </p>
      ) : null}
      {takesPart && !speaker && !waiting ? (
        <p className="speakers-advice text-muted">
          {controls
            ? t('Raised hands show up here.')
            : t('Raise your hand to speak, and add a note when something’s worth remembering.')}
        </p>
      ) : null}
      <RefusalMessage place="hands" />
    </section>
  )
}
