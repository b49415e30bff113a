'use client'

import { Pencil } from 'lucide'
import type { ReactNode } from 'react'
import { focusNoteField, noteBeingTyped } from '#components/board/parts/focus-fields.ts'
import { Button } from '#components/ui/button.tsx'
import { Icon } from '#components/ui/icon.tsx'
import { t } from '#lib/translation/t'

export function NoteButton(): ReactNode {
  return (
    <Button variant="secondary" className="note-button" onClick={sendOrBeginNote}>
      <Icon of={Pencil} size={18} />
      <span className="button-word">{t('Add a note')}</span>
    </Button>
  )
}

/** Sends the note if one is being typed. Otherwise focuses the field. */
function sendOrBeginNote(): void {
  const field = noteBeingTyped()
  if (field?.value) field.form?.requestSubmit()
  else focusNoteField()
}
