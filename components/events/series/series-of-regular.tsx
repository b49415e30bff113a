import type { ReactNode } from 'react'
import { Section } from '#components/layout/page.tsx'
import type { FormAction } from '#components/ui/form/form-state.ts'
import { SingleButtonForm } from '#components/ui/form/single-button-form.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { t } from '#lib/translation/t'

type Props = { personId: string; series: readonly { id: string; name: string }[]; end: FormAction }

export function SeriesOfRegular({ personId, series, end }: Props): ReactNode {
  if (series.length === 0) return null

  return (
    <Section title={t('A seat every time')}>
      <p className="mb-4 max-w-[34rem] text-muted">
        {t('If you stop this, they keep the seats that they were told of. We won’t email them about it.')}
      </p>
      <ul className="grid max-w-[34rem] gap-3">
        {series.map(({ id, name }) => (
          <li key={id} className="flex flex-wrap items-center justify-between gap-3">
            <bdi id={`series-${id}`} className="wrap-anywhere">
              {name}
            </bdi>
            <SingleButtonForm action={end} fields={{ personId, seriesId: id }}>
              <SubmitButton variant="secondary" aria-describedby={`series-${id}`}>
                {t('Stop saving seats')}
              </SubmitButton>
            </SingleButtonForm>
          </li>
        ))}
      </ul>
    </Section>
  )
}
