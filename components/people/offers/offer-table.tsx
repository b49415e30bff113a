import { Fragment, type ReactNode } from 'react'
import { Timestamp } from '#components/organize/timestamp.tsx'
import { EmptyState } from '#components/ui/empty-state.tsx'
import { Table } from '#components/ui/table.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import { paths } from '#lib/paths'
import type { ListedOffer } from '#lib/people/offers/view'
import { offerSummaryOf } from '#lib/people/offers/view-forms'
import { t, tIn } from '#lib/translation/t'
import { OfferKindLabel } from './offer-details.tsx'

type Props = {
  caption: string
  offers: readonly ListedOffer[]
  zone: string
  /** Renders the button that moves an offer to its next state. */
  next: (offer: ListedOffer) => ReactNode
}

export function OfferTable({ caption, offers, zone, next }: Props): ReactNode {
  return (
    <Table
      caption={caption}
      empty={<EmptyState>{t('Nothing here. People can offer help on the “Get involved” page.')}</EmptyState>}
      columns={[
        { label: tIn('sender', 'From') },
        { label: t('What') },
        { label: t('Message') },
        { label: t('When') },
        { label: tIn('next step', 'Next'), hideLabel: true },
      ]}
      rows={offers.map((offer) => ({
        key: offer.id,
        cells: [
          <span key="from">
            <TextLink href={paths.organizeOffer(offer.id)} className="title-link font-semibold wrap-anywhere">
              <bdi>{offer.name}</bdi>
            </TextLink>
            <span className="block text-fine wrap-anywhere text-muted">{offer.email}</span>
          </span>,
          <OfferKindLabel key="what" kind={offer.kind} answers={offer.answers} />,
          <bdi key="says" className="line-clamp-2 max-w-[24rem] wrap-anywhere">
            {offerSummaryOf(offer.kind, offer.answers)}
          </bdi>,
          <Timestamp key="when" at={offer.confirmedAt} zone={zone} />,
          <Fragment key="next">{next(offer)}</Fragment>,
        ],
      }))}
    />
  )
}
