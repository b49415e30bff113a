'use client'

import type { MouseEvent, ReactNode } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import type { BoardState } from '#components/board/live/store.ts'
import { bidiIsolate } from '#components/board/parts/labels-and-formatting.ts'
import { votableTopicsOf } from '#components/board/voting/possible-votes.ts'
import { castVote } from '#components/board/voting/use-voting.ts'
import { Button } from '#components/ui/button.tsx'
import type { SimilarTopics as Found } from '#domains/notes/topics/schema-similar-topics'
import { directionOf } from '#lib/text/unicode'
import { formatLocalMonth } from '#lib/time/local-format'
import { t } from '#lib/translation/t'

type SimilarOnBoard = Found['here'][number]
type Callbacks = { onVoted: () => void; onLeave: (() => void) | undefined }

type SimilarTopicsProps = {
  found: Found
  /** Called when the user votes for a similar topic instead of proposing their own. */
  onVoted: () => void
  /** Closes the dialog that the form is in, if any. */
  onLeave: (() => void) | undefined
}

/**
 * Lists topics like the one being typed, from this board, past notes and the library. The list is below the form's
 * buttons, so that they don't move when it appears.
 */
export function SimilarTopics({ found: { here, earlier }, ...callbacks }: SimilarTopicsProps): ReactNode {
  if (here.length + earlier.length === 0) return null
  return (
    <section aria-label={t('Similar topics')} className="similar">
      {here.length > 0 ? (
        <div>
          <p className="similar-title">{t('Already on this board')}</p>
          <ul className="similar-list">
            {here.map((topic) => (
              <SimilarTopicItem key={topic.topicId} topic={topic} {...callbacks} />
            ))}
          </ul>
        </div>
      ) : null}
      {earlier.length > 0 ? (
        <ul className="similar-list">
          {earlier.map(({ kind, title, when, href }) => (
            <li key={`${href} ${title}`}>
              <span className="fact text-muted">
                {kind === 'library' ? t('In the library') : whenDiscussedText(when)}
              </span>
              {/* Opens in a new tab, so that the user's draft stays open. */}
              <a dir={directionOf(title)} href={href} target="_blank" rel="noopener" className="wrap-anywhere">
                {title}
                <span className="sr-only">, {t('opens in a new tab')}</span>
              </a>
            </li>
          ))}
        </ul>
      ) : null}
    </section>
  )
}

function whenDiscussedText(day: string | null): string {
  return day === null
    ? t('We talked about this')
    : t('We talked about this in {month}', { month: formatLocalMonth(new Date(day)) })
}

type SimilarTopicItemProps = { topic: SimilarOnBoard } & Callbacks

function SimilarTopicItem({ topic: { topicId, title }, onVoted, onLeave }: SimilarTopicItemProps): ReactNode {
  const live = useBoardLive()
  const known = useBoard((state) => state.index.topics.get(topicId)?.title)
  const mayVote = useBoard((state) => mayVoteFor(state, topicId))
  const voted = useBoard((state) => state.me?.votes.includes(topicId) === true)
  const shown = known ?? title
  const word = voted ? t('You voted for this') : t('Go to topic')
  const vote = (): void => {
    void castVote(
      live,
      topicId,
      t('You voted for {title}. Your own topic wasn’t added.', { title: bidiIsolate(shown) }),
    )
    onVoted()
  }
  const show = ({ currentTarget }: MouseEvent): void => {
    const focus = (): void => document.getElementById(`topic-${topicId}`)?.focus()
    const dialog = currentTarget.closest('dialog')
    // A closing dialog returns the focus to its opener. Focus the topic after that.
    if (dialog) dialog.addEventListener('close', focus, { once: true })
    else focus()
    onLeave?.()
  }
  return (
    <li>
      <span dir="auto" className="wrap-anywhere">
        {shown}
      </span>
      {mayVote ? (
        <Button
          size="small"
          variant="secondary"
          aria-label={t('Vote for this instead: {title}', { title: shown })}
          onClick={vote}
        >
          {t('Vote for this instead')}
        </Button>
      ) : (
        <Button size="small" variant="quiet" aria-label={`${word}: ${shown}`} onClick={show}>
          {word}
        </Button>
      )}
    </li>
  )
}

function mayVoteFor({ view, me }: BoardState, topicId: string): boolean {
  if (!view.voting || !me || me.votesLeft === 0) return false
  if (!votableTopicsOf({ view, me }).some(({ id }) => id === topicId)) return false

  return view.settings.stacking || !me.votes.includes(topicId)
}
