'use client'

import { type ReactNode, useState } from 'react'
import { DropZone } from '#components/ui/drop-zone.tsx'
import type { FieldProps } from '#components/ui/field.tsx'
import { maxPictureBytes, pictureTooLarge } from '#lib/site/pictures/rules'

type Props = FieldProps & { required?: boolean; thumbnail?: string | null; onChoose?: (chosen: boolean) => void }

export function PictureField({ errors, onChoose, ...field }: Props): ReactNode {
  // The size is checked in the browser, so that a phone doesn't spend long on an upload that the server rejects.
  const [tooLarge, setTooLarge] = useState(false)
  return (
    <DropZone
      what={field.thumbnail ? 'another picture' : 'a picture'}
      hint="PNG, JPEG, or WebP, up to 25 MB and 100 megapixels. A photo from your phone is fine. We’ll resize it."
      // HEIC is not listed, because iPhones then convert their HEIC photos to JPEG before uploading.
      accept="image/png,image/jpeg,image/webp,image/gif,image/avif"
      {...field}
      errors={tooLarge ? [pictureTooLarge] : errors}
      onFiles={([file], input) => {
        const large = (file?.size ?? 0) > maxPictureBytes
        setTooLarge(large)
        if (large) input.value = ''
        onChoose?.(file !== undefined && !large)
      }}
    />
  )
}
