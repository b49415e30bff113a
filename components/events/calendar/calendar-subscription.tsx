import type { ReactNode } from 'react'
import { CopyableTextBox } from '#components/organize/copyable-text-box.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import type { CalendarLinks } from '#lib/calendar/subscribe'
import { t } from '#lib/translation/t'

/** Buttons and a URL for subscribing to a calendar feed. `children` is a sentence that describes the feed. */
export function CalendarSubscription({ links, children }: { links: CalendarLinks; children: ReactNode }): ReactNode {
  return (
    <div className="max-w-[36rem]">
      <p>{children}</p>
      <p className="mt-5 flex flex-wrap gap-3">
        <ButtonLink href={links.google} variant="secondary" plain>
          {t('Google Calendar')}
        </ButtonLink>
        <ButtonLink href={links.outlook} variant="secondary" plain>
          {t('Outlook.com')}
        </ButtonLink>
        <ButtonLink href={links.microsoft365} variant="secondary" plain>
          {t('Microsoft 365')}
        </ButtonLink>
        <ButtonLink href={links.program} variant="secondary" plain>
          {t('Apple and other apps')}
        </ButtonLink>
      </p>
      <p className="mt-6 text-fine text-muted">
        {t('Or add this address in your calendar’s settings. Some calendars take up to a day to show changes.')}
      </p>
      <CopyableTextBox label={t('Calendar address')} text={links.address} short />
    </div>
  )
}
