'use client'

import { Ellipsis } from 'lucide'
import type { ReactNode } from 'react'
import { Icon } from '#components/ui/icon.tsx'
import { type DialogRequest, useDialog } from './dialog-context.ts'

/** The ⋯ of a topic, a note or the speakers. It opens a dialog with the rest of its text and its actions. */
export function MoreButton({ label, dialog }: { label: string; dialog: DialogRequest }): ReactNode {
  const openDialog = useDialog()
  return (
    <button
      type="button"
      className="more needs-script"
      aria-label={label}
      aria-haspopup="dialog"
      onClick={() => openDialog(dialog)}
    >
      <Icon of={Ellipsis} size={20} />
    </button>
  )
}
