import type { ReactNode } from 'react'
import { ButtonLink } from '#components/ui/button.tsx'
import { CollapsibleFields } from '#components/ui/collapsible-fields.tsx'
import { paths } from '#lib/paths'
import { t, tIn } from '#lib/translation/t'

export function ExportSection({ membersOnly }: { membersOnly: boolean }): ReactNode {
  return (
    <CollapsibleFields title={tIn('noun', 'Export')} summary={t('Take everything with you')}>
      <p>
        {t(
          'One ZIP file with your events, notes and library as a website that opens in any browser. Another Quorum site can import it.',
        )}
      </p>
      <p className="text-muted">
        {membersOnly
          ? t('This site is for members only. Don’t publish any of these files.')
          : t('Its folder “private” has drafts, people, subscribers and RSVPs. Share only the folder “public”.')}
      </p>
      <p>
        <ButtonLink href={paths.api.export()} variant="secondary" plain>
          {t('Download export')}
        </ButtonLink>
      </p>
    </CollapsibleFields>
  )
}
