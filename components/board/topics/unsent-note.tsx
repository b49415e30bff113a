'use client'

import { type ReactNode, useEffect, useRef, useState } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { bidiIsolate } from '#components/board/live/labels-and-formatting.ts'
import { viewerIdsOf } from '#components/board/live/store.ts'
import { Button } from '#components/ui/button.tsx'
import { draftKey, readTabDraft, storeTabDraft } from '#components/ui/form-draft-storage.ts'
import type { Id } from '#lib/board/model/state'
import { t } from '#lib/translation/t'
import { BoardNoteForm } from './board-note-form.tsx'
import { noteDraftName, parseNoteDraft } from './use-note-draft.ts'

/** Shows a note that was still being typed when its topic ended and its form disappeared, so that it can be sent. */
export function UnsentNote(): ReactNode {
  const { store } = useBoardLive()
  const current = useBoard(({ view }) => view.current?.topicId ?? null)
  const [unsent, setUnsent] = useState<{ topicId: Id; name: string; typing: boolean } | null>(null)
  const title = useBoard(({ index }) => index.topics.get(unsent?.topicId ?? '')?.title)
  const mayWrite = useBoard(({ me, view }) => me !== null && !me.removed && view.stage !== 'closed')
  const last = useRef<Id | null | undefined>(undefined)
  const focused = useRef<EventTarget | null>(null)
  const form = useRef<HTMLElement>(null)

  useEffect(() => {
    const remember = ({ target }: FocusEvent): void => {
      focused.current = target
    }
    document.addEventListener('focusin', remember)
    return () => document.removeEventListener('focusin', remember)
  }, [])

  useEffect(() => {
    const { view, me, viewer } = store.get()
    const draftKeyOf = (id: Id) => draftKey(viewerIdsOf(me, viewer)[0] ?? '', noteDraftName(id))
    const ended = last.current
    last.current = current
    // After a reload there is no record of which topic just ended, so look for a draft on any discussed topic.
    const found = view.topics.find(({ id, status }) => status === 'discussed' && readTabDraft(draftKeyOf(id)))
    const topicId = ended === undefined ? found?.id : ended
    if (!topicId || topicId === current || !readTabDraft(draftKeyOf(topicId))) return
    const field = focused.current
    const typing = field instanceof Element && !field.isConnected && document.activeElement === document.body
    setUnsent({ topicId, name: draftKeyOf(topicId), typing })
  }, [current, store])

  useEffect(() => {
    if (unsent?.typing) form.current?.querySelector<HTMLInputElement>('[name=text]')?.focus()
  }, [unsent])

  if (!unsent || title === undefined || unsent.topicId === current) return null
  const draft = readTabDraft(unsent.name)
  const discard = (
    <Button
      size="small"
      variant="quiet"
      onClick={() => {
        storeTabDraft(unsent.name, '')
        setUnsent(null)
      }}
    >
      {t('Discard')}
    </Button>
  )
  return (
    <section ref={form} aria-labelledby="unsent-note" className="board-notice unsent-note">
      <h2 id="unsent-note" dir="auto" className="text-lead">
        {mayWrite
          ? t('Your note on “{title}” isn’t posted yet', { title: bidiIsolate(title) })
          : t('Your note on “{title}” wasn’t posted', { title: bidiIsolate(title) })}
      </h2>
      {mayWrite ? (
        <BoardNoteForm topicId={unsent.topicId} title={title} onDone={() => setUnsent(null)} />
      ) : (
        <p dir="auto" className="wrap-anywhere">
          {draft ? parseNoteDraft(draft).text : null}
        </p>
      )}
      {discard}
    </section>
  )
}
