import type { ReactNode } from 'react'
import { PictureField } from '#components/organize/picture-field.tsx'
import { Checkbox, TextInput } from '#components/ui/field.tsx'
import { withLimits, withRowNumbers } from '#domains/events/rules-with'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import type { EventFormFields } from './event-form-state.ts'

/**
 * Fields for the event's speakers, co-hosts and sponsors (its "With" list), from row number `slot` on. Blank rows are
 * nested `<details>`, so adding one needs no JavaScript.
 */
export function WithRowFields({ fields, slot = 1 }: { fields: EventFormFields; slot?: number }): ReactNode {
  if (slot > withLimits.rows) return null
  const field = (part: string) => fields.field(`with${slot}-${part}`)
  const checkbox = (part: string) => {
    const { defaultValue, ...props } = field(part)
    return { ...props, defaultChecked: defaultValue === 'on' }
  }
  const isUsed = (row: number) =>
    fields.hasError(`with${row}`) ||
    ['name', 'line', 'url', 'pictureId'].some((part) => fields.typed[`with${row}-${part}`])
  const { defaultValue: _file, ...picture } = field('picture')
  const pictureId = field('pictureId').defaultValue
  const rows = (
    <>
      <fieldset aria-label={t('With {number}', { number: slot })} className="grid min-w-0 gap-3">
        <TextInput {...field('name')} label={t('Name {number}', { number: slot })} autoComplete="off" />
        <TextInput {...field('line')} label={t('One line')} optional placeholder={t('Their talk, or how they help')} />
        <TextInput
          {...field('url')}
          label={t('Website')}
          optional
          inputMode="url"
          placeholder="https://"
          autoComplete="off"
        />
        <PictureField
          {...picture}
          label={t('Portrait or logo')}
          optional
          hint={t('A square one fits best.')}
          thumbnail={pictureId ? `${paths.storedPicture(pictureId)}?size=small` : null}
        />
        {['pictureId', 'offerId', 'nameWas'].map(field).map(({ name, defaultValue = '' }) => (
          <input key={name} type="hidden" name={name} value={defaultValue} readOnly />
        ))}
        {pictureId ? <Checkbox {...checkbox('pictureRemoved')} label={t('Remove the picture')} /> : null}
        {isUsed(slot) ? <Checkbox {...checkbox('removed')} label={t('Remove this row')} /> : null}
      </fieldset>
      <WithRowFields fields={fields} slot={slot + 1} />
    </>
  )
  if (slot === 1 || withRowNumbers.slice(slot - 1).some(isUsed)) return rows
  return (
    <details className="fold">
      <summary>{t('Add another')}</summary>
      <div className="mt-2 grid gap-5">{rows}</div>
    </details>
  )
}
