import type { ReactNode } from 'react'
import type { FormAction } from '#components/ui/form/form-state.ts'
import { OnOffForm } from '#components/ui/form/on-off-form.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import type { RegularSeriesView } from '#domains/events/pages/queries'
import { t } from '#lib/translation/t'

type Props = { series: readonly RegularSeriesView[]; action: FormAction }

export function AutoRsvpSwitches({ series, action }: Props): ReactNode {
  return series.map(({ id, name, pattern, regular }) => (
    <OnOffForm
      key={id}
      isOn={regular}
      action={action}
      fields={{ seriesId: id }}
      label={tRich('Count me in by default for {series}', { series: <bdi>{name}</bdi> })}
      hint={
        <>
          <span className="block first-letter:uppercase">{pattern}</span>
          {t('We save you a seat at each event and email you.')}
          {regular ? ` ${t('Turning this off frees the seats that we haven’t emailed you about yet.')}` : null}
        </>
      }
    />
  ))
}
