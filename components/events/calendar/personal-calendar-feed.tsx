import type { ReactNode } from 'react'
import type { FormAction } from '#components/organize/form-state.ts'
import { SingleButtonForm } from '#components/organize/single-button-form.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import type { CalendarLinks } from '#lib/calendar/subscribe'
import { t } from '#lib/translation/t'
import { CalendarSubscription } from './calendar-subscription.tsx'

/** Links to subscribe to a member's personal calendar feed, and a button that replaces its secret URL. */
export function PersonalCalendarFeed({ links, action }: { links: CalendarLinks; action: FormAction }): ReactNode {
  return (
    <>
      <CalendarSubscription key={links.address} links={links}>
        {t(
          'Subscribe to see your RSVPs in your calendar, with the links to join. Keep the address to yourself: anyone who has it can see them, and take part as you.',
        )}
      </CalendarSubscription>
      <SingleButtonForm action={action} fields={{}} className="mt-8 grid justify-items-start gap-4">
        <p>{t('Shared it by mistake? Get a new address, and the old one stops working.')}</p>
        <SubmitButton variant="secondary">{t('Replace address')}</SubmitButton>
      </SingleButtonForm>
    </>
  )
}
