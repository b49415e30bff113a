import type { ReactNode } from 'react'
import type { EventFormFields } from '#components/events/edit/event-form-state.ts'
import { SelectField } from '#components/events/edit/select-field.tsx'
import type { FormValues } from '#components/organize/form-state.ts'
import { TextInput } from '#components/ui/field.tsx'
import { maxEventsAhead } from '#domains/events/recurrence/rules'
import { t } from '#lib/translation/t'

export const seriesOptionNames = ['inviteDays', 'until', 'ahead', 'publishes']

export function SeriesOptions({ fields: { field } }: { fields: EventFormFields }): ReactNode {
  return (
    <>
      <TextInput
        {...field('inviteDays')}
        label={t('Invite subscribers')}
        optional
        hint={t(
          'This many days before each event, or in three hours if it’s closer. We email you first. Leave it blank to invite them yourself.',
        )}
        inputMode="numeric"
        autoComplete="off"
      />
      <TextInput {...field('until')} type="date" label={t('Until')} optional />
      <TextInput
        {...field('ahead')}
        label={t('Upcoming events')}
        hint={t('How many to have on the site, up to {max}. A number after # in the title counts up.', {
          max: maxEventsAhead,
        })}
        inputMode="numeric"
        autoComplete="off"
      />
      <SelectField
        {...field('publishes')}
        label={t('New events')}
        options={[
          ['true', t('Publish them right away')],
          ['false', t('Save them as drafts')],
        ]}
      />
    </>
  )
}

export function describeInvitationTiming({ inviteDays }: FormValues): string {
  const count = Number.parseInt(inviteDays ?? '', 10)
  return Number.isNaN(count)
    ? t('Invites no one')
    : t('Invites subscribers {count, plural, one {# day} other {# days}} before', { count })
}
