import type { ReactNode } from 'react'
import { FilterLinks } from '#components/organize/filter-links.tsx'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

/** The choice between offering a talk and asking for one. The options are links, since each has its own form. */
export function OfferOrRequestTalk({ side }: { side: 'learn' | undefined }): ReactNode {
  return (
    <FilterLinks
      label={t('What would you like to do?')}
      links={[
        { label: t('I can explain'), href: paths.getInvolvedAs('speaker'), current: !side },
        {
          label: t('I want to learn'),
          href: paths.getInvolvedAs('speaker', { side: 'learn' }),
          current: Boolean(side),
        },
      ]}
    />
  )
}
