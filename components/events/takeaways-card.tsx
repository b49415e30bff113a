import type { ReactNode } from 'react'
import { Card } from '#components/ui/card.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import type { Highlights } from '#domains/notes/highlights/queries'
import { paths } from '#lib/paths'
import { cutAtWord, directionOf } from '#lib/text/unicode'
import { formatMonth, formatMonthAndDay, isFarAhead } from '#lib/time/date-format'
import { t } from '#lib/translation/t'

export function TakeawaysCard({ of }: { of: Highlights }): ReactNode {
  const { slug, title, startsAt, timeZone, takeaways } = of
  const day = (isFarAhead(new Date(), startsAt) ? formatMonth : formatMonthAndDay)(startsAt, timeZone)
  return (
    <Card as="section" tone="remember" className="grid gap-3">
      <h2 className="eyebrow">{t('Last time')}</h2>
      <ul className="grid gap-3 font-medium leading-snug wrap-anywhere">
        {(takeaways.length > 0 ? takeaways : [{ text: title, topic: null }]).map(({ text, topic }) => (
          <li key={text} dir={directionOf(text)}>
            {topic ? <bdi className="block text-fine font-normal">{cutAtWord(topic, 100)}</bdi> : null}
            {cutAtWord(text, 200)}
          </li>
        ))}
      </ul>
      <p className="fact font-semibold">
        <TextLink href={paths.notes(slug)}>{t('Notes from {day}', { day })}</TextLink>
      </p>
    </Card>
  )
}
