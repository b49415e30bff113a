import type { ReactNode } from 'react'
import { Notice } from '#components/ui/notice.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import type { Problem } from '#domains/health/rules'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

export function FailedHealthChecks({ problems }: { problems: readonly Problem[] }): ReactNode {
  return problems.map(({ check, title, advice }) => (
    <Notice key={check} tone="warning" title={title} silent className="my-3">
      <p className="wrap-anywhere">{advice}</p>
      {check === 'mail' ? (
        <p>
          <TextLink href={paths.organizeMail()}>{t('Open Email to try again')}</TextLink>
        </p>
      ) : null}
    </Notice>
  ))
}
