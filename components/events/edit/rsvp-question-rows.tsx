import type { ReactNode } from 'react'
import { Checkbox, TextArea, TextInput } from '#components/ui/field.tsx'
import { questionSlots } from '#domains/events/rules-rsvp-questions'
import { t } from '#lib/translation/t'
import type { EventFormFields } from './event-form-state.ts'
import { SelectField } from './select-field.tsx'

/** The RSVP questions from number `slot` on. Blank rows are nested `<details>`, so adding one needs no JavaScript. */
export function RsvpQuestionRows({ fields, slot = 1 }: { fields: EventFormFields; slot?: number }): ReactNode {
  if (slot > questionSlots.length) return null
  const { field, typed } = fields
  const { defaultValue: isRequired, ...required } = field(`questionRequired${slot}`)
  const rows = (
    <>
      <fieldset aria-label={t('Row {number}', { number: slot })} className="group/question grid min-w-0 gap-3">
        <TextInput
          {...field(`questionText${slot}`)}
          label={t('Question {number}', { number: slot })}
          hint={typed[`questionText${slot}`] && t('Clear it to remove it.')}
        />
        <div className="flex flex-wrap items-end gap-x-5 gap-y-2">
          <SelectField
            {...field(`questionType${slot}`)}
            label={t('Type')}
            options={[
              ['text', t('Text')],
              ['yes-no', t('Yes or no')],
              ['choice', t('One of several')],
            ]}
          />
          <input type="hidden" name={required.name} value="no" />
          <Checkbox {...required} value="yes" label={t('Required')} defaultChecked={isRequired === 'yes'} />
        </div>
        <div className="hidden group-has-[option[value=choice]:checked]/question:block">
          <TextArea {...field(`questionChoices${slot}`)} label={t('Choices')} hint={t('One per line.')} rows={3} />
        </div>
      </fieldset>
      <RsvpQuestionRows fields={fields} slot={slot + 1} />
    </>
  )
  if (slot === 1 || questionSlots.some((later) => later >= slot && typed[`questionText${later}`])) return rows
  return (
    <details className="fold">
      <summary>{t('Add a question')}</summary>
      <div className="mt-2 grid gap-5">{rows}</div>
    </details>
  )
}
