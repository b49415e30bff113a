import type { ReactNode } from 'react'
import type { FormAction } from '#components/organize/form-state.ts'
import { SingleButtonForm } from '#components/organize/single-button-form.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { TextLink } from '#components/ui/text-link.tsx'
import { TimeText } from '#components/ui/time-text.tsx'
import { formatTime, formatUpcomingDay, shortZoneName } from '#lib/date-format'
import type { ReminderView } from '#lib/events/reminders/queries'
import { perLanguage } from '#lib/language'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

const reminderTexts = perLanguage(() => ({
  week: { title: t('A week before'), text: t('Reminds guests of the event and its topics.') },
  day: {
    title: t('A day before'),
    text: t('Reminds guests and the organizer. If seats are limited, it asks guests “Still coming?”.'),
  },
  hour: { title: t('An hour before'), text: t('Has the button to join online, or the ticket for the door.') },
  'all-without-seat-limit': {
    title: t('All reminders for events with no seat limit'),
    text: t('Such events remind a week before too, and ask “Still coming?”.'),
  },
  thanks: {
    title: t('After the event'),
    text: t('Thanks guests when you publish the notes, and asks for a rating.'),
  },
}))

type Props = { reminders: readonly ReminderView[]; event?: { id: string; timeZone: string }; action: FormAction }

/** Lists the reminder emails, each with an on/off button that applies to `event`, or to all events if it is omitted. */
export function ReminderSwitches({ reminders, event, action }: Props): ReactNode {
  const order = Object.keys(reminderTexts())
  return (
    <ul className="grid max-w-[46rem] gap-6">
      {reminders
        .toSorted((one, other) => order.indexOf(one.reminder) - order.indexOf(other.reminder))
        .map((view) => {
          const { reminder, on, offForSite } = view
          const { title, text } = reminderTexts()[reminder]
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
                  {event ? <p className="text-fine text-muted">{reminderStatusText(view, event.timeZone)}</p> : null}
                </div>
                {event && offForSite ? (
                  <TextLink href={paths.organizeSettings()}>{t('Off for events like this')}</TextLink>
                ) : (
                  <SubmitButton variant="secondary" size="small">
                    {on ? t('Turn off') : t('Turn on')}
                    <span className="sr-only">: {title}</span>
                  </SubmitButton>
                )}
              </SingleButtonForm>
            </li>
          )
        })}
    </ul>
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
