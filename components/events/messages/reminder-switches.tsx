import type { ReactNode } from 'react'
import { ButtonLink } from '#components/ui/button.tsx'
import type { FormAction } from '#components/ui/form/form-state.ts'
import { SingleButtonForm } from '#components/ui/form/single-button-form.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { TimeText } from '#components/ui/time-text.tsx'
import type { ReminderView } from '#domains/events/reminders/queries'
import type { OptionalMail } from '#domains/events/rules-reminders'
import { paths } from '#lib/paths'
import { formatTime, formatUpcomingDay } from '#lib/time/date-format'
import { shortZoneName } from '#lib/time/zone-names'
import { t } from '#lib/translation/t'

/** The emails in the order in which guests get them. */
function reminderTextsOf(needsSeatLimit: boolean): Record<OptionalMail, { title: string; text: string }> {
  return {
    week: {
      title: t('A week before'),
      text: needsSeatLimit
        ? t('If seats are limited, it reminds guests of the event and its topics.')
        : t('Reminds guests of the event and its topics.'),
    },
    day: {
      title: t('A day before'),
      text: needsSeatLimit
        ? t('Reminds guests and the organizer. If seats are limited, it asks guests “Still coming?”.')
        : t('Reminds guests and the organizer, and asks guests “Still coming?”.'),
    },
    hour: { title: t('An hour before'), text: t('Has the button to join online, or the ticket for the door.') },
    thanks: {
      title: t('After the event'),
      text: t('Thanks guests when you share or publish the notes, and asks for a rating.'),
    },
  }
}

type Props = {
  reminders: readonly ReminderView[]
  /** Whether only events with a limit on seats remind a week before and ask “Still coming?”. */
  needsSeatLimit: boolean
  regularsSkipDay?: boolean
  event?: { id: string; timeZone: string }
  action: FormAction
}

/** Lists the reminder emails, each with an on/off button that applies to `event`, or to all events if it is omitted. */
export function ReminderSwitches({ reminders, needsSeatLimit, regularsSkipDay, event, action }: Props): ReactNode {
  const texts = reminderTextsOf(needsSeatLimit)
  const order = Object.keys(texts)
  const sorted = reminders.toSorted((one, other) => order.indexOf(one.reminder) - order.indexOf(other.reminder))
  const affectedBySeatLimit = sorted.filter(({ reminder, on }) => on && ['week', 'day'].includes(reminder))

  return (
    <ul className="grid max-w-[46rem] gap-6">
      {sorted.map((view) => {
        const { reminder, on, offForSite } = view
        const { title, text } = texts[reminder]
        return (
          <li key={reminder}>
            <SingleButtonForm
              key={String(on)}
              action={action}
              fields={{ ...(event && { id: event.id }), reminder, to: on ? 'off' : 'on' }}
              className="flex flex-wrap items-center justify-between gap-x-6 gap-y-3"
            >
              <div className="max-w-[30rem]">
                <h3 className="font-semibold">{title}</h3>
                <p className="text-muted">{text}</p>
                {reminder === 'day' && regularsSkipDay ? (
                  <p className="text-muted">
                    {t('Regulars of a weekly online series with no seat limit don’t get this one.')}
                  </p>
                ) : null}
                {event ? <p className="text-fine text-muted">{reminderStatusText(view, event.timeZone)}</p> : null}
              </div>
              {event && offForSite ? (
                <ButtonLink href={paths.organizeAutomaticMails()} variant="secondary" size="small">
                  {t('Off for events like this')}
                </ButtonLink>
              ) : (
                <SubmitButton variant="secondary" size="small">
                  {on ? t('Turn off') : t('Turn on')}
                  <span className="sr-only">: {title}</span>
                </SubmitButton>
              )}
            </SingleButtonForm>
            {!event && view === affectedBySeatLimit[0] ? (
              <SeatLimitChoice
                needsSeatLimit={needsSeatLimit}
                affectsBoth={affectedBySeatLimit.length > 1}
                action={action}
              />
            ) : null}
          </li>
        )
      })}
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
      className="mt-3 flex flex-wrap items-baseline gap-x-3 gap-y-1"
    >
      <SubmitButton variant="secondary" size="small">
        {needsSeatLimit ? t('Include events with no seat limit') : t('Leave out events with no seat limit')}
      </SubmitButton>
      {affectsBoth ? <p className="text-fine text-muted">{t('The same goes for “Still coming?”.')}</p> : null}
    </SingleButtonForm>
  )
}

function reminderStatusText({ at, over, sent, on, offForSite }: ReminderView, timeZone: string): ReactNode {
  if (sent > 0) return t('Sent to {count, plural, one {# guest} other {# guests}}.', { count: sent })
  if (!on || offForSite) return t('Off.')
  if (!at) return t('Goes out with the notes.')
  const day = formatUpcomingDay(at, timeZone)
  if (over) return t('Was due {day}. No one got it.', { day })
  if (at <= new Date()) return t('Was due {day}. Guests who got their seat since don’t need it.', { day })
  return tRich('{day}, {time} {zone}. If you move the event, this moves too.', {
    day,
    time: <TimeText write={(hourCycle) => formatTime(at, timeZone, hourCycle)} />,
    zone: shortZoneName(timeZone),
  })
}
