'use client'

import { type ReactNode, useState } from 'react'
import { PictureField } from '#components/organize/picture-field.tsx'
import { Checkbox, TextInput } from '#components/ui/field.tsx'
import type { PictureView } from '#domains/site/pictures/rules'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import type { EventFormFields } from './event-form-state.ts'

type Props = {
  fields: EventFormFields
  name: 'cover' | 'photo'
  label: string
  saved: PictureView | null
  /** Shown while there is no picture. */
  children?: ReactNode
}

/** Fields to upload or remove a cover or a place's photo. The alt text field appears once there is a picture. */
export function PictureFields({ fields: { field, typed, hasError }, name, label, saved, children }: Props): ReactNode {
  const [chosen, setChosen] = useState(false)
  const { scope, errors } = field(name)
  const uploaded = typed[`${name}Id`]
  const url = uploaded ? paths.storedPicture(uploaded) : saved?.url
  return (
    <div className="grid gap-3">
      {saved || uploaded || chosen ? null : children}
      <PictureField
        {...{ name, scope, errors, label }}
        hint={uploaded ? t('We have your new picture.') : t('PNG, JPEG, or WebP, up to 25 MB.')}
        optional
        thumbnail={url ? `${url}?size=small` : null}
        onChoose={setChosen}
      />
      <input type="hidden" name={`${name}Id`} value={uploaded ?? ''} readOnly />
      <div className={saved || uploaded || chosen || hasError(`${name}Alt`) ? undefined : 'hidden noscript:block'}>
        <TextInput
          {...field(`${name}Alt`)}
          label={name === 'cover' ? t('What the cover shows') : t('What the photo shows')}
          optional
          hint={t('For people who can’t see it.')}
        />
      </div>
      {saved || uploaded ? (
        <Checkbox
          scope={scope}
          name={`${name}Removed`}
          label={name === 'cover' ? t('Remove the cover') : t('Remove the photo')}
          defaultChecked={typed[`${name}Removed`] === 'on'}
        />
      ) : null}
    </div>
  )
}
