import type { ReactNode } from 'react'
import { MoreMenu } from '#components/organize/more-menu.tsx'
import { Timestamp } from '#components/organize/timestamp.tsx'
import { Badge } from '#components/ui/badge.tsx'
import { ConfirmButton } from '#components/ui/confirm-button.tsx'
import type { FormAction } from '#components/ui/form/form-state.ts'
import { SingleButtonForm } from '#components/ui/form/single-button-form.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { CellNote, OnPhone, Table } from '#components/ui/table.tsx'
import type { TokenView } from '#domains/people/account/schema-access-tokens'
import { withLabel } from '#lib/text/wording'
import { formatTimestamp } from '#lib/time/date-format'
import { t, tIn } from '#lib/translation/t'

type Props = { tokens: readonly TokenView[]; zone: string; revoke: FormAction }

export function TokenTable({ tokens, zone, revoke }: Props): ReactNode {
  return (
    <Table
      caption={t('Access tokens')}
      empty={null}
      columns={[
        { label: t('Name') },
        { label: t('Created') },
        { label: t('Last used') },
        { label: t('Revoke'), hideLabel: true },
      ]}
      rows={tokens.map(({ id, name, owner, createdAt, usedAt, isStopped }) => ({
        key: id,
        cells: [
          <span key="name">
            <span dir="auto" className="font-semibold wrap-anywhere">
              {name}
            </span>
            {isStopped ? <StoppedNote owner={owner} /> : null}
          </span>,
          <span key="created">
            <OnPhone words={withLabel(t('Created'), formatTimestamp(createdAt, zone, null))}>
              <Timestamp at={createdAt} zone={zone} />
            </OnPhone>
            <CellNote>{t('by {name}', { name: owner })}</CellNote>
          </span>,
          <OnPhone
            key="used"
            words={withLabel(t('Last used'), usedAt ? formatTimestamp(usedAt, zone, null) : t('Never'))}
          >
            {usedAt ? <Timestamp at={usedAt} zone={zone} /> : t('Never')}
          </OnPhone>,
          <SingleButtonForm key="revoke" action={revoke} fields={{ id }} className="grid justify-items-end gap-2">
            <MoreMenu subject={name}>
              <ConfirmButton
                variant="secondary"
                question={t('Revoke this token?')}
                text={t('Programs that use “{name}” stop working right away.', { name })}
                yes={t('Revoke')}
              >
                <span>{tRich('Revoke {name}', { name: <bdi>{name}</bdi> })}</span>
              </ConfirmButton>
            </MoreMenu>
          </SingleButtonForm>,
        ],
      }))}
    />
  )
}

function StoppedNote({ owner }: { owner: string }): ReactNode {
  return (
    <>
      {' '}
      <Badge tone="no">{tIn('access token', 'Stopped')}</Badge>
      <CellNote>{t('{name} is no longer an organizer.', { name: owner })}</CellNote>
    </>
  )
}
