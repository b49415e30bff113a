'use client'

import { type ReactNode, useEffect, useRef, useState } from 'react'
import { setFieldValue, watchField } from '#components/editor/set-and-watch-field.ts'
import { pictureTypes, usePictureUpload } from '#components/editor/use-picture-upload.ts'
import { Button } from '#components/ui/button.tsx'
import { DropZone } from '#components/ui/drop-zone.tsx'
import { type FieldProps, fieldId, HintAndErrors, TextArea } from '#components/ui/field.tsx'
import type { TextRef } from '#domains/notes/editing/rules'
import { pictureMarkdown, picturesIn } from '#lib/markdown/links'
import { maxPhotoAltLength, tooLongMessage } from '#lib/text/text-length'
import { t, tIn } from '#lib/translation/t'

type Photo = { url: string; alt: string }

type Props = Pick<FieldProps, 'scope' | 'errors'> & { text: TextRef; defaultValue: string | undefined }

/** The field for an event's photos. It submits them as Markdown, which people without JavaScript edit directly. */
export function PhotosField({ text, scope, errors = [], defaultValue = '' }: Props): ReactNode {
  const list = useRef<HTMLTextAreaElement>(null)
  const [photos, setPhotos] = useState(() => picturesIn(defaultValue))
  const { upload, progress, errors: refused } = usePictureUpload(text, list)
  useEffect(() => {
    const field = list.current
    if (!field) return
    const read = () => setPhotos(picturesIn(field.value))
    read()
    return watchField(field, read)
  }, [])
  const change = (edit: (photos: Photo[]) => Photo[]) => {
    if (list.current) setFieldValue(list.current, edit(picturesIn(list.current.value)).map(pictureMarkdown).join('\n'))
  }
  return (
    <div className="grid gap-4">
      <DropZone
        scope={scope}
        name="photos"
        inputName="photoFiles"
        label={t('Photos')}
        what="photos"
        optional
        multiple
        accept={pictureTypes}
        hint={<span role="status">{progress || t('Ask people before you show their faces.')}</span>}
        errors={[...errors, ...refused]}
        onFiles={(files, input) => {
          void upload(files, (url) => change((all) => [...all, { url, alt: '' }]))
          input.value = ''
        }}
      />
      <ol className="grid gap-4 empty:hidden noscript:hidden">
        {photos.map(({ url, alt }, at) => (
          <li key={url} className="grid grid-cols-[5rem_minmax(0,1fr)] items-start gap-3">
            {/* biome-ignore lint/performance/noImgElement: it is stored in the sizes that pages need */}
            <img src={`${url}?size=small`} alt="" className="size-20 rounded-field bg-rim-soft object-cover" />
            <div className="grid justify-items-start">
              <PhotoDescription
                id={fieldId(`photos.${at}.alt`, scope)}
                number={at + 1}
                alt={alt}
                onChange={(typed) => change((all) => all.with(at, { url, alt: typed }))}
              />
              <Button
                variant="secondary"
                size="small"
                aria-label={t('Remove photo {number}', { number: at + 1 })}
                onClick={() => change((all) => all.toSpliced(at, 1))}
              >
                {t('Remove')}
              </Button>
            </div>
          </li>
        ))}
      </ol>
      <div className="hidden noscript:block">
        <TextArea
          ref={list}
          scope={`${scope}-list`}
          name="photos"
          label={t('Added so far')}
          hint={t('One per line. Say what it shows between the brackets, or delete its line.')}
          defaultValue={defaultValue}
        />
      </div>
    </div>
  )
}

type PhotoDescriptionProps = { id: string; number: number; alt: string; onChange: (alt: string) => void }

function PhotoDescription({ id, number, alt, onChange }: PhotoDescriptionProps): ReactNode {
  const isTooLong = [...alt.trim()].length > maxPhotoAltLength
  const errors = isTooLong ? [tooLongMessage(tIn('field', 'What a photo shows'), maxPhotoAltLength)] : []

  return (
    <div className="field w-full">
      <input
        id={id}
        // Left out of the form's draft, which has the whole list. Restored by its position, it could describe another photo.
        data-draft=""
        dir="auto"
        aria-label={t('What photo {number} shows', { number })}
        {...(isTooLong && { 'aria-invalid': true, 'aria-describedby': `${id}-error` })}
        placeholder={t('What it shows')}
        value={alt}
        onChange={({ target }) => onChange(target.value)}
        className="input"
      />
      <HintAndErrors id={id} errors={errors} />
    </div>
  )
}
