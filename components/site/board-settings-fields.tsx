import type { ComponentProps, ReactNode } from 'react'
import { Checkbox, type FieldProps, Select, TextInput } from '#components/ui/field.tsx'
import type { Admission } from '#lib/site/view'
import { boardCheckboxes } from './board-settings-checkboxes.ts'

type FieldOf = (name: string) => Pick<FieldProps, 'scope' | 'name' | 'errors'> & { defaultValue?: string | undefined }

export const admissionLabels: Record<Admission, string> = {
  guests: 'Anyone, with just a name',
  code: 'Anyone with the code or an RSVP',
  members: 'Members who are signed in',
  rsvps: 'Only people with an RSVP',
}

type Props = { field: FieldOf; values: Readonly<Record<string, string>> }

/** Fields for a board's settings. Most moderators need only the first three. `values` are strings, as in form data. */
export function BoardSettingsFields({ field, values }: Props): ReactNode {
  const input = (name: string) => ({ ...field(name), defaultValue: values[name] })
  const box = (name: string): Omit<ComponentProps<typeof Checkbox>, 'label'> => {
    const { defaultValue: _, ...rest } = field(name)
    return { ...rest, defaultChecked: values[name] === 'on' }
  }
  const collapsedFields = ['romanVoteSeconds', 'noThumbLimit', 'admission', ...boardCheckboxes.map(({ name }) => name)]
  const hasCollapsedError = collapsedFields.some((name) => field(name).errors?.length)
  return (
    <>
      <div className="grid items-start gap-5 sm:grid-cols-3">
        <TextInput {...input('votesEach')} label="Votes per person" inputMode="numeric" hint="1 to 10" />
        <TextInput {...input('ladder')} label="Minutes per topic" hint="Like 5 or 7:30" />
        <TextInput {...input('extensions')} label="Minutes per extension" hint="One, or several in order: 3, 2" />
      </div>
      <details key={`more ${hasCollapsedError}`} className="fold" open={hasCollapsedError}>
        <summary>More options</summary>
        <div className="grid gap-4 pt-3">
          <Select key={values.admission} {...input('admission')} label="Who can join">
            {Object.entries(admissionLabels).map(([value, words]) => (
              <option key={value} value={value}>
                {words}
              </option>
            ))}
          </Select>
          <TextInput {...input('romanVoteSeconds')} label="Seconds for the thumb vote" inputMode="numeric" />
          <Checkbox
            key={`noThumbLimit ${values.noThumbLimit}`}
            {...box('noThumbLimit')}
            label="No time limit on thumb votes"
            hint="They stay open until the moderator decides."
          />
          {boardCheckboxes.map(({ name, ...words }) => (
            <Checkbox key={`${name} ${values[name]}`} {...box(name)} {...words} />
          ))}
        </div>
      </details>
    </>
  )
}
