'use client'

import type { ComponentProps, FormEvent, ReactNode } from 'react'
import { countDeviceTexts, deleteAllDeviceTexts } from './device-texts.ts'
import { askToDeleteDeviceTexts } from './device-texts-keeper.tsx'
import { deleteAllDrafts } from './form-draft-storage.ts'

/**
 * A form that forgets this browser's people. It deletes what the tab keeps of them, such as a link to the call, and
 * after asking, their unsaved texts.
 */
export function ForgetBrowserForm(props: ComponentProps<'form'>): ReactNode {
  // React sets the method of a server action.
  return <form {...(typeof props.action === 'string' && { method: 'post' })} onSubmit={handleSubmit} {...props} />
}

function handleSubmit(event: FormEvent<HTMLFormElement>): void {
  if (countDeviceTexts() === 0) {
    deleteAllDrafts()
    return
  }

  event.preventDefault()
  void submitOnceAgreed(event.currentTarget)
}

async function submitOnceAgreed(form: HTMLFormElement): Promise<void> {
  if (!(await askToDeleteDeviceTexts())) return

  deleteAllDeviceTexts()
  form.requestSubmit()
}
