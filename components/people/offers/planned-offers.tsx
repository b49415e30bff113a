import type { ReactNode } from 'react'
import { Section } from '#components/layout/page.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import type { ListedOffer } from '#domains/people/offers/view'
import { offerSummaryOf } from '#domains/people/offers/view-forms'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

export function OffersPlannedForEvent({ offers }: { offers: readonly ListedOffer[] }): ReactNode {
  if (offers.length === 0) return null
  return (
    <Section title={t('Offers for this event')}>
      <ul className="grid gap-2">
        {offers.map(({ id, name, kind, answers }) => (
          <li key={id} className="wrap-anywhere">
            <TextLink href={paths.organizeOffer(id)}>
              <bdi>{name}</bdi>
            </TextLink>
            : <bdi>{offerSummaryOf(kind, answers)}</bdi>
          </li>
        ))}
      </ul>
    </Section>
  )
}
