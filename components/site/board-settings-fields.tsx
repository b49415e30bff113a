import type { ComponentProps, ReactNode } from 'react'
import { Checkbox, type FieldProps, Select, TextInput } from '#components/ui/field.tsx'
import { useIsMembersOnly } from '#components/ui/site-access.tsx'
import type { Admission } from '#domains/site/view'
import { perLanguage } from '#lib/language'
import { t } from '#lib/translation/t'
import {
  boardCheckboxes,
  chathamHouseCheckbox,
  namesLeaveNotesText,
  notesHiddenHintOf,
} from './board-settings-checkboxes.ts'

type FieldOf = (name: string) => Pick<FieldProps, 'scope' | 'name' | 'errors'> & { defaultValue?: string | undefined }

export const admissionLabels = perLanguage(
  (): Record<Admission, string> => ({
    guests: t('Anyone, with just a name'),
    code: t('Anyone with the code or an RSVP'),
    members: t('Members who are signed in'),
    rsvps: t('Only people with an RSVP'),
  }),
)

/** The choices of who can join a board, as values with labels. No choice admits someone whom the site doesn't. */
export function useAdmissionOptions(): [string, string][] {
  const forMembers = useIsMembersOnly() && { guests: t('Any member'), code: t('Members with the code or an RSVP') }

  return Object.entries({ ...admissionLabels(), ...forMembers })
}

/** `isOneBoard` is false for the site's defaults, which change no event that has notes. */
type Props = { field: FieldOf; values: Readonly<Record<string, string>>; isOneBoard?: boolean }

/** Fields for a board's settings. Most moderators need only the first three. `values` are strings, as in form data. */
export function BoardSettingsFields({ field, values, isOneBoard = false }: Props): ReactNode {
  const admissionOptions = useAdmissionOptions()
  const notesHiddenHint = notesHiddenHintOf(useIsMembersOnly())

  const input = (name: string) => ({ ...field(name), defaultValue: values[name] })
  const box = (name: string): Omit<ComponentProps<typeof Checkbox>, 'label'> => {
    const { defaultValue: _, ...rest } = field(name)
    return { ...rest, defaultChecked: values[name] === 'on' }
  }
  const collapsedFields = [
    'romanVoteSeconds',
    'noThumbLimit',
    'admission',
    ...boardCheckboxes().map(({ name }) => name),
  ]
  const hasCollapsedError = collapsedFields.some((name) => field(name).errors?.length)
  return (
    <>
      <div className="grid items-start gap-5 sm:grid-cols-3">
        <TextInput {...input('votesEach')} label={t('Votes per person')} inputMode="numeric" hint={t('1 to 10')} />
        <TextInput {...input('ladder')} label={t('Minutes per topic')} hint={t('Like 5 or 7:30')} />
        <TextInput
          {...input('extensions')}
          label={t('Minutes per extension')}
          hint={t('One, or several in order: 3, 2')}
        />
      </div>
      <details key={`more-${hasCollapsedError}`} className="fold" open={hasCollapsedError}>
        <summary>{t('More options')}</summary>
        <div className="grid gap-4 pt-3">
          <Select key={values.admission} {...input('admission')} label={t('Who can join')}>
            {admissionOptions.map(([value, words]) => (
              <option key={value} value={value}>
                {words}
              </option>
            ))}
          </Select>
          <TextInput {...input('romanVoteSeconds')} label={t('Seconds for the thumb vote')} inputMode="numeric" />
          <Checkbox
            key={`noThumbLimit ${values.noThumbLimit}`}
            {...box('noThumbLimit')}
            label={t('No time limit on thumb votes')}
            hint={t('They stay open until the moderator decides.')}
          />
          {boardCheckboxes().map(({ name, ...words }) => (
            <Checkbox
              key={`${name} ${values[name]}`}
              {...box(name)}
              {...words}
              {...(name === 'notesHidden' && { hint: notesHiddenHint })}
              {...(name === 'chathamHouse' &&
                isOneBoard && { hint: `${chathamHouseCheckbox().hint} ${namesLeaveNotesText()}` })}
            />
          ))}
        </div>
      </details>
    </>
  )
}
