'use client'

import { type MouseEvent, type ReactNode, useState } from 'react'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { t } from '#lib/translation/t'

/** Refuses while the editor on this page has another text than `saved`, since the emails would lack that correction. */
export function SendNowButton({ saved }: { saved: string }): ReactNode {
  const [hasUnsavedText, setHasUnsavedText] = useState(false)

  const checkEditor = (event: MouseEvent) => {
    const typed = document.querySelector<HTMLTextAreaElement>('[name="markdown"]')?.value ?? saved
    const differs = typed.trim() !== saved.trim()
    setHasUnsavedText(differs)
    if (differs) event.preventDefault()
  }

  return (
    <>
      <SubmitButton variant="secondary" size="small" onClick={checkEditor}>
        {t('Send now')}
      </SubmitButton>
      {hasUnsavedText ? (
        <p role="alert" className="font-semibold">
          {t('Not sent yet. Save your changes first.')}
        </p>
      ) : null}
    </>
  )
}
