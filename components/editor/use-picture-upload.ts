import { type RefObject, useEffect, useState } from 'react'
import { showToast } from '#components/ui/toasts.ts'
import type { TextRef } from '#domains/notes/editing/rules'
import { maxPictureBytes, pictureTooLarge } from '#domains/site/pictures/rules'
import { withLabel } from '#lib/text/wording'
import { t } from '#lib/translation/t'
import { useEditorAction } from './editor-actions.tsx'

/** The accepted picture types. HEIC is left out, so that iPhones convert their photos to JPEG. */
export const pictureTypes = 'image/png,image/jpeg,image/webp,image/gif,image/avif'

type Upload = {
  /** Uploads the files one by one, and calls `add` with the URL of each successful upload. */
  upload: (files: readonly File[], add: (url: string) => void) => Promise<void>
  /** A status text such as "Uploading 2 pictures…". Empty when no upload is running. */
  progress: string
  errors: string[]
}

/** While an upload runs, the form around `field` cannot be submitted, because the text would lack the pictures. */
export function usePictureUpload(text: TextRef, field: RefObject<HTMLTextAreaElement | null>): Upload {
  const send = useEditorAction('upload', text)
  const [left, setLeft] = useState(0)
  const [errors, setErrors] = useState<string[]>([])
  const isBusy = left > 0

  useEffect(() => {
    const form = field.current?.form
    if (!isBusy || !form) return
    const blockSubmit = (event: SubmitEvent) => {
      event.preventDefault()
      event.stopImmediatePropagation()
      showToast(t('A picture is still uploading. Try again in a moment.'))
    }
    // Stop the submit in the capture phase, so that the listeners for autosave and drafts don't take it for a save.
    form.addEventListener('submit', blockSubmit, true)
    return () => form.removeEventListener('submit', blockSubmit, true)
  }, [isBusy, field])

  const upload: Upload['upload'] = async (files, add) => {
    setErrors([])
    setLeft((count) => count + files.length)
    for (const picture of files) {
      const sent = picture.size > maxPictureBytes ? null : await send({ picture })
      if (sent?.ok) add(sent.value)
      else setErrors((others) => [...others, withLabel(picture.name, sent?.failure.message ?? pictureTooLarge())])
      setLeft((count) => count - 1)
    }
  }
  const progress = t('{count, plural, one {Uploading a picture…} other {Uploading # pictures…}}', { count: left })
  return { upload, errors, progress: isBusy ? progress : '' }
}
