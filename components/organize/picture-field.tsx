'use client'

import { type ReactNode, useState } from 'react'
import { DropZone } from '#components/ui/drop-zone.tsx'
import type { FieldProps } from '#components/ui/field.tsx'
import { maxPictureBytes, pictureTooLarge } from '#domains/site/pictures/rules'
import { t } from '#lib/translation/t'

type Props = FieldProps & { required?: boolean; thumbnail?: string | null; onChoose?: (chosen: boolean) => void }

/** Checks the size limit for this file, and for all of the form's files together, since they share one request. */
function sizeErrorOf(file: File, form: HTMLFormElement | null): string | null {
  if (file.size > maxPictureBytes) return pictureTooLarge()
  const values = form ? [...new FormData(form).values()] : []
  const total = values.reduce((sum, value) => sum + (value instanceof File ? value.size : 0), 0)
  return total > maxPictureBytes ? t('Together, your pictures are over 25 MB. Save first, then add this one.') : null
}

export function PictureField({ errors, onChoose, ...field }: Props): ReactNode {
  // The size is checked in the browser, so that a phone doesn't spend long on an upload that the server rejects.
  const [sizeError, setSizeError] = useState<string | null>(null)
  return (
    <DropZone
      what={field.thumbnail ? 'another-picture' : 'picture'}
      hint={t('PNG, JPEG, or WebP, up to 25 MB and 100 megapixels. A photo from your phone is fine. We’ll resize it.')}
      // HEIC is not listed, because iPhones then convert their HEIC photos to JPEG before uploading.
      accept="image/png,image/jpeg,image/webp,image/gif,image/avif"
      {...field}
      errors={sizeError ? [sizeError] : errors}
      onFiles={([file], input) => {
        const large = file ? sizeErrorOf(file, input.form) : null
        setSizeError(large)
        if (large) input.value = ''
        onChoose?.(file !== undefined && !large)
      }}
    />
  )
}
