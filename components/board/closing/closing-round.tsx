'use client'

import { type ReactNode, useRef, useState } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { linePlace } from '#components/board/live/places.ts'
import { CommandButton } from '#components/board/parts/command-button.tsx'
import { HiddenByModeratorNotice } from '#components/board/parts/hidden-by-moderator-notice.tsx'
import { HideButton } from '#components/board/parts/hide-button.tsx'
import { RefusalMessage } from '#components/board/parts/refusal-message.tsx'
import { TextWithLinks } from '#components/board/parts/text-with-links.tsx'
import { Avatar } from '#components/ui/avatar.tsx'
import { Button } from '#components/ui/button.tsx'
import { Card } from '#components/ui/card.tsx'
import { StickyNote } from '#components/ui/sticky-note.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { isClosingRoundOpen } from '#lib/board/view/takeaways'
import type { TakeawayView } from '#lib/board/view/view'
import { t } from '#lib/translation/t'
import { directionOf } from '#lib/unicode'
import { TakeawayForm, takeawayErrorKey } from './takeaway-form.tsx'

export function useMayWriteTakeaway(): boolean {
  const { pageTime } = useBoardLive()
  return useBoard(
    ({ view, me, joined, viewer }) =>
      (joined || viewer.checkedIn === true) &&
      me?.removed === false &&
      !view.notesWithheld &&
      isClosingRoundOpen(view, pageTime),
  )
}

/** The closing round: asks each participant for one takeaway, and shows them all, the viewer's own first. */
export function ClosingRound(): ReactNode {
  const mayWrite = useMayWriteTakeaway()
  const all = useBoard(({ view }) => view.closing) ?? []
  const own = useBoard(({ me }) => me?.takeaway)
  const unrated = useBoard(({ me }) => me?.rating === null && !me.ratedElsewhere)
  const refused = useBoard(({ refusals }) => takeawayErrorKey in refusals)
  const [editing, setEditing] = useState(false)
  const title = useRef<HTMLHeadingElement>(null)
  if (!mayWrite && all.length === 0 && !refused) return null
  const isOwn = ({ id }: TakeawayView) => id === own?.id
  const done = () => {
    if (editing) title.current?.focus()
    setEditing(false)
  }
  return (
    <section aria-labelledby="closing-title" data-home="closing-title" className="grid gap-4">
      <div className="flex flex-wrap items-baseline justify-between gap-x-4">
        <h2 ref={title} id="closing-title" tabIndex={-1} className="heading-tight text-title lg:text-display">
          {t('Closing round')}
        </h2>
        {all.length > 0 ? (
          <span className="fact text-muted">
            {t('{count, plural, one {# takeaway} other {# takeaways}}', { count: all.length })}
          </span>
        ) : null}
      </div>
      {mayWrite && (editing || !own) ? (
        <Card tone="act" className="needs-script">
          <TakeawayForm saved={own?.text} onDone={done} />
        </Card>
      ) : null}
      {mayWrite && own && unrated && !editing ? (
        <p className="needs-script text-muted">
          {tRich('Thank you. One more thing: <link>rate the hour</link>.', { link: <a href="#rate-title" /> })}
        </p>
      ) : null}
      <RefusalMessage place={takeawayErrorKey} />
      {all.length > 0 ? (
        <ul className="takeaways">
          {[...all.filter(isOwn), ...all.filter((one) => !isOwn(one))].map((takeaway) => (
            <Takeaway key={takeaway.id} takeaway={takeaway} own={isOwn(takeaway)}>
              {mayWrite && !editing ? (
                <Button
                  size="small"
                  variant="quiet"
                  aria-label={t('Edit your takeaway')}
                  onClick={() => setEditing(true)}
                >
                  {t('Edit')}
                </Button>
              ) : null}
            </Takeaway>
          ))}
        </ul>
      ) : null}
    </section>
  )
}

type TakeawayProps = { takeaway: TakeawayView; own: boolean; children: ReactNode }

/** One takeaway as a sticky note. `children` are extra buttons, shown only on the viewer's own takeaway. */
function Takeaway({ takeaway: { id, text, authorId, hidden }, own, children }: TakeawayProps): ReactNode {
  const author = useBoard(({ index }) => index.people.get(authorId ?? ''))
  const place = linePlace(id)
  return (
    <StickyNote as="li" seed={id} className="takeaway">
      <p dir={directionOf(text)} className={hidden ? 'hidden-words' : undefined}>
        <TextWithLinks text={text} />
      </p>
      {hidden ? <HiddenByModeratorNotice id={id} /> : null}
      <RefusalMessage place={place} />
      <div className="takeaway-foot">
        {author && !author.hidden ? <Avatar name={author.name} size="small" /> : null}
        <span className="takeaway-by">
          <bdi>{own ? t('You') : author?.name}</bdi>
        </span>
        <span className="needs-script flex gap-1">
          {own && !hidden ? (
            <>
              {children}
              <CommandButton size="small" variant="quiet" place={place} command={{ type: 'remove-takeaway' }}>
                {t('Take back')}
              </CommandButton>
            </>
          ) : (
            <HideButton what="line" targetId={id} hidden={hidden === true} name={text} place={place} />
          )}
        </span>
      </div>
    </StickyNote>
  )
}
