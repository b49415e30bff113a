'use client'

import { type ReactNode, useEffect, useRef, useState } from 'react'
import { haveSameItems } from '#components/board/live/board-lookup-maps.ts'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { boardPlace } from '#components/board/live/places.ts'
import type { BoardState } from '#components/board/live/store.ts'
import { waitForPaint } from '#components/board/live/wait-for-paint.ts'
import { bidiIsolate } from '#components/board/parts/labels-and-formatting.ts'
import { RefusalText } from '#components/board/parts/refusal-message.tsx'
import { Button } from '#components/ui/button.tsx'
import { copyLink, notCopiedText, type ShareOutcome } from '#components/ui/share-link.ts'
import { type PressGuard, usePressGuard } from '#components/ui/use-just-changed.ts'
import { refusalMessages } from '#domains/board/model/refusals'
import { t } from '#lib/translation/t'
import { commandToSend, wordsOf } from './text-commands.ts'
import { notSavedTextsOf, topicOfNote, whyOrphaned } from './text-homes.ts'
import type { TypedText } from './text-storage.ts'

/** The viewer's texts that are neither in a field nor on their way. */
export function NotSaved(): ReactNode {
  const texts = useBoard(notSavedTextsOf, haveSameItems)
  // A second press would land on the text that has moved up.
  const guard = usePressGuard(String(texts.length))
  if (texts.length === 0) return null

  return (
    <section aria-labelledby="not-saved" data-home="not-saved" className="board-notice not-saved">
      <h2 id="not-saved" tabIndex={-1} className="text-lead">
        {t('Not saved')}
      </h2>
      <ul>
        {texts.map((text) => (
          <NotSavedText key={text.command.id} text={text} guard={guard} />
        ))}
      </ul>
    </section>
  )
}

function NotSavedText({ text, guard }: { text: TypedText; guard: PressGuard }): ReactNode {
  const { texts, sendText, wouldAccept, store } = useBoardLive()
  const { command } = text
  const words = wordsOf(command)
  const reason = useBoard((state) => reasonOf(state, text))
  const title = useBoard((state) => ('topicId' in command ? topicOfNote(state, command.topicId)?.title : undefined))
  const maySend = useBoard(
    (state) => !whyOrphaned(state, text) && !isFixedByNotes(state, text) && wouldAccept(commandToSend(command)),
  )
  const [copied, setCopied] = useState<ShareOutcome | null>(null)
  const item = useRef<HTMLLIElement>(null)

  // After the paint, since the page first scrolls to keep a focused note field in its place.
  useEffect(() => {
    // It may be getting typed in another window.
    if (!document.hasFocus()) return

    void waitForPaint(new AbortController().signal).then(() => item.current?.scrollIntoView({ block: 'nearest' }))
  }, [])

  async function copy(): Promise<void> {
    const outcome = await copyLink(words)
    setCopied(outcome)
    store.announce(outcome === 'copied' ? t('Copied') : notCopiedText())
  }

  const guarded = (onPress: () => unknown) => ({ ...guard, onClick: () => guard['aria-disabled'] || onPress() })
  return (
    <li ref={item}>
      {copied === 'refused' ? <p className="fact">{notCopiedText()}</p> : null}
      <blockquote dir="auto">{words}</blockquote>
      {title ? <p className="fact text-muted">{t('On “{title}”', { title: bidiIsolate(title) })}</p> : null}
      {reason ? <RefusalText>{reason}</RefusalText> : null}
      <div className="flex flex-wrap gap-2">
        <Button size="small" variant="secondary" onClick={() => void copy()}>
          {copied === 'copied' ? t('Copied') : t('Copy')}
        </Button>
        {maySend ? (
          <Button size="small" variant="secondary" {...guarded(() => sendText(command.id, boardPlace))}>
            {text.refusal ? t('Try again') : t('Send')}
          </Button>
        ) : null}
        <Button size="small" variant="quiet" {...guarded(() => texts.forget(command.id))}>
          {t('Discard')}
        </Button>
      </div>
    </li>
  )
}

function reasonOf(state: BoardState, text: TypedText): string | undefined {
  const code = whyOrphaned(state, text)
  return code ? refusalMessages()[code][1] : text.refusal?.message
}

/** Only the server knows which lines the notes have. It refuses the edit again until that line is taken back. */
function isFixedByNotes({ me }: BoardState, { command, refusal }: TypedText): boolean {
  if (refusal?.code === 'in-saved-notes') return true

  return refusal?.code === 'in-the-notes' && (command.type !== 'set-takeaway' || me?.takeaway !== undefined)
}
