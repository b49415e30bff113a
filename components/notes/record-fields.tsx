'use client'

import { type ReactNode, useDeferredValue, useEffect, useRef, useState } from 'react'
import { Checkbox } from '#components/ui/field.tsx'
import { Notice } from '#components/ui/notice.tsx'
import type { BoardRecord } from '#lib/notes/board-privacy'
import { namesIn } from '#lib/notes/rules-names'
import { withAnd } from '#lib/wording'
import type { FormValues } from '../desk/form-state.ts'
import { chathamHouseBox, notesHiddenBox } from '../site/board-boxes.ts'

/** What stays public beside the notes: the board's own notes, and names. `typed` has the form's values. */
export function RecordFields({
  scope,
  record,
  typed,
  isPublished,
  mayPublish,
}: {
  scope: string
  record: BoardRecord
  typed: FormValues
  isPublished: boolean
  mayPublish: boolean
}): ReactNode {
  const fields = useRef<HTMLDivElement>(null)
  const sent = typed.chathamHouseWas !== undefined
  const first = {
    notesHidden: sent ? typed.notesHidden === 'on' : record.notesHidden || !isPublished,
    chathamHouse: sent ? typed.chathamHouse === 'on' : record.chathamHouse,
  }
  const [now, setNow] = useState({ ...first, text: `${typed.markdown}\n${typed.photos}` })
  useEffect(() => {
    const form = fields.current?.closest('form')
    if (!form) return
    const read = () => {
      const data = new FormData(form)
      const text = `${data.get('markdown')}\n${data.get('photos')}`
      setNow({ notesHidden: data.has('notesHidden'), chathamHouse: data.has('chathamHouse'), text })
    }
    // An answer of the server can replace the text without an input event.
    if (typed) read()
    form.addEventListener('input', read)
    return () => form.removeEventListener('input', read)
  }, [typed])
  const text = useDeferredValue(now.text)
  const names = now.chathamHouse ? namesIn(text, record.names) : []
  const was = (name: keyof typeof first) => (
    <input type="hidden" name={`${name}Was`} value={typed[`${name}Was`] ?? String(record[name])} readOnly />
  )
  return (
    <div ref={fields} className="grid gap-4">
      {record.hasNotes && mayPublish ? (
        <>
          {was('notesHidden')}
          <Checkbox
            key={String(first.notesHidden)}
            scope={scope}
            {...notesHiddenBox}
            defaultChecked={first.notesHidden}
            hint={boardWords(record.notesHidden, now.notesHidden, isPublished)}
          />
        </>
      ) : record.hasNotes ? (
        <p className="text-muted">
          {record.notesHidden ? `${notesHiddenBox.label}.` : boardWords(false, false, false)}
        </p>
      ) : null}
      {was('chathamHouse')}
      <Checkbox
        key={`rule ${first.chathamHouse}`}
        scope={scope}
        {...chathamHouseBox}
        defaultChecked={first.chathamHouse}
        hint="The board shows no names beside what was said, and we point out names in these notes."
      />
      <div role="status" className="empty:hidden">
        {names.length > 0 ? (
          <Notice silent tone="warning" title="These notes may name people who took part.">
            <p>
              Look for <bdi>{withAnd(names)}</bdi>.
            </p>
          </Notice>
        ) : null}
      </div>
    </div>
  )
}

function boardWords(isHidden: boolean, willBeHidden: boolean, isPublished: boolean): string {
  if (!willBeHidden) return 'Anyone can read the board’s notes, including what you edit out here.'
  const until = isHidden ? '' : `Anyone can read them until you ${isPublished ? 'save' : 'publish'}. `
  return `${until}Topics and their details stay public.`
}
