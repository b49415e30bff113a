import type { ReactNode } from 'react'
import type { EventFormFields } from '#components/events/edit/event-form-state.ts'
import { SelectField } from '#components/events/edit/select-field.tsx'
import { TextInput } from '#components/ui/field.tsx'
import type { FormValues } from '#components/ui/form/form-state.ts'
import { automaticInviteDays, maxEventsAhead, maxInviteDays } from '#domains/events/recurrence/rules'
import { t } from '#lib/translation/t'
import { inviteDaysOfForm } from './repeat-values.ts'

export const seriesOptionNames = ['inviteDays', 'until', 'ahead', 'publishes']

export function SeriesOptions({ fields: { field } }: { fields: EventFormFields }): ReactNode {
  return (
    <>
      <SelectField
        {...field('inviteDays')}
        label={t('Invite subscribers')}
        hint={t(
          'Automatic is 5, 10, or 14 days before, by how often you meet. For a closer event, it’s in three hours. We email you first, unless RSVPs close within six hours: then it goes out at once.',
        )}
        options={inviteOptions()}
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

function inviteOptions(): [string, string][] {
  const days = Array.from({ length: maxInviteDays }, (_, at): [string, string] => [
    String(at + 1),
    t('{count, plural, one {# day} other {# days}} before', { count: at + 1 }),
  ])
  return [[automaticInviteDays, t('Automatic')], ['', t('None: I invite them myself')], ...days]
}

export function describeInvitationTiming(values: FormValues): string {
  return describeInviteDays(inviteDaysOfForm(values))
}

export function describeInviteDays(count: number | null): string {
  return count === null
    ? t('Invites no one')
    : t('Invites subscribers {count, plural, one {# day} other {# days}} before', { count })
}
