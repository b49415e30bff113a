'use client'

import { type ReactNode, useEffect, useRef, useState } from 'react'
import { Field, type FieldProps } from '#components/ui/field.tsx'
import { mostPictureBytes, pictureTooLarge } from '#lib/site/pictures/rules'

/** A field to choose a picture from the device. */
export function PictureField({
  errors,
  required = false,
  onChoose,
  ...field
}: FieldProps & { required?: boolean; onChoose?: (chosen: boolean) => void }): ReactNode {
  // Checked before the upload, which would take long on a phone, only to be refused.
  const [tooLarge, setTooLarge] = useState(false)
  const input = useRef<HTMLInputElement>(null)
  // A file may have been chosen before the page's scripts had loaded.
  useEffect(() => {
    if (input.current?.files?.length) onChoose?.(true)
  }, [onChoose])
  return (
    <Field
      hint="PNG, JPEG, or WebP, up to 25 MB and 100 megapixels. A photo from your phone is fine. We’ll resize it."
      {...field}
      errors={tooLarge ? [pictureTooLarge] : errors}
    >
      {(control) => (
        <input
          {...control}
          ref={input}
          type="file"
          // Without HEIC, so that iPhones convert their photos to JPEG.
          accept="image/png,image/jpeg,image/webp,image/gif,image/avif"
          required={required}
          className="input"
          onChange={({ target }) => {
            const large = (target.files?.[0]?.size ?? 0) > mostPictureBytes
            setTooLarge(large)
            if (large) target.value = ''
            onChoose?.((target.files?.length ?? 0) > 0)
          }}
        />
      )}
    </Field>
  )
}
