'use client'

import { Upload } from 'lucide'
import { type ComponentProps, type ReactNode, useEffect, useRef, useState } from 'react'
import { t } from '#lib/translation/t'
import { Field, type FieldProps } from './field.tsx'
import { Icon } from './icon.tsx'

type InputProps = Pick<ComponentProps<'input'>, 'accept' | 'multiple' | 'required' | 'disabled'>

const prompts = () => ({
  picture: t('Choose a picture'),
  'another-picture': t('Choose another picture'),
  photos: t('Choose photos'),
  'a file': t('Choose a file'),
  files: t('Choose files'),
})

/**
 * An area for dropping or picking files. A native file input covers it, so it works without JavaScript. `onFiles` may
 * clear that input, either to reject the files or after it has processed them.
 */
export function DropZone({
  what,
  thumbnail,
  inputName,
  onFiles,
  accept,
  multiple,
  required,
  disabled,
  ...field
}: FieldProps &
  InputProps & {
    what: keyof ReturnType<typeof prompts>
    /** The URL of the picture that is already uploaded. */
    thumbnail?: string | null | undefined
    /** The form field name for the files, if it differs from `name`. */
    inputName?: string
    onFiles: (files: File[], input: HTMLInputElement) => void | Promise<void>
  }): ReactNode {
  const input = useRef<HTMLInputElement>(null)
  const [files, setFiles] = useState<File[]>([])
  const [isOver, setOver] = useState(false)
  const read = async (element: HTMLInputElement) => {
    const chosen = () => [...(element.files ?? [])]
    setFiles(chosen())
    await onFiles(chosen(), element)
    setFiles(chosen())
  }
  // biome-ignore lint/correctness/useExhaustiveDependencies: once, for a file that was chosen before the scripts had loaded
  useEffect(() => {
    const form = input.current?.form
    const clear = () => setFiles([])
    if (input.current?.files?.length) void read(input.current)
    form?.addEventListener('reset', clear)
    return () => form?.removeEventListener('reset', clear)
  }, [])
  const [first] = files
  return (
    <Field {...field}>
      {(control) => (
        <div className="drop-zone" data-over={isOver || undefined}>
          <span className="drop-thumbnail">
            {first?.type.startsWith('image/') ? (
              <Thumbnail file={first} />
            ) : thumbnail ? (
              // biome-ignore lint/performance/noImgElement: it is stored in the sizes that pages need
              <img src={thumbnail} alt="" />
            ) : (
              <Icon of={Upload} size={24} />
            )}
          </span>
          <span className="drop-words" aria-hidden="true">
            <b dir="auto">{first ? files.map(({ name }) => name).join(', ') : prompts()[what]}</b>
            {first ? t('Choose again to change it') : multiple ? t('or drop them here') : t('or drop it here')}
          </span>
          <input
            {...control}
            {...{ accept, multiple, required, disabled }}
            ref={input}
            type="file"
            name={inputName ?? control.name}
            onChange={({ target }) => void read(target)}
            onDragEnter={() => setOver(true)}
            onDragLeave={() => setOver(false)}
            onDrop={() => setOver(false)}
          />
        </div>
      )}
    </Field>
  )
}

/** Previews a picture file on a canvas, since the CSP forbids `blob:` URLs. It stays empty for other files. */
function Thumbnail({ file }: { file: File }): ReactNode {
  const canvas = useRef<HTMLCanvasElement>(null)
  useEffect(() => {
    const element = canvas.current
    if (!element) return
    let isCurrent = true
    element.width = 0
    createImageBitmap(file, { resizeWidth: 240, resizeQuality: 'high' }).then(
      (bitmap) => {
        if (isCurrent) {
          Object.assign(element, { width: bitmap.width, height: bitmap.height })
          element.getContext('2d')?.drawImage(bitmap, 0, 0)
        }
        bitmap.close()
      },
      // Ignore decoding errors: the server reports what is wrong with the file.
      () => undefined,
    )
    return () => {
      isCurrent = false
    }
  }, [file])
  return <canvas ref={canvas} />
}
