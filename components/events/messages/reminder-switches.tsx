import type { ReactNode } from 'react'
import type { FormAction } from '#components/ui/form/form-state.ts'
import { OnOffForm } from '#components/ui/form/on-off-form.tsx'
import { SingleButtonForm } from '#components/ui/form/single-button-form.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import type { ReminderView } from '#domains/events/reminders/queries'
import type { OptionalMail } from '#domains/events/rules-reminders'
import { t } from '#lib/translation/t'

/** The emails in the order in which guests get them. */
export function reminderTitles(): Record<OptionalMail, string> {
  return { week: t('A week before'), day: t('A day before'), hour: t('An hour before'), thanks: t('Thank-you') }
}

function reminderHintsOf(needsSeatLimit: boolean, regularsSkipDay: boolean): Record<OptionalMail, string> {
  const day = needsSeatLimit
    ? t('Reminds guests and the organizer. If seats are limited, it asks guests “Still coming?”.')
    : t('Reminds guests and the organizer, and asks guests “Still coming?”.')

  return {
    week: needsSeatLimit
      ? t('If seats are limited, it reminds guests of the event and its topics.')
      : t('Reminds guests of the event and its topics.'),
    day: regularsSkipDay
      ? `${day} ${t('Regulars of a weekly online series with no seat limit don’t get this one.')}`
      : day,
    hour: t('Has the button to join online, or the ticket for the door.'),
    thanks: t('Thanks guests when you share or publish the notes, and asks for a rating.'),
  }
}

type Props = {
  reminders: readonly ReminderView[]
  /** Whether only events with a limit on seats remind a week before and ask “Still coming?”. */
  needsSeatLimit: boolean
  regularsSkipDay?: boolean
  action: FormAction
}

/** Lists the automatic emails, each with a switch that applies to all events. */
export function ReminderSwitches({ reminders, needsSeatLimit, regularsSkipDay = false, action }: Props): ReactNode {
  const titles = reminderTitles()
  const hints = reminderHintsOf(needsSeatLimit, regularsSkipDay)
  const order = Object.keys(titles)
  const sorted = reminders.toSorted((one, other) => order.indexOf(one.reminder) - order.indexOf(other.reminder))
  const affectedBySeatLimit = sorted.filter(({ reminder, on }) => on && ['week', 'day'].includes(reminder))

  return (
    <ul className="max-w-[46rem]">
      {sorted.map(({ reminder, on }) => (
        <li key={reminder}>
          <OnOffForm action={action} fields={{ reminder }} isOn={on} label={titles[reminder]} hint={hints[reminder]} />
          {reminder === affectedBySeatLimit[0]?.reminder ? (
            <SeatLimitChoice
              needsSeatLimit={needsSeatLimit}
              affectsBoth={affectedBySeatLimit.length > 1}
              action={action}
            />
          ) : null}
        </li>
      ))}
    </ul>
  )
}

type SeatLimitChoiceProps = Pick<Props, 'needsSeatLimit' | 'action'> & { affectsBoth: boolean }

/** Changes the condition “If seats are limited”, which the reminders a week and a day before share. */
function SeatLimitChoice({ needsSeatLimit, affectsBoth, action }: SeatLimitChoiceProps): ReactNode {
  return (
    <SingleButtonForm
      key={String(needsSeatLimit)}
      action={action}
      fields={{ reminder: 'all-without-seat-limit', to: needsSeatLimit ? 'on' : 'off' }}
      className="mb-3 flex flex-wrap items-baseline gap-x-3 gap-y-1"
    >
      <SubmitButton variant="secondary" size="small">
        {needsSeatLimit ? t('Include events with no seat limit') : t('Leave out events with no seat limit')}
      </SubmitButton>
      {affectsBoth ? <p className="text-fine text-muted">{t('The same goes for “Still coming?”.')}</p> : null}
    </SingleButtonForm>
  )
}
