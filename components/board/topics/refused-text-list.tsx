'use client'

import { type ReactNode, useEffect, useRef, useState } from 'react'
import { haveSameItems } from '#components/board/live/board-lookup-maps.ts'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { boardPlace } from '#components/board/live/places.ts'
import { refusedTextKeyOf } from '#components/board/live/refused-texts.ts'
import type { RefusedText } from '#components/board/live/store.ts'
import { waitForPaint } from '#components/board/live/wait-for-paint.ts'
import { RefusalText } from '#components/board/parts/refusal-message.tsx'
import { useAnswers } from '#components/board/takeaway/answers-context.tsx'
import { refusedAnswerOf } from '#components/board/takeaway/refused-answer.ts'
import { Button } from '#components/ui/button.tsx'
import { copyLink, notCopiedText, type ShareOutcome } from '#components/ui/share-link.ts'
import { type PressGuard, usePressGuard } from '#components/ui/use-just-changed.ts'
import { t } from '#lib/translation/t'

/** The viewer's texts that the server refused, except an answer that is still in its field. */
export function RefusedTextList(): ReactNode {
  const { drafts } = useAnswers()
  const texts = useBoard((state) => {
    const inFields = Object.entries(drafts).map(([id, draft]) => refusedAnswerOf(state, id, draft))
    return state.refusedTexts.filter((refused) => !inFields.includes(refused))
  }, haveSameItems)
  // A second press would land on the text that has moved up.
  const guard = usePressGuard(String(texts.length))
  if (texts.length === 0) return null

  return (
    <section aria-labelledby="refused-texts" data-home="refused-texts" className="board-notice refused-texts">
      <h2 id="refused-texts" tabIndex={-1} className="text-lead">
        {t('Not saved')}
      </h2>
      <ul>
        {texts.map((refused) => (
          <RefusedTextItem key={refusedTextKeyOf(refused.command)} {...refused} guard={guard} />
        ))}
      </ul>
    </section>
  )
}

type ItemProps = RefusedText & { guard: PressGuard }

function RefusedTextItem({ text, reason, command, guard }: ItemProps): ReactNode {
  const { run, wouldAccept, discardRefusedText, store } = useBoardLive()
  const mayRetry = useBoard(() => wouldAccept(command))
  const [copied, setCopied] = useState<ShareOutcome | null>(null)
  const mayPress = !guard['aria-disabled']
  const item = useRef<HTMLLIElement>(null)

  // After the paint, since the page first scrolls to keep a focused note field in its place.
  useEffect(() => {
    void waitForPaint(new AbortController().signal).then(() => item.current?.scrollIntoView({ block: 'nearest' }))
  }, [])

  async function copy(): Promise<void> {
    const outcome = await copyLink(text)
    setCopied(outcome)
    store.announce(outcome === 'copied' ? t('Copied') : notCopiedText())
  }

  return (
    <li ref={item}>
      {copied === 'refused' ? <p className="fact">{notCopiedText()}</p> : null}
      <blockquote dir="auto">{text}</blockquote>
      <RefusalText>{reason}</RefusalText>
      <div className="flex flex-wrap gap-2">
        <Button size="small" variant="secondary" onClick={() => void copy()}>
          {copied === 'copied' ? t('Copied') : t('Copy')}
        </Button>
        {mayRetry ? (
          <Button size="small" variant="secondary" {...guard} onClick={() => mayPress && void run(command, boardPlace)}>
            {t('Try again')}
          </Button>
        ) : null}
        <Button size="small" variant="quiet" {...guard} onClick={() => mayPress && discardRefusedText(command)}>
          {t('Discard')}
        </Button>
      </div>
    </li>
  )
}
