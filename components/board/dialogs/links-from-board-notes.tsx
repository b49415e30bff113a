import type { ReactNode } from 'react'
import { ButtonLink } from '#components/ui/button.tsx'
import type { FormAction } from '#components/ui/form/form-state.ts'
import { SingleButtonForm } from '#components/ui/form/single-button-form.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { Table } from '#components/ui/table.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import type { UrlFromNote } from '#domains/board/queries-urls-in-notes'
import { paths } from '#lib/paths'
import { directionOf } from '#lib/text/unicode'
import { t } from '#lib/translation/t'

type Props = { addresses: readonly UrlFromNote[]; decline: FormAction }

/** A table of the URLs that people put into notes on boards. Organizers can add each to the library or dismiss it. */
export function LinksFromBoardNotesTable({ addresses, decline }: Props): ReactNode {
  return (
    <Table
      caption={t('Links from boards')}
      columns={[
        { label: t('Note') },
        { label: t('Topic') },
        { label: t('Add'), hideLabel: true },
        { label: t('Dismiss'), hideLabel: true },
      ]}
      empty={null}
      rows={addresses.map(({ url, text, topic, event }) => ({
        key: url,
        cells: [
          <span key="text" dir={directionOf(text)} className="wrap-anywhere">
            {text}
          </span>,
          <span key="topic" dir="auto" className="wrap-anywhere">
            {topic}, <TextLink href={paths.board(event.slug)}>{event.title}</TextLink>
          </span>,
          <ButtonLink key="shelf" href={paths.suggest(url)} variant="secondary" size="small">
            {t('Add to library')}
            <span className="sr-only">: {url}</span>
          </ButtonLink>,
          <SingleButtonForm key="decline" action={decline} fields={{ url }}>
            <SubmitButton size="small" variant="secondary">
              {t('Dismiss')}
              <span className="sr-only">: {url}</span>
            </SubmitButton>
          </SingleButtonForm>,
        ],
      }))}
    />
  )
}
