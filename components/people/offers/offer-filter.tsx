import type { ReactNode } from 'react'
import { FilterLinks } from '#components/organize/filter-links.tsx'
import { Button } from '#components/ui/button.tsx'
import { Checkbox, Select } from '#components/ui/field.tsx'
import { LimitedTextInput } from '#components/ui/limited-text-input.tsx'
import type { OfferListQuery } from '#domains/people/offers/schema'
import { type OfferPage, offerStateNames, offerStates } from '#domains/people/offers/view'
import { offerFilters } from '#domains/people/offers/view-forms'
import { perLanguage } from '#lib/language'
import { paths } from '#lib/paths'
import { maxRoomCapacity, roomTooLargeMessage } from '#lib/text/text-length'
import { formatMonth } from '#lib/time/date-format'
import { t, tIn } from '#lib/translation/t'

const kindLabels = perLanguage(() => ({
  all: t('All'),
  volunteer: t('Volunteers'),
  speaker: t('Talks'),
  learn: t('Talks wanted'),
  host: t('Rooms'),
}))

function filterSummary(listQuery: OfferListQuery): string {
  const state = offerStateNames()[listQuery.state]
  return {
    all: t('Filter: {state}, all', { state }),
    volunteer: t('Filter: {state}, volunteers', { state }),
    speaker: t('Filter: {state}, talks', { state }),
    learn: t('Filter: {state}, talks wanted', { state }),
    host: t('Filter: {state}, rooms', { state }),
  }[listQuery.kind]
}

type OfferFilterProps = { listQuery: OfferListQuery; counts: OfferPage['counts']; now: Date }

/** Filters the list of offers. Plain links and a plain form, which work without JavaScript. */
export function OfferFilter({ listQuery, counts, now }: OfferFilterProps): ReactNode {
  const { page: _page, ...kept } = listQuery
  return (
    <details className="fold mb-4" open={listQuery.state !== 'new' || listQuery.kind !== 'all'}>
      <summary className="mb-2">{filterSummary(listQuery)}</summary>
      <FilterLinks
        label={t('Where they stand')}
        links={offerStates.map((state) => ({
          label: offerStateNames()[state],
          href: paths.organizeOffers({ ...kept, state: state === 'new' ? '' : state }),
          current: state === listQuery.state,
          count: counts[state],
        }))}
      />
      <FilterLinks
        label={t('What they offer')}
        links={offerFilters.map((kind) => ({
          label: kindLabels()[kind],
          href: paths.organizeOffers({ state: listQuery.state === 'new' ? '' : listQuery.state, kind }),
          current: kind === listQuery.kind,
        }))}
      />
      {listQuery.kind === 'host' ? <RoomFilter listQuery={listQuery} now={now} /> : null}
    </details>
  )
}

type RoomFilterProps = { listQuery: OfferListQuery; now: Date }

function RoomFilter({ listQuery: { state, people, month, stepFree }, now }: RoomFilterProps): ReactNode {
  return (
    <search>
      <form method="get" action={paths.organizeOffers()} className="mb-6 flex flex-wrap items-end gap-x-4 gap-y-4">
        <input type="hidden" name="state" value={state} />
        <input type="hidden" name="kind" value="host" />
        <div className="w-32">
          <LimitedTextInput
            scope="room"
            name="people"
            label={t('People')}
            inputMode="numeric"
            autoComplete="off"
            defaultValue={String(people ?? '')}
            limit={String(maxRoomCapacity).length}
            tooLong={roomTooLargeMessage()}
          />
        </div>
        <div className="w-48">
          <Select
            scope="room"
            name="month"
            label={tIn('room is available in a month', 'Free in')}
            defaultValue={month ?? ''}
          >
            <option value="">{t('Any month')}</option>
            {nextMonths(now).map(({ value, label }) => (
              <option key={value} value={value}>
                {label}
              </option>
            ))}
          </Select>
        </div>
        <div className="py-3">
          <Checkbox scope="room" name="stepFree" label={tIn('stairs', 'No steps')} defaultChecked={stepFree} />
        </div>
        <Button type="submit" variant="secondary">
          {t('Find rooms')}
        </Button>
      </form>
    </search>
  )
}

function nextMonths(now: Date): { value: string; label: string }[] {
  return Array.from({ length: 12 }, (_, at) => {
    const first = new Date(Date.UTC(now.getUTCFullYear(), now.getUTCMonth() + at, 1, 12))
    return { value: first.toISOString().slice(0, 7), label: formatMonth(first, 'UTC') }
  })
}
